package dev.dedalus.testing;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/**
 * One run of a test. The seed determines the delivery of messages, the number of steps between two
 * statements, the order of statements with the same time, and the messages that a crash loses.
 */
final class TestRun {
  /** The limit on the steps of all nodes of one shard, between two splits. */
  static final long STEPS_MAX = 100_000;

  /** How often all timers fire once more before a network that keeps changing counts as quiet. */
  static final int ROUNDS_MAX = 20;

  private static final int LONGEST_PAUSE_BITS = 8;

  private final Placement placement;
  private final CheckedProgram program;
  private final ScriptClients clients;
  private final ShardSchedule schedule;
  private final SplittableRandom random;
  private final ShardedNetwork network;
  private final TestListener listener;
  private final List<Fact> asked = new ArrayList<>();
  private final Set<NodeValue> crashed = new LinkedHashSet<>();

  /** The nodes that are down according to the script, in all shards or in one. */
  private final Set<NodeValue> down = new HashSet<>();

  private long stepsLeft;
  private int splits;

  /** This run has no simulated time, so the clocks advance by a millisecond with each step. */
  private long elapsedMillis;

  private TestRun(
      StepFunctionCache functions,
      ScriptClients clients,
      ShardSchedule schedule,
      long seed,
      TestListener listener) {
    this.placement = functions.placement();
    this.program = placement.program();
    this.clients = clients;
    this.schedule = schedule;
    this.random = new SplittableRandom(seed);
    this.listener = listener;
    SimulationSettings settings =
        SimulationSettings.of(random.nextLong()).withClocks(new NodeClocks(() -> elapsedMillis));
    this.network =
        new ShardedNetwork(functions, schedule.initialCount(), settings, listener::inShard);
    this.stepsLeft = STEPS_MAX * schedule.initialCount();
  }

  /** Runs a test. */
  static RunOutcome run(
      StepFunctionCache functions,
      ScriptedTest test,
      Observer observer,
      ShardSchedule schedule,
      long seed,
      TestListener listener) {
    TestRun run;
    try {
      run = new TestRun(functions, new ScriptClients(test), schedule, seed, listener);
    } catch (StepException | FunctionException exceeded) {
      return stopped(exceeded, 0);
    }
    try {
      run.execute(ScriptPhase.of(test.script()));
      return new RunOutcome.Quiet(
          observer.observe(run.network, run.asked, run.crashed, run.down), run.splits);
    } catch (StepException | FunctionException exceeded) {
      return stopped(exceeded, run.splits);
    } catch (NeverQuietException e) {
      return new RunOutcome.Stopped(
          "not quiet after " + STEPS_MAX + " steps: the nodes keep sending messages", run.splits);
    }
  }

  private static RunOutcome stopped(RuntimeException exceeded, int splits) {
    return new RunOutcome.Stopped("a node failed: " + exceeded.getMessage(), splits);
  }

  /** Returns the columns of a request in a script. */
  static List<Value> columns(ScriptEvent.Ask ask) {
    return ask.columns().stream().map(column -> ((Term.Constant) column).value()).toList();
  }

  private void execute(List<ScriptPhase> phases) {
    for (int index = 0; index < phases.size(); index++) {
      ScriptPhase phase = phases.get(index);
      if (phase.afterQuiet()) {
        untilQuiet();
        splitIfDue(index, phase.events());
      }
      List<ScriptEvent> events = new ArrayList<>(phase.events());
      Collections.shuffle(events, random);
      for (ScriptEvent event : events) {
        pause();
        listener.happens(event, onlyShard(event));
        execute(event);
      }
    }
    untilQuiet();
    splitIfDue(phases.size(), List.of());
  }

  /**
   * A split loses the requests in flight, and a script does not retry them. A program may also need
   * every node and link to recover from a restart. A split that is due therefore waits for the next
   * quiet point without an unanswered request or a fault.
   */
  private void splitIfDue(int phase, List<ScriptEvent> next) {
    List<Integer> points = schedule.splitPoints();
    while (splits < points.size() && points.get(splits) <= phase && canSplit()) {
      int count = network.shards().size() * schedule.splitFactor();
      listener.splits(count, next);
      splits++;
      stepsLeft = STEPS_MAX * count;
      network.split(count);
      untilQuiet();
    }
  }

  private boolean canSplit() {
    return down.isEmpty()
        && network.networks().stream().allMatch(SimulatedNetwork::isHealthy)
        && asked.stream().allMatch(this::isAnswered);
  }

  private boolean isAnswered(Fact request) {
    boolean expectsReply =
        program.requests().stream()
            .anyMatch(one -> one.relation().equals(request.relation()) && !one.replies().isEmpty());
    return !expectsReply
        || network.replies().stream()
            .filter(reply -> reply.location().equals(request.row().get(0)))
            .anyMatch(reply ->
                id(reply.relation(), reply.row()).equals(id(request.relation(), request.row())));
  }

  private Value id(String relation, Row row) {
    return row.get(ShardedNetwork.idColumn(program.global(relation)).orElseThrow());
  }

  /** Runs no, some or many steps between two statements. */
  private void pause() {
    int longest = 1 << random.nextInt(LONGEST_PAUSE_BITS);
    var _ = network.run((long) random.nextInt(longest) * network.shards().size(), this::count);
  }

  /**
   * Runs until no message is in flight, and all timers can fire once more without changing any
   * retained row and without causing a reply. Shards are independent, so they take turns.
   */
  private void untilQuiet() {
    network.networks().forEach(this::untilQuiet);
  }

  private void untilQuiet(SimulatedNetwork shard) {
    drain(shard);
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<SortedMap<String, NavigableSet<Row>>> before = carried(shard);
      int replies = shard.replies().size();
      shard.armAll();
      drain(shard);
      if (replies == shard.replies().size() && before.equals(carried(shard))) {
        return;
      }
    }
  }

  private void drain(SimulatedNetwork shard) {
    var _ = shard.run(stepsLeft + 1, this::count);
  }

  private void count() {
    elapsedMillis++;
    if (--stepsLeft < 0) {
      throw new NeverQuietException();
    }
  }

  private List<SortedMap<String, NavigableSet<Row>>> carried(SimulatedNetwork shard) {
    return placement.nodes().stream().map(node -> shard.state(node).carried()).toList();
  }

  private Optional<Shard> onlyShard(ScriptEvent event) {
    Optional<Value> key =
        switch (event.action()) {
          case ScriptEvent.Ask ask -> ShardedNetwork.key(program, ask.request(), columns(ask));
          case ScriptEvent.Crash _, ScriptEvent.Start _ ->
              schedule.crashes() instanceof ShardSchedule.ShardOfKey(Value victim)
                  ? Optional.of(victim)
                  : Optional.empty();
          case ScriptEvent.Lose _, ScriptEvent.Heal _, ScriptEvent.Wait _, ScriptEvent.Clients _ ->
              Optional.empty();
        };
    int count = network.shards().size();
    return key.filter(any -> count > 1).map(value -> Shard.ofKey(value, count));
  }

  private void execute(ScriptEvent event) {
    switch (event.action()) {
      case ScriptEvent.Ask ask -> ask(ask);
      case ScriptEvent.Crash(ScriptEvent.Members members) ->
          program.nodes(members).forEach(this::crash);
      case ScriptEvent.Start(ScriptEvent.Members members) ->
          program.nodes(members).forEach(this::start);
      case ScriptEvent.Lose(ScriptEvent.Members from, ScriptEvent.Members to) ->
          network.networks().forEach(shard -> forEachLink(from, to, shard::lose));
      case ScriptEvent.Heal(ScriptEvent.Members from, ScriptEvent.Members to) ->
          network.networks().forEach(shard -> forEachLink(from, to, shard::heal));
      case ScriptEvent.Wait _ -> {}
      case ScriptEvent.Clients _ -> throw new IllegalArgumentException("generated clients");
    }
  }

  private void crash(NodeValue node) {
    if (down.add(node)) {
      crashed.add(node);
      network.shards().stream()
          .filter(schedule.crashes()::includes)
          .forEach(shard -> network.network(shard).crash(node));
    }
  }

  private void start(NodeValue node) {
    down.remove(node);
    network.networks().stream()
        .filter(shard -> shard.isDown(node))
        .forEach(shard -> shard.start(node));
  }

  private void forEachLink(
      ScriptEvent.Members from, ScriptEvent.Members to, BiConsumer<NodeValue, NodeValue> action) {
    for (NodeValue sender : program.nodes(from)) {
      program.nodes(to).forEach(receiver -> action.accept(sender, receiver));
    }
  }

  private void ask(ScriptEvent.Ask ask) {
    ClientValue client = clients.session(ask.client());
    List<Value> columns = columns(ask);
    List<Value> row = new ArrayList<>(List.of(client));
    row.addAll(columns);
    asked.add(new Fact(ask.request(), Row.of(row)));
    if (ask.to().isPresent()) {
      network.submit(client, ask.request(), columns, program.nodes(ask.to().get()).getFirst());
    } else {
      network.submit(client, ask.request(), columns);
    }
  }

  private static final class NeverQuietException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
