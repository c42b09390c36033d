package dev.dedalus.router.pacing;

/**
 * The hashes by which a {@link FailureThrottle} recognizes similar requests.
 *
 * @param connection 0 if the request came through another router
 * @param source the client's address and the magnitude of the request's size
 */
public record RequestTraits(int type, long fields, long key, int connection, long source) {}
