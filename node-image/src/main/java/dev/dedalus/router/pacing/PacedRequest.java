package dev.dedalus.router.pacing;

import dev.dedalus.router.memory.SharedBytes;
import org.jspecify.annotations.Nullable;

/** The part of a request that pacing uses. An object can be reused once its request has ended. */
public abstract class PacedRequest {
  int type;
  int rowBytes;
  long digest;
  @Nullable Origin origin;

  /** The lane in which the request waits or is in flight. */
  @Nullable Lane lane;

  boolean inFlight;
  long admittedMillis;

  /** Whether the request counts towards the limit of its lane. */
  boolean counted;

  /** The pool that is charged for the request and its expected reply. */
  @Nullable SharedBytes pool;

  long requestCharge;
  long replyCharge;

  /** The answers to later requests that the nodes retain until this request ends. */
  long pinnedBytes;

  /** The charge for retransmissions. */
  long resentBytes;

  long resentMillis;

  /** The group of suspects in which the request waits, or which has let it pass. */
  FailureThrottle.@Nullable Suspects suspects;

  /** Returns the index of the shard of the request's key. */
  public abstract int shard();

  /**
   * Describes a new request.
   *
   * @param number the number of its type
   * @param hash a hash of its type and fields, which is not 0
   */
  public final void describe(int number, int bytes, long hash, @Nullable Origin from) {
    type = number;
    rowBytes = bytes;
    digest = hash;
    origin = from;
  }

  /** Returns the traits of this request, given a hash of its key. */
  public final RequestTraits traits(long key) {
    int magnitude = Integer.numberOfLeadingZeros(rowBytes) / 2;
    return new RequestTraits(
        type,
        digest,
        key,
        origin == null ? 0 : origin.connection(),
        31L * (origin == null ? 0 : origin.address) + magnitude);
  }

  /** Returns the hash of the request's type and fields. */
  public final long digest() {
    return digest;
  }
}
