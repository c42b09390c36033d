package dev.dedalus.router.http;

import dev.dedalus.client.Wait;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.request.RangeViolation;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.router.service.ServiceSink;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One request to the protocol, from a single HTTP call or from a line of a batch.
 *
 * @param caller the authenticated caller, or null on a router without rules
 * @param identity empty if the router chooses the session and the id
 * @param waitMillis how long the service may withhold the reply
 */
record HttpCall(
    RequestType type,
    Row fields,
    @Nullable String caller,
    Optional<Identity> identity,
    long waitMillis) {
  /** The maximum length of an idempotency key, in characters. */
  static final int KEY_LENGTH_MAX = 256;

  /**
   * The limit on a request's fields in the wire encoding, which can be four times as large as their
   * JSON. The rest of a frame is left for the columns that routers and rules add.
   */
  private static final int ENCODED_BYTES_MAX = FrameLayout.BODY_BYTES_MAX - 64 * 1024;

  private static final long FIRST_ID = SessionNumbers.IDEMPOTENCY_KEY_ID;

  /** What a request shares with its retries. The session is the number that the client knows. */
  record Identity(ClientValue session, long id, long low) {
    /** Reads the idempotency key in a header or member, whose text is empty if there is none. */
    static Optional<Identity> ofKey(String parameter, String key) throws ProblemException {
      if (key.length() > KEY_LENGTH_MAX) {
        throw new ProblemException(
            Problem.parameter(
                parameter, "the key exceeds the limit of " + KEY_LENGTH_MAX + " characters"));
      }
      return key.isEmpty()
          ? Optional.empty()
          : Optional.of(new Identity(SessionNumbers.ofIdempotencyKey(key), FIRST_ID, FIRST_ID));
    }
  }

  /** Parses a wait. A request that cannot wait ignores it, like any unknown parameter. */
  static long parseWait(RequestType type, @Nullable String given) throws ProblemException {
    if (given == null || !type.details().canWait()) {
      return 0;
    }
    OptionalLong millis = RequestTimeout.ofDuration(given);
    if (millis.isEmpty() || millis.getAsLong() > Wait.MILLIS_MAX) {
      throw new ProblemException(
          Problem.parameter("wait", "expected a duration such as 500ms, 30s or 1m, at most 5m"));
    }
    return millis.getAsLong();
  }

  /** Validates the size and the ranges of the fields, and sends the request. */
  void submit(ServiceSink sink, long timeoutMillis, Requester requester) throws ProblemException {
    WireInput values = encodedFields();
    if (waitMillis > 0) {
      long id = identity.map(Identity::id).orElse(FIRST_ID);
      sink.waiting()
          .submit(
              identity.map(this::session),
              type,
              new Submission(id, id, values, timeoutMillis, requester),
              waitMillis);
    } else if (identity.isPresent()) {
      Identity own = identity.get();
      sink.submit(
          session(own),
          type,
          new Submission(own.id(), own.low(), values, timeoutMillis, requester));
    } else if (caller == null) {
      sink.submit(type, values, timeoutMillis, requester);
    } else {
      sink.submitFor(caller, type, values, timeoutMillis, requester);
    }
  }

  private ClientValue session(Identity own) {
    return caller == null ? own.session() : SessionNumbers.ofCaller(caller, own.session());
  }

  private WireInput encodedFields() throws ProblemException {
    WireInput values = type.rows().fields().bytes(fields);
    if (values.left() > ENCODED_BYTES_MAX) {
      throw new ProblemException(Problem.encodedTooLarge(values.left(), ENCODED_BYTES_MAX));
    }
    Optional<RangeViolation> violation = RangeViolation.find(type, values);
    if (violation.isPresent()) {
      throw new ProblemException(Problem.of(violation.get()));
    }
    return values;
  }
}
