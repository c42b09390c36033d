package dev.dedalus.testing;

import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The faults that are in effect in a run. Those of the script are kept apart from the injected
 * ones, because only the script may end them.
 */
final class ActiveFaults {
  private final TestSetup setup;
  private final Execution execution;
  private final StepRecorder steps;
  private final RunCoverage coverage;
  private final Narration narration;
  private final Set<NodeValue> down = new HashSet<>();
  private final Set<NodeValue> downByScript = new HashSet<>();
  private final Set<NodeValue> stayingDown = new HashSet<>();
  private final Set<NodeValue> paused = new HashSet<>();
  private final Set<NodeValue> crashed = new HashSet<>();
  private final Set<List<NodeValue>> cut = new HashSet<>();
  private final Set<List<NodeValue>> cutByScript = new HashSet<>();

  /** The nodes in which a first step has not committed. Only a crash ends this. */
  private final Set<NodeValue> partlyStarted = new HashSet<>();

  /** The nodes whose disk is lost, until they restart. */
  private final Set<NodeValue> blank = new HashSet<>();

  /** The nodes that were ready when they last ran, and still have their disks. */
  private final Set<NodeValue> intact = new HashSet<>();

  private Predicate<Shard> crashScope = _ -> true;

  ActiveFaults(
      TestSetup setup,
      Execution execution,
      StepRecorder steps,
      RunCoverage coverage,
      Narration narration) {
    this.steps = steps;
    this.setup = setup;
    this.execution = execution;
    this.coverage = coverage;
    this.narration = narration;
  }

  /** Lets a node crash only in some shards. For the test, it still counts as down. */
  void limitCrashes(Predicate<Shard> scope) {
    crashScope = scope;
  }

  boolean isRunning(NodeValue node) {
    return !down.contains(node) && !paused.contains(node);
  }

  Set<NodeValue> down() {
    return down;
  }

  /** Returns the nodes that have crashed at any time. */
  Set<NodeValue> crashed() {
    return crashed;
  }

  boolean isBlank(NodeValue node) {
    return blank.contains(node);
  }

  /** Whether a change applies to a node now, within the bounds of {@code survives}. */
  boolean allows(NodeChange change, NodeValue node) {
    Component component = setup.program.component(node.component());
    return switch (change) {
      case CRASH -> !down.contains(node);
      case START ->
          down.contains(node) && !downByScript.contains(node) && !stayingDown.contains(node);
      case PAUSE -> isRunning(node);
      case RESUME -> paused.contains(node);
      case STOP ->
          isRunning(node)
              && setup.processes.stream()
                  .anyMatch(
                      one -> one.logical().equals(node) && setup.placement.announcesStop(one));
      case LOSE_DISK ->
          Explorer.canLoseDisk(component)
              && !blank.contains(node)
              && stayingDown.isEmpty()
              // The runtime also rebuilds one node of a component that survives no failure.
              && canSpare(component, node, Math.max(1, component.survives()));
      case STAY_DOWN ->
          !stayingDown.contains(node)
              && !downByScript.contains(node)
              && canSpare(component, node, component.survives())
              && setup.nodes.stream().allMatch(this::isIntact);
    };
  }

  private boolean canSpare(Component component, NodeValue node, int unavailableMax) {
    long unavailable =
        component.nodes().stream()
            .filter(other ->
                other.equals(node)
                    || !isIntact(other)
                    || downByScript.contains(other)
                    || stayingDown.contains(other))
            .count();
    return unavailable <= unavailableMax;
  }

  private boolean isIntact(NodeValue node) {
    return down.contains(node)
        ? intact.contains(node)
        : execution.network().networks().stream().allMatch(shard -> shard.isReady(node));
  }

  /** Applies a change that {@link #allows} permits. */
  void apply(NodeChange change, NodeValue node) {
    switch (change) {
      case CRASH -> {
        inject(FaultKind.CRASH, "crash", node, "");
        crash(node);
      }
      case START -> {
        narration.fault(() -> "start " + name(node), List.of(node));
        start(node);
      }
      case PAUSE -> {
        inject(FaultKind.PAUSE, "pause", node, "");
        paused.add(node);
      }
      case RESUME -> {
        narration.fault(() -> "resume " + name(node), List.of(node));
        paused.remove(node);
      }
      case STOP -> inject(FaultKind.STOP, "announce the stop of", node, "");
      case LOSE_DISK -> {
        inject(FaultKind.LOST_DISK, "crash", node, ", which loses its disk");
        loseDisk(node);
      }
      case STAY_DOWN -> {
        inject(
            FaultKind.STAYED_DOWN,
            down.contains(node) ? "leave" : "crash",
            node,
            down.contains(node) ? " down" : ", which stays down");
        crash(node);
        stayingDown.add(node);
      }
    }
  }

  private void inject(FaultKind kind, String verb, NodeValue node, String rest) {
    coverage.count(kind);
    narration.fault(() -> verb + " " + name(node) + rest, List.of(node));
  }

  private static String name(NodeValue node) {
    return node.component() + " " + node.ordinal();
  }

  private void crash(NodeValue node) {
    if (!down.contains(node)) {
      if (isIntact(node)) {
        intact.add(node);
      }
      down.add(node);
      crashed.add(node);
      partlyStarted.remove(node);
      paused.remove(node);
      execution.network().shards().stream()
          .filter(crashScope)
          .forEach(shard -> execution.network().network(shard).crash(node));
    }
  }

  private void loseDisk(NodeValue node) {
    crash(node);
    intact.remove(node);
    blank.add(node);
    steps.touch(node);
    execution.network().networks().forEach(shard -> shard.wipe(node));
  }

  private void start(NodeValue node) {
    if (down.remove(node)) {
      intact.remove(node);
      blank.remove(node);
      steps.touch(node);
      execution.network().networks().stream()
          .filter(shard -> shard.isDown(node))
          .forEach(shard -> shard.start(node));
    }
  }

  /**
   * Starts a node without committing some first steps, and returns whether it did. A node that may
   * be recovering from a lost disk is left out, because it could count as ready too early.
   *
   * @param isInitial whether nothing has happened since the initial first steps
   */
  boolean startPartially(Action.PartialStart start, boolean isInitial) {
    if (!setup.partialStarts.isValid(start)) {
      return false;
    }
    NodeValue node = setup.nodes.get(start.node());
    boolean mayBeRecovering =
        Explorer.canLoseDisk(setup.program.component(node.component())) && !intact.contains(node);
    if (!isInitial && (mayBeRecovering || !allows(NodeChange.START, node))) {
      return false;
    }
    List<SimulatedProcess> blocked =
        start.uncommitted().stream().distinct().map(execution.processes()::get).toList();
    narration.fault(
        () ->
            "start %s, but do not commit the first step of %s"
                .formatted(
                    name(node),
                    blocked.stream()
                        .map(one -> one.physical.name())
                        .collect(Collectors.joining(", "))),
        List.of(node));
    blocked.forEach(SimulatedProcess::blockFirstCommit);
    partlyStarted.add(node);
    start(node);
    return true;
  }

  boolean isPartlyStarted(NodeValue node) {
    return partlyStarted.contains(node);
  }

  /** Executes a {@code crash} or {@code start} statement. */
  void setDownByScript(NodeValue node, boolean isDown) {
    if (isDown) {
      downByScript.add(node);
      crash(node);
    } else if (downByScript.remove(node)) {
      start(node);
    }
  }

  /** Executes a {@code lose} or {@code heal} statement for one link. */
  void setCutByScript(NodeValue from, NodeValue to, boolean isCut) {
    List<NodeValue> link = List.of(from, to);
    var _ = isCut ? cutByScript.add(link) : cutByScript.remove(link);
    update(link);
  }

  /** Cuts links, and returns whether any of them was not cut yet. */
  boolean partition(List<NodeValue> from, List<NodeValue> to, boolean twoWay) {
    int before = cut.size();
    for (NodeValue sender : from) {
      for (NodeValue receiver : to) {
        if (!sender.equals(receiver)) {
          cut.add(List.of(sender, receiver));
          cut.add(twoWay ? List.of(receiver, sender) : List.of(sender, receiver));
        }
      }
    }
    if (cut.size() == before) {
      return false;
    }
    cut.forEach(this::update);
    coverage.count(twoWay ? FaultKind.TWO_WAY_PARTITION : FaultKind.ONE_WAY_PARTITION);
    String form = twoWay ? "partition between %s and %s" : "one-way partition from %s to %s";
    narration.fault(() -> form.formatted(names(from), names(to)), from);
    return true;
  }

  private static String names(List<NodeValue> nodes) {
    return nodes.stream().map(ActiveFaults::name).collect(Collectors.joining(", ", "{", "}"));
  }

  /** Ends the injected partitions, and returns whether there were any. */
  boolean heal() {
    List<List<NodeValue>> links = List.copyOf(cut);
    if (!links.isEmpty()) {
      narration.fault(() -> "heal all partitions", List.of());
    }
    cut.clear();
    links.forEach(this::update);
    return !links.isEmpty();
  }

  private void update(List<NodeValue> link) {
    for (SimulatedNetwork shard : execution.network().networks()) {
      if (cut.contains(link) || cutByScript.contains(link)) {
        shard.lose(link.getFirst(), link.getLast());
      } else {
        shard.heal(link.getFirst(), link.getLast());
      }
    }
  }

  /**
   * Sets the error of a node's wall clock, and returns whether it did. At most {@code survives}
   * clocks of a service are ever wrong in a run.
   */
  boolean setClock(NodeValue node, long offsetMillis) {
    Set<NodeValue> faulty = execution.clocks().faulty();
    boolean allowed =
        faulty.contains(node)
            || faulty.size() < setup.program.component(node.component()).survives();
    if (!allowed || !execution.clocks().setOffset(node, offsetMillis)) {
      return false;
    }
    String error = Math.abs(offsetMillis) + " ms " + (offsetMillis < 0 ? "behind" : "ahead");
    inject(
        FaultKind.CLOCK_JUMP, "set the clock of", node, offsetMillis == 0 ? " right" : " " + error);
    return true;
  }

  /** Sets a server's budget for requests, and returns whether it did. */
  boolean setBudget(Action.SetBudget change) {
    if (!setup.hasBudgets() || change.node() >= setup.nodes.size()) {
      return false;
    }
    NodeValue node = setup.nodes.get(change.node());
    RequestBudget budget = new RequestBudget(change.work(), RequestBudget.STANDARD.bytes(), 0);
    execution.network().networks().forEach(shard -> shard.setBudget(node, budget));
    inject(
        FaultKind.BUDGET, "limit the requests on", node, " to " + change.work() + " units of work");
    return true;
  }

  /** Splits the only shard if no node is down or paused, and returns whether it did. */
  boolean split() {
    if (execution.network().shards().size() >= setup.shardsMax
        || !down.isEmpty()
        || !paused.isEmpty()) {
      return false;
    }
    coverage.count(FaultKind.SPLIT);
    narration.fault(
        () -> "split into " + setup.shardsMax + " shards: all nodes restart", List.of());
    execution.split(setup.shardsMax);
    return true;
  }

  /** Returns the actions that end all injected faults, except for the nodes that stay down. */
  List<Action> recoveries() {
    List<Action> actions = new ArrayList<>(cut.isEmpty() ? List.of() : List.of(new Action.Heal()));
    for (int node = 0; node < setup.nodes.size(); node++) {
      if (isPartlyStarted(setup.nodes.get(node))) {
        actions.add(new Action.NodeEvent(NodeChange.CRASH, node));
        actions.add(new Action.NodeEvent(NodeChange.START, node));
      }
      for (NodeChange change : List.of(NodeChange.RESUME, NodeChange.START)) {
        if (allows(change, setup.nodes.get(node))) {
          actions.add(new Action.NodeEvent(change, node));
        }
      }
    }
    return actions;
  }

  /** Allows the nodes that have stayed down to start. */
  void releaseStayingDown() {
    stayingDown.clear();
  }

  long fingerprint() {
    long hash = 0;
    for (Set<NodeValue> nodes :
        List.of(down, stayingDown, paused, crashed, blank, intact, partlyStarted)) {
      hash = Fingerprint.mix(hash, nodes.stream().mapToLong(Fingerprint::of).sum());
    }
    return hash;
  }

  /** Returns the shard in which nodes crash, if it is one of several. */
  Optional<Shard> onlyCrashingShard() {
    List<Shard> shards = execution.network().shards().stream().filter(crashScope).toList();
    return shards.size() == 1
        ? Optional.of(shards.getFirst()).filter(only -> only.count() > 1)
        : Optional.empty();
  }
}
