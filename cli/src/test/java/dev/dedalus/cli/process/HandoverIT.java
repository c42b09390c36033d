package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The leader's process gets SIGTERM. The counters of the others show how they replaced it. */
@Tag("slow-kills")
@Timeout(300)
class HandoverIT {
  private static final String SENT = "dedalus_messages_sent_total";
  private static final String RECEIVED = "dedalus_messages_received_total";

  /** An election after a timeout begins with a pre-vote, and a handover has none. */
  @Test
  void raftElectsASuccessorWithoutAPreVote(@TempDir Path temporary) throws Exception {
    try (Running running = start(temporary, "raft")) {
      List<String> servers = List.of("server-0-0", "server-1-0", "server-2-0");
      String leader = leader(running, servers, "raft::leader_term");
      List<String> others = servers.stream().filter(name -> !name.equals(leader)).toList();
      double polls = sum(running, others, SENT, "raft::pre_vote");
      double votes = sum(running, others, SENT, "raft::request_vote");

      terminate(running, leader);

      assertTrue(sum(running, others, RECEIVED, "raft::timeout_now") > 0);
      assertTrue(sum(running, others, SENT, "raft::request_vote") > votes);
      assertAnswers(running);
      assertEquals(polls, sum(running, others, SENT, "raft::pre_vote"));
    }
  }

  @Test
  void kvHasANewLeaderBeforeTheOldOneExits(@TempDir Path temporary) throws Exception {
    try (Running running = start(temporary, "kv")) {
      List<String> proposers = List.of("proposer-0-0", "proposer-1-0");
      String leader = leader(running, proposers, "paxos::won");
      List<String> others = proposers.stream().filter(name -> !name.equals(leader)).toList();
      double heartbeats = sum(running, others, SENT, "paxos::alive");

      terminate(running, leader);

      assertTrue(sum(running, others, SENT, "paxos::alive") > heartbeats);
      assertEquals(1, sum(running, others, RECEIVED, "paxos::succeed"));
      assertAnswers(running);
    }
  }

  private static Running start(Path temporary, String sample) throws Exception {
    String data = temporary.resolve("data").toString();
    return Running.start(temporary, "crds/samples/" + sample + ".yaml", "--base", "--data", data);
  }

  private static void assertAnswers(Running running) throws Exception {
    String put = "{\"key\": \"k\", \"value\": \"v\"}";
    assertEquals(200, running.post("/v1/requests/put", "application/json", put).statusCode());
  }

  /** Waits until exactly one node retains a row of a relation, and returns it. */
  private static String leader(Running running, List<String> nodes, String relation)
      throws Exception {
    String rows = "dedalus_rows_carried";
    assertAnswers(running);
    running.command().await(() -> sum(running, nodes, rows, relation) == 1, "one leader");
    return nodes.stream()
        .filter(node -> sum(running, List.of(node), rows, relation) == 1)
        .findFirst()
        .orElseThrow();
  }

  private static void terminate(Running running, String node) {
    long pid = running.member(node).path("process").asLong();
    ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
    assertTrue(process.destroy());
    running.command().await(() -> !process.isAlive(), node + " to exit");
  }

  private static double sum(Running running, List<String> nodes, String metric, String relation) {
    double sum = 0;
    for (String node : nodes) {
      try {
        sum += running.metric(node, metric + "{relation=\"" + relation + "\"}");
      } catch (Exception unreachable) {
        throw new AssertionError("no metrics of " + node, unreachable);
      }
    }
    return sum;
  }
}
