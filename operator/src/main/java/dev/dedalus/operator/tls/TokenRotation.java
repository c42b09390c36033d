package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.access.RandomToken;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.Tls;
import dev.dedalus.pki.Validity;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The binding's token, which is replaced in two phases so that no client is rejected. This record
 * is stored as JSON.
 *
 * <pre>
 *            routers accept   binding   ends when
 * announce   old, new         old       every router has loaded the new hash
 * grace      old, new         new       the grace period is over
 * </pre>
 *
 * @param token the token of the binding
 * @param revision the revision of the spec that asked for that token
 * @param next the new token, while it is announced
 * @param previousHash the hash of the old token, during the grace period
 * @param published when the access file and the binding were first found to match this phase
 */
record TokenRotation(
    String token,
    int revision,
    @Nullable String next,
    @Nullable String previousHash,
    @Nullable String published) {

  static TokenRotation of(String token, int revision) {
    return new TokenRotation(token, revision, null, null, null);
  }

  /** Returns the hashes of the tokens that routers must accept, which are at most two. */
  List<String> hashes() {
    return Stream.of(
            Stream.of(AccessFile.hash(token)),
            Stream.ofNullable(next).map(AccessFile::hash),
            Stream.ofNullable(previousHash))
        .flatMap(hashes -> hashes)
        .sorted()
        .toList();
  }

  /** Whether a rotation has begun and has not ended. */
  boolean inProgress() {
    return next != null || previousHash != null;
  }

  /** Returns the end of the grace period, once that has begun. */
  @Nullable Instant previousExpiry(Access.Token wanted) {
    return previousHash == null || published == null
        ? null
        : Instant.parse(published).plus(Tls.duration(wanted.gracePeriod()));
  }

  /**
   * Takes one step towards a revision. A router that stays silent delays it only for the time in
   * which a kubelet delivers a file, so that it cannot keep a leaked token valid.
   *
   * @param isPublished whether the access file and the binding match this phase
   * @param isLoaded whether every router reports that access file
   */
  TokenRotation towards(Access.Token wanted, boolean isPublished, boolean isLoaded, Instant now) {
    if (!inProgress()) {
      return wanted.revision() == revision
          ? this
          : new TokenRotation(token, revision, RandomToken.generate(), null, null);
    }
    if (next != null && wanted.revision() == revision) {
      return of(token, revision);
    }
    if (!isPublished) {
      return this;
    }
    Instant since = published == null ? now : Instant.parse(published);
    if (next != null && (isLoaded || !now.isBefore(since.plus(Validity.DELIVERY)))) {
      return new TokenRotation(next, wanted.revision(), null, AccessFile.hash(token), null);
    }
    return next == null && !now.isBefore(since.plus(Tls.duration(wanted.gracePeriod())))
        ? of(token, revision)
        : new TokenRotation(token, revision, next, previousHash, since.toString());
  }

  /** Leaves out the tokens. */
  @Override
  public String toString() {
    return "token revision " + revision;
  }
}
