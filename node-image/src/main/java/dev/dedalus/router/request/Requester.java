package dev.dedalus.router.request;

import dev.dedalus.router.pacing.Origin;
import org.jspecify.annotations.Nullable;

/** A party that waits for a request's outcome: a connection, an HTTP exchange or another router. */
@FunctionalInterface
public interface Requester {
  /** Receives the outcome of the request with this id. Called once for each accepted request. */
  void ended(long id, Answer answer);

  /** Returns the client's connection, or null if the request came through another router. */
  default @Nullable Origin origin() {
    return null;
  }
}
