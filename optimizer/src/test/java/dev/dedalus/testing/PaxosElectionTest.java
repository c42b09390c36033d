package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibrarySources;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections that hang on library revision 3, provoked message by message in the first shard. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaxosElectionTest {
  /** This is roughly 15 seconds of simulated time. */
  private static final int PROGRESS_STEPS_PER_PROCESS = 400;

  private static final LibrarySources RELEASED = LibrarySources.REVISION_3;
  private static final List<Value> PUT =
      List.of(Value.of(2), Value.of(2), Value.of("a"), Value.of("x"));
  private static final int SETTLE_MILLIS = 4_000;
  private static final int TIMEOUTS_MAX = 20;
  private static final int LOST_BALLOTS = 60;
  private static final String NO_LEADER = "eventually not behind";
  private static final String NOT_ADMITTED = "eventually not blank";

  private record Scenario(String name, Consumer<Group> faults, String hang) {}

  private static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario("preempted majority", Group::preemptMajority, NO_LEADER),
          new Scenario("the same after lowering f", Group::preemptAfterLoweringF, NO_LEADER),
          new Scenario("preempted minority", Group::preemptMinority, "replies"),
          new Scenario("preempted learner", Group::preemptLearner, NOT_ADMITTED),
          new Scenario("preempted while reading votes", Group::preemptReader, NO_LEADER),
          new Scenario("disks lost before admission", Group::loseDisksEarly, NOT_ADMITTED),
          new Scenario("replicas emptied in turn", Group::emptyReplicasInTurn, NOT_ADMITTED),
          new Scenario("restart below a high promise", Group::restartBelowPromise, "replies"));

  private final TestSetup released = FirstElection.paxos(RELEASED, 1);
  private final TestSetup latest = FirstElection.paxos(LibrarySources.LATEST, 1);

  @Test
  void finishWhereRevision3Hangs() {
    compare(released, latest, 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1", "2, 2"})
  @Tag("slow-simulation")
  void finishWithMoreNodesAndShards(int f, int shards) {
    compare(
        FirstElection.paxos(RELEASED, f), FirstElection.paxos(LibrarySources.LATEST, f), shards);
  }

  /** Each ballot leaves a durable row on the empty acceptors. */
  @Test
  void oneBallotWaitsForAnAbsentReplica() {
    assertEquals(Optional.empty(), violation(latest, 1, Group::startReplicaLate));
  }

  @Test
  void proposersThatFollowEachOtherDoNotForwardInALoop() {
    for (TestSetup setup : List.of(released, latest)) {
      boolean circles = setup.equals(released);
      for (String request : List.of("put", "get")) {
        List<Value> columns = request.equals("put") ? PUT : PUT.subList(0, 3);
        assertEquals(
            Optional.empty(),
            execute(setup, 1, run -> new Group(run).forwardInACircle(request, columns, circles)));
      }
    }
  }

  private static void compare(TestSetup released, TestSetup latest, int shards) {
    for (Scenario scenario : SCENARIOS) {
      assertEquals(Optional.empty(), violation(latest, shards, scenario.faults()), scenario.name());
      // With shards, the pre-vote of revision 3 already reports the highest promise.
      if (shards == 1 || !scenario.equals(SCENARIOS.getLast())) {
        assertEquals(
            Optional.of(scenario.hang()),
            violation(released, shards, scenario.faults()),
            scenario.name());
      }
    }
  }

  private static Optional<String> violation(TestSetup setup, int shards, Consumer<Group> faults) {
    Consumer<TestRun> script =
        run -> {
          faults.accept(new Group(run));
          run.finish((long) PROGRESS_STEPS_PER_PROCESS * run.execution.processes().size());
        };
    return execute(setup, shards, script);
  }

  private static Optional<String> execute(TestSetup setup, int shards, Consumer<TestRun> script) {
    return TestRun.run(setup, new Schedule(shards, 1, List.of()), Narration.NONE, script)
        .violation()
        .map(Violation::check);
  }

  private static final class Group {
    private final TestRun run;
    private final List<NodeValue> proposers;
    private final List<NodeValue> acceptors;
    private final List<NodeValue> replicas;
    private final int f;

    Group(TestRun run) {
      this.run = run;
      this.proposers = run.setup.program.component("proposer").nodes();
      this.acceptors = run.setup.program.component("acceptor").nodes();
      this.replicas = run.setup.program.component("replica").nodes();
      this.f = acceptors.size() / 2;
    }

    void preemptMajority() {
      findAllEmpty();
      preempt(acceptors.subList(0, f + 1));
    }

    void preemptAfterLoweringF() {
      settle();
      restart(NodeChange.CRASH, run.setup.nodes);
      restart(NodeChange.LOSE_DISK, acceptors);
      preemptMajority();
    }

    /** The leader wins without the first acceptor, and needs it later. */
    void preemptMinority() {
      findAllEmpty();
      preempt(acceptors.subList(0, 1));
      settle();
      leaveDown(acceptors);
    }

    void preemptLearner() {
      findAllEmpty();
      settle();
      restart(NodeChange.LOSE_DISK, acceptors.subList(0, 1));
      preempt(acceptors.subList(0, 1));
    }

    /** The first proposer wins, but only a minority answers its requests for votes. */
    void preemptReader() {
      findAllEmpty();
      deliver("survey", replicas);
      deliver("stands", proposers);
      deliver("admit", acceptors);
      deliver("ready", proposers);
      deliver("p1a", acceptors);
      deliver("p1b", proposers);
      assertNotEquals(List.of(), rows(proposers.getFirst(), "won"));
      campaign(proposers.get(1));
      deliver("p1a", acceptors.subList(0, f + 1));
      drop("p1a");
      leaveDown(proposers);
    }

    /** A crashed candidate deposes the leader, and follows it after its restart. */
    void forwardInACircle(String request, List<Value> columns, boolean circles) {
      findAllEmpty();
      settle();
      campaign(proposers.get(1));
      deliver("p1a", acceptors);
      restart(NodeChange.CRASH, proposers.subList(1, 2));
      fire(proposers.getFirst(), "beat");
      deliver("alive", proposers);
      submit(1, "put", PUT);
      deliver("p2a", acceptors);
      deliver("nack", proposers);
      submit(2, request, columns);
      String channel = request.equals("get") ? "inquire" : "propose";
      deliver(channel, proposers.subList(1, 2));
      assertEquals(circles, !waiting(proposers.getFirst(), channel).isEmpty());
      if (!circles) {
        settle();
        assertTrue(run.history.operations().stream().allMatch(sent -> sent.reply().isPresent()));
      }
    }

    private void submit(int client, String request, List<Value> columns) {
      Fact fact = History.withClient(request, run.setup.clients.generated(client), columns);
      run.history.send(run.history.call(fact, Optional.empty()), 0);
      ManualScheduling first = process(proposers.getFirst());
      first.deliver(List.copyOf(first.waiting()), List.of(), ManualScheduling.FORGET_ALL);
    }

    void loseDisksEarly() {
      findAllEmpty();
      restart(NodeChange.LOSE_DISK, acceptors);
      leaveDown(proposers);
    }

    /** The protocol must stop while only some replicas are empty, and resume once all disks are. */
    void emptyReplicasInTurn() {
      settle();
      leaveDown(proposers);
      restart(NodeChange.CRASH, proposers.subList(0, 1));
      restart(NodeChange.LOSE_DISK, acceptors);
      restart(NodeChange.LOSE_DISK, replicas.subList(0, 1));
      settle();
      assertEquals(List.of(), rows(acceptors.getFirst(), "joined"));
      restart(NodeChange.LOSE_DISK, replicas);
      restart(NodeChange.LOSE_DISK, acceptors);
    }

    /** A proposer that raises its ballot by one at each timeout needs a minute. */
    void restartBelowPromise() {
      findAllEmpty();
      settle();
      for (int i = 0; i < LOST_BALLOTS; i++) {
        campaign(proposers.get(1));
      }
      deliver("p1a", acceptors);
      restart(NodeChange.CRASH, proposers);
    }

    void startReplicaLate() {
      run.faults.apply(NodeChange.CRASH, replicas.getFirst());
      settle();
      List<Row> ballots = rows(acceptors.getFirst(), "entered");
      assertNotEquals(List.of(), ballots);
      settle();
      assertEquals(ballots, rows(acceptors.getFirst(), "entered"));
    }

    /** The first proposer is about to admit the acceptors. */
    private void findAllEmpty() {
      campaign(proposers.getFirst());
      deliver("p1a", acceptors);
      deliver("blank", proposers);
    }

    /** The second proposer makes empty acceptors the learners of higher ballots, and crashes. */
    private void preempt(List<NodeValue> learners) {
      NodeValue rival = proposers.get(1);
      for (NodeValue learner : learners) {
        campaign(rival);
        fire(learner, "again");
        deliver("join", List.of(rival));
        drop("join");
        campaign(rival);
        deliver("p1a", List.of(learner));
        drop("p1a");
      }
      leaveDown(proposers);
    }

    private void campaign(NodeValue proposer) {
      List<Row> before = rows(proposer, "own");
      for (int i = 0; i < TIMEOUTS_MAX && rows(proposer, "own").equals(before); i++) {
        fire(proposer, "watch");
        deliver("poll", acceptors);
        deliver("echo", proposers);
      }
      assertNotEquals(before, rows(proposer, "own"));
    }

    private void settle() {
      new FairScheduler(run).runFor(SETTLE_MILLIS);
    }

    private void restart(NodeChange crash, List<NodeValue> nodes) {
      nodes.forEach(node -> run.faults.apply(crash, node));
      nodes.forEach(node -> run.faults.apply(NodeChange.START, node));
    }

    /** Crashes the f nodes after the first. */
    private void leaveDown(List<NodeValue> nodes) {
      nodes.subList(1, f + 1).forEach(node -> run.faults.apply(NodeChange.STAY_DOWN, node));
    }

    private void fire(NodeValue node, String timer) {
      List<Fact> timers = List.of(new Fact("paxos::" + timer, Row.of()));
      process(node).deliver(List.of(), timers, ManualScheduling.FORGET_ALL);
    }

    private void deliver(String channel, List<NodeValue> receivers) {
      for (NodeValue node : receivers) {
        process(node).deliver(waiting(node, channel), List.of(), ManualScheduling.FORGET_ALL);
      }
    }

    private void drop(String channel) {
      run.setup.nodes.forEach(node -> waiting(node, channel).forEach(process(node)::drop));
    }

    private List<InFlight> waiting(NodeValue node, String channel) {
      return process(node).waiting().stream()
          .filter(sent -> sent.message().relation().equals("paxos::" + channel))
          .toList();
    }

    private List<Row> rows(NodeValue node, String table) {
      return process(node).state().rows("paxos::" + table);
    }

    private ManualScheduling process(NodeValue node) {
      return run.execution.processes().stream()
          .filter(process -> process.node.equals(node))
          .findFirst()
          .orElseThrow()
          .scheduling();
    }
  }
}
