package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Value.ClientValue;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/**
 * Remembers which request each session and id stood for, so that the home router can tell a retry
 * from a different request. A fingerprint covers the request type and the client's fields in the
 * wire encoding, which is canonical and excludes {@code id} and {@code low}. Equal requests always
 * have equal fingerprints, so a retry is never rejected.
 *
 * <p>Idempotency keys have their own store, so that binary clients do not evict them.
 */
final class RequestFingerprints {
  /** The value for a request that is not remembered. No request has this fingerprint. */
  static final long UNKNOWN = 0;

  /** The number of idempotency keys that a router remembers, in about 5 MB. */
  static final int KEYS_MAX = 100_000;

  private static final Answer.Refused KEY_REUSED =
      new Answer.Refused(
          RefusalReason.KEY_REUSED,
          "this idempotency key was already used for a different request; use a new key for each"
              + " new request");

  private static final Answer.Refused ID_REUSED =
      new Answer.Refused(
          RefusalReason.KEY_REUSED,
          "this session already used the id for a different request; resume a session with an id"
              + " above all earlier ones");

  private final KeyFingerprints keys = new KeyFingerprints(KEYS_MAX);
  private final RecentRequests recent = new RecentRequests();
  private final MessageDigest sha256 = sha256();
  private final CRC32C checksum = new CRC32C();

  /** Computes a request's fingerprint, without consuming its fields. */
  long of(ClientValue session, RequestType type, Submission request) {
    WireInput fields = request.fields();
    long hash;
    if (SessionNumbers.isOfIdempotencyKey(session, request.id())) {
      sha256.update(fields.array(), fields.position(), fields.left());
      hash = ByteBuffer.wrap(sha256.digest()).getLong();
    } else {
      checksum.reset();
      checksum.update(fields.array(), fields.position(), fields.left());
      hash = checksum.getValue();
    }
    // A request's number has 16 bits, and the lowest bit distinguishes the result from UNKNOWN.
    return (hash << 17) | ((long) type.number() << 1) | 1;
  }

  /** Returns the remembered fingerprint, or {@link #UNKNOWN}. */
  long get(ClientValue session, long id) {
    return SessionNumbers.isOfIdempotencyKey(session, id)
        ? keys.get(session)
        : recent.get(session, id);
  }

  /** Remembers a fingerprint, or forgets the request if the fingerprint is {@link #UNKNOWN}. */
  void put(ClientValue session, long id, long fingerprint) {
    if (SessionNumbers.isOfIdempotencyKey(session, id)) {
      keys.put(session, fingerprint);
    } else {
      recent.put(session, id, fingerprint);
    }
  }

  /** Returns the rejection of a request that differs from the remembered one. */
  static Answer.Refused refusal(ClientValue session, long id) {
    return SessionNumbers.isOfIdempotencyKey(session, id) ? KEY_REUSED : ID_REUSED;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
