package dev.dedalus.testing;

import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.LibraryVariant;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.library.RaftVariant;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Random runs of a store's test {@code is_linearizable}, with all faults in the first election.
 *
 * <p>A run consists of short bursts, each with its own {@link FaultMix}, until all nodes are ready.
 * The faults then stop, and the store must serve. It must serve again after as many nodes as it
 * survives have crashed, which exposes a node that is ready but that the leader cannot use.
 */
final class FirstElection {
  private static final int BURSTS_MAX = 16;
  private static final int BURST_EVENTS_PER_PROCESS = 4;
  private static final int TIMEOUTS_MAX = 8;

  /** This is roughly a minute of simulated time. */
  private static final int PROGRESS_STEPS_PER_PROCESS = 1_500;

  private static final String TEST = "test is_linearizable {";
  private static final String ACCEPTORS_JOIN =
      "eventually not blank(a) :- acceptor(a), !node::down(a), !acceptor::paxos::joined(a).";

  private final List<TestSetup> setups;

  private FirstElection(List<TestSetup> setups) {
    this.setups = setups;
  }

  /** Runs {@code kv}, with f = 2 for one seed in four. */
  static FirstElection ofPaxos(LibrarySources revision) {
    TestSetup small = paxos(revision, 1);
    return new FirstElection(List.of(small, small, small, paxos(revision, 2)));
  }

  /** Returns the test of {@code kv}, which here also requires that all acceptors join. */
  static TestSetup paxos(LibrarySources revision, int f) {
    String text = LibraryVariant.replace(revision.text("kv"), Map.of(TEST, TEST + ACCEPTORS_JOIN));
    return setup(LibraryVariant.onRevision(text, Map.of("f", f), revision));
  }

  /** Runs {@code raft} with changes to {@code lib/raft}, and with f = 2 for one seed in four. */
  static FirstElection ofRaft(Map<String, String> changes) {
    String text = ProgramLibrary.text("raft").orElseThrow();
    TestSetup small = setup(RaftVariant.placement(text, Map.of("f", 1), changes));
    TestSetup large = setup(RaftVariant.placement(text, Map.of("f", 2), changes));
    return new FirstElection(List.of(small, small, small, large));
  }

  private static TestSetup setup(Placement placement) {
    return new TestSetup(placement, Checker.tests(placement.program()).getLast());
  }

  private TestSetup setup(long seed) {
    return setups.get(Math.floorMod(seed, setups.size()));
  }

  TestRun.Outcome run(long seed) {
    return TestRun.run(setup(seed), start(seed), Narration.NONE, faults(seed));
  }

  List<String> trace(long seed) {
    return SearchTotals.record(setup(seed), start(seed), faults(seed)).lines();
  }

  private static Schedule start(long seed) {
    return new Schedule(seed % 3 == 0 ? 2 : 1, Math.floorMod(seed, 1 << 14), List.of());
  }

  private static Consumer<TestRun> faults(long seed) {
    return execution -> new Run(execution, new SplittableRandom(seed)).execute();
  }

  private record Run(TestRun run, SplittableRandom random) {
    void execute() {
      boolean isPaxos = !nodes("acceptor").isEmpty();
      boolean refounds = isPaxos && random.nextInt(6) == 0;
      if (refounds) {
        awaitService();
        restartWithEmptyAcceptors();
      }
      // The scheduler loses a disk only if the peers are ready, but f acceptors may do so earlier.
      List<NodeValue> fragile = isPaxos && random.nextInt(3) == 0 ? spare("acceptor") : List.of();
      FaultMix.Scope scope =
          refounds || !fragile.isEmpty() ? FaultMix.Scope.STANDARD : FaultMix.Scope.WITH_LOST_DISKS;
      for (int left = 1 + random.nextInt(BURSTS_MAX); left > 0 && !hasStarted(); left--) {
        fragile.stream().filter(any -> random.nextInt(3) == 0).forEach(this::loseDisk);
        if (random.nextBoolean()) {
          interrupt(shuffled(nodes(isPaxos ? "proposer" : "server")).getFirst());
        }
        int eventsMax = BURST_EVENTS_PER_PROCESS * run.execution.processes().size();
        new RandomScheduler(run, scope, random).run(1 + random.nextInt(eventsMax));
      }
      if (isPaxos && !hasStarted() && random.nextBoolean()) {
        spare("proposer").forEach(node -> run.faults.apply(NodeChange.STAY_DOWN, node));
      }
      awaitService();
      shuffled(run.setup.nodes).forEach(node -> change(NodeChange.STAY_DOWN, node));
      awaitService();
    }

    /** Lets a candidate's election timer expire, and may restart it with its messages in flight. */
    private void interrupt(NodeValue candidate) {
      for (int left = 1 + random.nextInt(TIMEOUTS_MAX); left > 0; left--) {
        IntStream.range(0, run.execution.processes().size())
            .filter(process -> run.execution.processes().get(process).node.equals(candidate))
            .forEach(this::fireElectionTimer);
      }
      if (random.nextBoolean()) {
        change(NodeChange.CRASH, candidate);
        change(NodeChange.START, candidate);
      }
    }

    private void fireElectionTimer(int process) {
      List<NodeTimers.Timer> armed = run.execution.processes().get(process).timers.armed();
      List<Pick> timers =
          IntStream.range(0, armed.size())
              .filter(index -> armed.get(index).arrival().relation().endsWith("watch"))
              .mapToObj(index -> Pick.ofTimer(armed, index))
              .toList();
      run.apply(new Action.Step(process, List.of(), timers, ManualScheduling.FORGET_ALL));
    }

    /** Does nothing if the change would exceed what the store survives. */
    private void change(NodeChange change, NodeValue node) {
      run.apply(new Action.NodeEvent(change, run.setup.nodes.indexOf(node)));
    }

    private void awaitService() {
      run.finish((long) PROGRESS_STEPS_PER_PROCESS * run.execution.processes().size());
    }

    /** This is the state after a migration that lowers f. */
    private void restartWithEmptyAcceptors() {
      run.setup.nodes.forEach(node -> run.faults.apply(NodeChange.CRASH, node));
      nodes("acceptor").forEach(this::loseDisk);
      run.faults.recoveries().forEach(run::apply);
    }

    private void loseDisk(NodeValue node) {
      run.faults.apply(NodeChange.LOSE_DISK, node);
      run.faults.apply(NodeChange.START, node);
    }

    /** The scheduler leaves a node down only after all nodes were ready. */
    private boolean hasStarted() {
      return run.faults.down().stream().anyMatch(node -> !run.faults.allows(NodeChange.START, node))
          || run.execution.network().networks().stream()
              .allMatch(shard -> run.setup.nodes.stream().allMatch(shard::isReady));
    }

    /** Chooses as many nodes as the component survives. */
    private List<NodeValue> spare(String component) {
      return shuffled(nodes(component))
          .subList(0, run.setup.program.component(component).survives());
    }

    private List<NodeValue> nodes(String component) {
      return run.setup.nodes.stream().filter(node -> node.component().equals(component)).toList();
    }

    private List<NodeValue> shuffled(List<NodeValue> nodes) {
      List<NodeValue> copy = new ArrayList<>(nodes);
      Collections.shuffle(copy, random);
      return copy;
    }
  }
}
