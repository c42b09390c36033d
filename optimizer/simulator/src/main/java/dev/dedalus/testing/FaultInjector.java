package dev.dedalus.testing;

import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Begins and ends random crashes, pauses, partitions and disk losses in one run. */
final class FaultInjector {
  /** From a repaired clock to one that is off by a year. */
  private static final List<Long> CLOCK_ERRORS_MILLIS =
      List.of(0L, 3L, 200L, 5_000L, 3_600_000L, 31_536_000_000L);

  /** From a budget that fails every request to one that fails hardly any. */
  private static final List<Integer> BUDGETS = List.of(16, 32, 64, 1_000, 1_000_000, 10_000_000);

  private final TestRun run;
  private final FaultMix mix;
  private final SplittableRandom random;
  private final List<Active> active = new ArrayList<>();
  private long nextMillis;

  /** The events until a split; negative if none is planned. */
  private int splitCountdown = -1;

  private record Active(Action recovery, long endMillis) {}

  /** Creates an injector that also ends the faults that are already in effect. */
  FaultInjector(TestRun run, FaultMix mix, SplittableRandom random) {
    this.run = run;
    this.mix = mix;
    this.random = random;
    run.faults.recoveries().forEach(this::endLater);
    for (int node = 0; node < run.setup.nodes.size(); node++) {
      maybeStartPartially(node);
    }
    if (mix.faults().contains(FaultKind.CLOCK_JUMP) && random.nextBoolean()) {
      setClock(random.nextInt(run.setup.nodes.size()));
    }
    if (mix.faults().contains(FaultKind.BUDGET)) {
      setBudgets();
    }
    scheduleNext();
  }

  private long now() {
    return run.execution.nowMillis();
  }

  private void scheduleNext() {
    nextMillis =
        mix.faults().isEmpty()
            ? NodeTimers.NEVER
            : now() + 1 + random.nextLong(2 * mix.faultMillis());
  }

  private void endLater(Action recovery) {
    active.add(new Active(recovery, now() + 1 + random.nextLong(mix.faultMillis())));
  }

  /** An announced stop ends in a crash, at any point of the handover, and that in a start. */
  private void end(Active fault) {
    if (fault.recovery() instanceof Action.NodeEvent event && event.change() != NodeChange.CRASH) {
      maybeLoseDiskOfPeer(run.setup.nodes.get(event.node()));
    }
    if (fault.recovery() instanceof Action.NodeEvent event && event.change() == NodeChange.START) {
      maybeStartPartially(event.node());
    }
    run.apply(fault.recovery());
    if (fault.recovery() instanceof Action.NodeEvent event && event.change() == NodeChange.CRASH) {
      dropSomeFrom(event.node());
      endLater(new Action.NodeEvent(NodeChange.START, event.node()));
    }
  }

  /** A write has the fewest copies just before a node returns from a pause or a crash. */
  private void maybeLoseDiskOfPeer(NodeValue absent) {
    if (!mix.faults().contains(FaultKind.LOST_DISK) || random.nextBoolean()) {
      return;
    }
    List<NodeValue> peers =
        new ArrayList<>(run.setup.program.component(absent.component()).nodes());
    peers.remove(absent);
    if (peers.isEmpty()) {
      return;
    }
    int peer = run.setup.nodes.indexOf(peers.get(random.nextInt(peers.size())));
    Action.NodeEvent loss = new Action.NodeEvent(NodeChange.LOSE_DISK, peer);
    if (run.allows(loss)) {
      run.apply(loss);
      dropSomeFrom(peer);
      endLater(new Action.NodeEvent(NodeChange.START, peer));
    }
  }

  /** May start a split node so that a later crash falls between the commits of its first steps. */
  private void maybeStartPartially(int node) {
    NodeValue logical = run.setup.nodes.get(node);
    if (mix.faults().contains(FaultKind.CRASH) && !run.faults.isPartlyStarted(logical)) {
      run.setup.partialStarts.sometimes(node, random).ifPresent(run::apply);
      if (run.faults.isPartlyStarted(logical)) {
        endLater(new Action.NodeEvent(NodeChange.CRASH, node));
      }
    }
  }

  /** Returns when the next fault begins or ends. */
  long nextEventMillis() {
    return active.stream().mapToLong(Active::endMillis).reduce(nextMillis, Math::min);
  }

  boolean hasActiveFaults() {
    return !active.isEmpty();
  }

  /** Begins and ends the faults whose time has come. */
  void onTime() {
    run.steps
        .takeCourierTarget()
        .filter(_ -> !mix.faults().isEmpty())
        .map(run.setup.nodes::indexOf)
        .ifPresent(this::interruptCourier);
    if (splitCountdown >= 0 && splitCountdown-- == 0) {
      run.apply(new Action.Split());
    }
    for (int i = active.size() - 1; i >= 0; i--) {
      if (active.get(i).endMillis() <= now()) {
        end(active.remove(i));
      }
    }
    if (nextMillis <= now()) {
      inject(random.nextInt(run.setup.nodes.size()));
    }
  }

  /** Makes a node fail, or its links. */
  void inject(int node) {
    scheduleNext();
    if (mix.faults().isEmpty()) {
      return;
    }
    switch (mix.faults().get(random.nextInt(mix.faults().size()))) {
      case CRASH -> crash(node);
      case STOP -> fail(NodeChange.STOP, node, NodeChange.CRASH);
      case PAUSE -> fail(NodeChange.PAUSE, node, NodeChange.RESUME);
      case LOST_DISK -> fail(NodeChange.LOSE_DISK, node, NodeChange.START);
      case ONE_WAY_PARTITION -> partition(node, false);
      case TWO_WAY_PARTITION -> partition(node, true);
      case SPLIT -> run.apply(new Action.Split());
      case CLOCK_JUMP -> setClock(node);
      case BUDGET -> setBudget(node);
      case STAYED_DOWN -> {
        if (random.nextInt(4) == 0) {
          leaveDown(node);
        }
      }
      case LOST_MESSAGE, DELAYED_MESSAGE, REPEATED_MESSAGE, EARLY_TIMER ->
          throw new IllegalStateException();
    }
  }

  /** At the end of a run, may choose nodes that stay down while progress is checked. */
  void leaveSomeDown() {
    for (int tries = run.setup.nodes.size();
        tries > 0 && mix.faults().contains(FaultKind.STAYED_DOWN);
        tries--) {
      leaveDown(random.nextInt(run.setup.nodes.size()));
    }
  }

  private void leaveDown(int node) {
    Action.NodeEvent event = new Action.NodeEvent(NodeChange.STAY_DOWN, node);
    if (run.allows(event)) {
      run.apply(event);
      dropSomeFrom(node);
    }
  }

  private void setClock(int node) {
    long millis = CLOCK_ERRORS_MILLIS.get(random.nextInt(CLOCK_ERRORS_MILLIS.size()));
    run.apply(new Action.SetClock(node, random.nextBoolean() ? millis : -millis));
  }

  /**
   * May crash a leader that has just answered or abandoned a request, for long enough that a server
   * with another budget inherits the request.
   */
  void afterDecision(int node) {
    Action.NodeEvent crash = new Action.NodeEvent(NodeChange.CRASH, node);
    if (mix.faults().contains(FaultKind.BUDGET)
        && active.isEmpty()
        && random.nextBoolean()
        && run.allows(crash)) {
      if (random.nextInt(3) == 0) {
        leaveDown(node);
      }
      run.apply(crash);
      dropSomeFrom(node);
      setBudgets();
      long endMillis = now() + run.setup.timeScaleMillis * random.nextLong(4, 24);
      active.add(new Active(new Action.NodeEvent(NodeChange.START, node), endMillis));
    }
  }

  /** Aims at the few events in which the entries of a courier are in flight. */
  private void interruptCourier(int node) {
    int choice = random.nextInt(12);
    if (choice < 3 && splitCountdown < 0) {
      splitCountdown = random.nextInt(8);
    } else if (choice == 3 && active.isEmpty()) {
      fail(NodeChange.CRASH, node, NodeChange.START);
    }
  }

  private void setBudgets() {
    IntStream.range(0, run.setup.nodes.size()).forEach(this::setBudget);
  }

  private void setBudget(int node) {
    run.apply(new Action.SetBudget(node, BUDGETS.get(random.nextInt(BUDGETS.size()))));
  }

  private void crash(int node) {
    if (random.nextDouble() >= mix.briefRate()) {
      fail(NodeChange.CRASH, node, NodeChange.START);
      return;
    }
    boolean wholeComponent = random.nextInt(4) == 0;
    List<NodeValue> nodes = run.setup.nodes;
    for (int other = 0; other < nodes.size(); other++) {
      boolean isPeer = nodes.get(other).component().equals(nodes.get(node).component());
      if ((other == node || (wholeComponent && isPeer)) && run.faults.isRunning(nodes.get(other))) {
        run.apply(new Action.NodeEvent(NodeChange.CRASH, other));
        dropSomeFrom(other);
        maybeStartPartially(other);
        run.apply(new Action.NodeEvent(NodeChange.START, other));
      }
    }
  }

  /** Ends the oldest fault early, or begins one. */
  void change() {
    if (!active.isEmpty() && random.nextBoolean()) {
      end(active.removeFirst());
    } else {
      inject(random.nextInt(run.setup.nodes.size()));
    }
  }

  private void fail(NodeChange change, int node, NodeChange recovery) {
    Action.NodeEvent event = new Action.NodeEvent(change, node);
    if (run.allows(event)) {
      makeRoom();
      run.apply(event);
      if (change != NodeChange.PAUSE && change != NodeChange.STOP) {
        dropSomeFrom(node);
      }
      endLater(new Action.NodeEvent(recovery, node));
    }
  }

  private void makeRoom() {
    while (active.size() >= mix.activeMax()) {
      end(active.removeFirst());
    }
  }

  /** Isolates a node, alone or with others, or cuts only its link to one other node. */
  private void partition(int node, boolean twoWay) {
    List<Integer> inside = new ArrayList<>(List.of(node));
    List<Integer> outside = new ArrayList<>();
    int form = random.nextInt(4);
    for (int other = 0; other < run.setup.nodes.size(); other++) {
      if (other != node) {
        (form == 0 && random.nextInt(3) == 0 ? inside : outside).add(other);
      }
    }
    if (outside.isEmpty()) {
      return;
    }
    List<Integer> cutOff =
        form == 1 ? List.of(outside.get(random.nextInt(outside.size()))) : outside;
    boolean outgoing = twoWay || random.nextInt(3) > 0;
    makeRoom();
    run.apply(new Action.Partition(outgoing ? inside : cutOff, outgoing ? cutOff : inside, twoWay));
    if (outgoing) {
      dropSomeFrom(node);
    }
    endLater(new Action.Heal());
  }

  /** Loses all, some or none of the messages of a node that are still in flight. */
  private void dropSomeFrom(int node) {
    NodeValue sender = run.setup.nodes.get(node);
    double share = mix.dropsInFlight() ? Math.min(1, random.nextInt(5) / 2.0) : 0;
    for (int process = 0; process < run.execution.processes().size(); process++) {
      ManualScheduling receiver = run.execution.processes().get(process).scheduling();
      for (int index = receiver.waiting().size() - 1; index >= 0; index--) {
        if (sender.equals(receiver.waiting().get(index).sender()) && random.nextDouble() < share) {
          run.apply(new Action.Drop(process, Pick.ofMessage(receiver.waiting(), index)));
        }
      }
    }
  }
}
