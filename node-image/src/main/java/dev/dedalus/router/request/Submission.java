package dev.dedalus.router.request;

import dev.dedalus.frame.WireInput;

/**
 * A request with an id that the client chose.
 *
 * @param low the lowest id for which the client is still waiting
 * @param fields the validated fields in the wire encoding, valid only during the submitting call
 * @param requester is notified once of the request's outcome
 */
public record Submission(long id, long low, WireInput fields, long timeoutMillis, Requester requester) {}
