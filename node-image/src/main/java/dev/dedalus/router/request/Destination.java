package dev.dedalus.router.request;

import org.jspecify.annotations.Nullable;

/** Where admitted requests go: to {@link OwnNodes}, or into the {@link Cutover} of a migration. */
sealed interface Destination permits OwnNodes, Cutover {
  /** Returns the rejection of a new request, or null. */
  Answer.@Nullable Refused refusal(RequestType entry, int shard);

  /** Takes an admitted request. */
  void add(InFlightRequest request);

  /** Handles a client's retry of a request. */
  void repeat(InFlightRequest request);

  /** Handles a request whose retry is due. */
  void retry(InFlightRequest request);

  /** Passes on the requests that no longer need to wait. */
  void flush();

  /** Forgets a request that is about to end, if it is here. */
  void remove(InFlightRequest request);
}
