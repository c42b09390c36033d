package dev.dedalus.router.request;

import dev.dedalus.courier.Low;
import dev.dedalus.frame.WireInput;

/**
 * A request with an id that the client chose.
 *
 * @param fields the validated fields in the wire encoding, valid only during the submitting call
 * @param requester is notified once of the request's outcome
 */
public record Submission(
    long id, Low low, WireInput fields, long timeoutMillis, Requester requester) {
  /** Creates a request that the service must answer at once. */
  public Submission(
      long id, long lowestOpenId, WireInput fields, long timeoutMillis, Requester requester) {
    this(id, new Low.LowestOpenId(lowestOpenId), fields, timeoutMillis, requester);
  }
}
