package dev.dedalus.router.request;

import dev.dedalus.courier.Low;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.value.Value.ClientValue;
import java.util.Optional;

/** The part of a {@link RequestTracker} on which the features of services build. */
public interface RequestPath {
  long nowMillis();

  /** Schedules an action, which the returned deadline can cancel. */
  TimerWheel.Deadline schedule(long afterMillis, Runnable action);

  MemoryPools memory();

  RequestCounters counters();

  /** Returns whether a migration holds or forwards new requests. */
  boolean isCuttingOver();

  /** Returns whether all requests go to the next plan. */
  boolean isForwarding();

  /** Returns the index of a request's shard. */
  int shard(RequestType entry, WireInput fields);

  /** Returns or creates a session; empty at the session limit. */
  Optional<Session> session(ClientValue client);

  /** Sends a request to a shard, with the session's next id. */
  void submitNext(
      Session session,
      RequestType entry,
      int shard,
      WireInput fields,
      long timeoutMillis,
      Requester requester);

  /** Handles a node's notice that an attempt has to wait. */
  void withheld(String from, int shard, ClientValue client, long id, Low.WaitAttempt attempt);
}
