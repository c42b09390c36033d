package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.value.Value;
import org.junit.jupiter.api.Test;

/** The leader proposes slots again for a replica that is stuck, but not for one that was paused. */
class LaggingReplicaTest {
  @Test
  void theFirstReportsAfterAPauseStartNoBallot() {
    PaxosCluster group = new PaxosCluster(LibraryVariant.asWritten("log"), 0);
    group.isolate(replica(1), true);
    group.client(1).call(1, "append", Value.bytes("a"));
    group.rounds(6);
    long ahead = group.number(replica(0), "paxos::at");
    Value ballot = group.ballot();
    group.network().crash(replica(0));
    group.network().crash(replica(2));

    group.isolate(replica(1), false);
    group.rounds(2);

    assertEquals(ballot, group.ballot());
    group.await(
        () -> group.number(replica(1), "paxos::at") >= ahead,
        "the leader proposes the slots again");
  }
}
