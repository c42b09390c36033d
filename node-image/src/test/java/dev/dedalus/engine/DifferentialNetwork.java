package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs every node of a placement on both the compiled engine and the reference evaluator. In each
 * step both get the same random subset of the waiting messages, and must then agree on messages and
 * state.
 */
final class DifferentialNetwork {
  private static final int FIRINGS_MAX = 3;
  private static final int REQUESTS = 60;
  private static final int STEPS_MAX = 400;

  /** One step in so many is a restart. */
  private static final int RESTARTS = 500;

  /** Programs that are never quiet end soon. */
  private static final StepLimits LIMITS = new StepLimits(100, 10_000);

  private final CheckedProgram program;
  private final Routing routing;
  private final PartCompiler compiler;
  private final StepSettings firstSettings;
  private final SplittableRandom random;
  private final List<Twin> nodes = new ArrayList<>();
  private final TreeMap<PhysicalNode, Twin> byNode = new TreeMap<>(PhysicalNode.ORDER);
  private final boolean sharesCode;
  private boolean scrambles;
  private long steps;
  private long messages;

  /**
   * Nodes that have run their first step.
   *
   * @param cogroupRowsMax as many rows as a {@link CogroupOperator} may have in one
   */
  DifferentialNetwork(Placement placement, long seed, int cogroupRowsMax) {
    this(placement, seed, cogroupRowsMax, LIMITS);
  }

  /** The same with other limits. A step that only the compiled engine fails is an error. */
  DifferentialNetwork(Placement placement, long seed, int cogroupRowsMax, StepLimits limits) {
    this.firstSettings = StepSettings.STANDARD.withLimits(limits);
    this.program = placement.program();
    this.compiler = new PartCompiler(placement, cogroupRowsMax);
    // Every other run uses the generated code of a process with several shards.
    this.sharesCode = seed % 2 != 0;
    this.routing = new Routing(placement);
    this.random = new SplittableRandom(seed);
    for (PhysicalNode node : placement.nodes()) {
      Twin twin = new Twin(placement, node);
      nodes.add(twin);
      byNode.put(node, twin);
    }
    nodes.stream().filter(twin -> !twin.isBehindGate).forEach(twin -> twin.step(List.of()));
  }

  /** Restarts every node that is not at a gate, often from rows that it never had together. */
  void restartFromRandomRows() {
    scrambles = true;
    nodes.stream().filter(twin -> twin.across.isEmpty()).forEach(Twin::restart);
  }

  /** Clients send requests, some at a time; in the end all have arrived. */
  void runRequests() {
    runRequests(REQUESTS);
    run(STEPS_MAX);
  }

  /** Sends some bursts of requests, and leaves messages in flight. */
  void runRequests(int bursts) {
    for (int i = 0; i < bursts && !program.requests().isEmpty(); i++) {
      for (int burst = random.nextInt(4); burst >= 0; burst--) {
        Request request = program.requests().get(random.nextInt(program.requests().size()));
        int instance = random.nextInt(program.component(request.component()).instances());
        Relation relation = Objects.requireNonNull(program.globals().get(request.relation()));
        List<Value> columns =
            relation.columns().stream().map(column -> value(column.type(), random)).toList();
        request(request.relation(), new NodeValue(request.component(), instance), Row.of(columns));
      }
      run(random.nextInt(STEPS_MAX / 10));
    }
  }

  /** A client sends a request to a logical node. */
  private void request(String relation, NodeValue to, Row row) {
    send(new Message(relation, to, row));
  }

  private void send(Message message) {
    if (message.location() instanceof NodeValue node) {
      for (PhysicalNode target : routing.route(message.relation(), node, message.row())) {
        Objects.requireNonNull(byNode.get(target))
            .waiting
            .add(new Fact(message.relation(), message.row()));
      }
    } else if (!(message.location() instanceof ClientValue)) {
      throw new IllegalStateException("a location: " + message.location());
    }
  }

  /** Runs steps until nothing waits, or so many. */
  private void run(int stepsMax) {
    for (int i = 0; i < stepsMax; i++) {
      List<Twin> busy = nodes.stream().filter(Twin::isBusy).toList();
      if (busy.isEmpty()) {
        return;
      }
      Twin next = busy.get(random.nextInt(busy.size()));
      if (next.across.isEmpty() && random.nextInt(RESTARTS) == 0) {
        next.restart();
      } else {
        next.go();
      }
    }
  }

  /** The cogroups of all nodes. */
  List<CogroupOperator> cogroups() {
    return nodes.stream().flatMap(twin -> twin.compiled.cogroups().stream()).toList();
  }

  long messages() {
    return messages;
  }

  /** A node, twice. */
  private final class Twin {
    private final PhysicalNode node;
    private final Placement placement;
    private final DurableStateReplay kept;
    private StepFunction function;
    private CompiledNode compiled;
    private int starts = 1;
    private final List<Fact> waiting = new ArrayList<>();
    private final List<Fact> timers = new ArrayList<>();
    private final List<String> relations = new ArrayList<>();
    private final List<PhysicalNode> across;
    private final SortedMap<PhysicalNode, Deque<StepBatch>> handedOver =
        new TreeMap<>(PhysicalNode.ORDER);
    private final boolean isBehindGate;
    private NodeState state;
    private boolean started;

    Twin(Placement placement, PhysicalNode node) {
      this.node = node;
      this.placement = placement;
      this.kept = new DurableStateReplay(placement, node);
      this.function = StepFunction.of(placement, node, firstSettings);
      this.compiled = compiler.compile(node, firstSettings, sharesCode);
      kept.start(compiled);
      this.state = function.start();
      this.isBehindGate = function.isBehindGate();
      this.across =
          placement.gateAt(node.part()).map(gate -> placement.across(gate, node)).orElse(List.of());
      if (isBehindGate) {
        across.forEach(before -> handedOver.put(before, new ArrayDeque<>()));
      }
      for (Relation relation :
          placement.program().component(node.component()).relations().values()) {
        if (relation.table().flatMap(Relation.Table::register).isPresent()) {
          relations.add(GeneratedNames.top(relation.name()));
        } else if (GeneratedNames.isWritten(relation.name())) {
          relations.add(relation.name());
        }
      }
      for (String timer : placement.unkeyedTimers(placement.part(node.part()))) {
        for (int i = 0; i < FIRINGS_MAX; i++) {
          timers.add(new Fact(timer, Row.EMPTY));
        }
      }
    }

    boolean isBusy() {
      if (isBehindGate && !started) {
        return handedOver.values().stream().noneMatch(Deque::isEmpty);
      }
      return handedOver.values().stream().anyMatch(batches -> !batches.isEmpty())
          || !waiting.isEmpty()
          || !timers.isEmpty();
    }

    /** A step; behind a gate the first one takes what all before it begin with. */
    void go() {
      List<Deque<StepBatch>> ready =
          handedOver.values().stream().filter(batches -> !batches.isEmpty()).toList();
      if (isBehindGate && !started) {
        List<StepBatch.Entry> all = new ArrayList<>();
        ready.forEach(batches -> all.addAll(batches.remove().entries()));
        all.sort(Comparator.comparingInt(StepBatch.Entry::tick));
        step(List.of(), new StepBatch(all));
      } else if (!ready.isEmpty() && random.nextBoolean()) {
        step(List.of(), ready.getFirst().remove());
      } else {
        step(some());
      }
    }

    /** It crashes, and starts again with what it keeps. */
    void restart() {
      StepSettings settings = firstSettings.withIncarnation(++starts);
      if (random.nextBoolean()) {
        kept.moveOn(compiled);
      }
      if (scrambles && random.nextBoolean()) {
        kept.scramble(random);
      }
      Set<Fact> facts = kept.facts();
      function = StepFunction.of(placement, node, settings);
      begin(settings);
      if (random.nextBoolean()) {
        // That life ends before its first step.
        kept.moveOn(compiled);
        begin(settings);
      }
      state = function.start(facts, kept::has);
      waiting.clear();
      step(List.of());
    }

    private void begin(StepSettings settings) {
      compiled = compiler.compile(node, settings, sharesCode);
      kept.startWithHistory(compiled, random);
    }

    List<Fact> some() {
      List<Fact> arrivals = new ArrayList<>();
      int share = 1 + random.nextInt(4);
      waiting.removeIf(fact -> random.nextInt(share) == 0 && arrivals.add(fact));
      if (!timers.isEmpty() && random.nextInt(4) == 0) {
        arrivals.add(timers.remove(random.nextInt(timers.size())));
      }
      return arrivals;
    }

    void step(List<Fact> arrivals) {
      step(arrivals, StepBatch.EMPTY);
    }

    private void step(List<Fact> given, StepBatch batch) {
      started = true;
      ClockReading clock = new ClockReading(SimulatedClocks.START_MILLIS + steps, steps);
      List<Fact> arrivals =
          function.readsClock() && !given.isEmpty() ? clock.addedTo(given) : given;
      StepResult expected = function.step(state, arrivals, batch, fact -> true);
      state = expected.state();
      Supplier<String> at = () -> node + " step " + steps + " of " + arrivals;
      CompiledNode.Result found;
      try {
        if (arrivals.size() % 2 == 1) {
          compiled.reclaim();
        }
        found = compiled.step(arrivals, batch);
      } catch (StepException stricter) {
        throw new AssertionError(
            "only the compiled engine exceeds a limit at " + at.get(), stricter);
      }
      if (found.ticks() > expected.counts().ticks() + TickLoop.BOOKKEEPING_TICKS) {
        throw new AssertionError("the compiled engine takes too many ticks at " + at.get());
      }
      assertSameElements("messages", at, expected.sends(), found.sends());
      assertSameElements("timers", at, expected.standing(), found.standing());
      assertEquals(entries(expected.batches()), entries(found.batches()), at);
      for (String relation : relations) {
        assertSameElements(relation, at, state.rows(relation), compiled.rows(relation));
      }
      Set<Fact> logged = kept.facts();
      assertSameElements("durable rows", at, kept.expected(state, logged), logged);
      steps++;
      messages += expected.sends().size();
      expected.sends().forEach(DifferentialNetwork.this::send);
      for (PhysicalNode other : expected.batches().isEmpty() ? List.<PhysicalNode>of() : across) {
        Twin behind = Objects.requireNonNull(byNode.get(other));
        Objects.requireNonNull(behind.handedOver.get(node)).addAll(expected.batches());
      }
      for (TimerRowChange change : expected.standing()) {
        if (change.stands()) {
          timers.add(new Fact(change.timer(), change.key()));
        }
      }
    }

    private static List<List<String>> entries(List<StepBatch> batches) {
      return batches.stream().map(batch -> sorted(batch.entries())).toList();
    }

    /** Ignores the order, but not duplicates. */
    private static <T> void assertSameElements(
        String what, Supplier<String> at, Collection<T> expected, Collection<T> found) {
      if (!counts(expected).equals(counts(found))) {
        throw new AssertionError(
            "%s at %s\nreference: %s\ncompiled:  %s"
                .formatted(what, at.get(), sorted(expected), sorted(found)));
      }
    }

    private static <T> Map<T, Integer> counts(Collection<T> elements) {
      Map<T, Integer> counts = HashMap.newHashMap(elements.size());
      elements.forEach(element -> counts.merge(element, 1, Integer::sum));
      return counts;
    }

    private static List<String> sorted(Collection<?> elements) {
      return elements.stream().map(Object::toString).sorted().toList();
    }
  }

  /** A value of a request's column; few different ones, so that rows meet. */
  private static Value value(dev.dedalus.value.Type type, SplittableRandom random) {
    return switch (type) {
      case dev.dedalus.value.Type.Basic.INT -> Value.of(random.nextInt(5));
      case dev.dedalus.value.Type.Basic.BOOL -> Value.of(random.nextBoolean());
      case dev.dedalus.value.Type.Basic.STRING -> Value.of("" + (char) ('a' + random.nextInt(3)));
      case dev.dedalus.value.Type.Basic.BYTES -> Value.bytes("x" + random.nextInt(3));
      case dev.dedalus.value.Type.Basic.CLIENT -> new ClientValue(7, 1 + random.nextInt(3));
      case dev.dedalus.value.Type.Basic.NODE -> NodeValue.NOBODY;
      case dev.dedalus.value.Type.Tuple(var elements) ->
          new Value.TupleValue(elements.stream().map(each -> value(each, random)).toList());
      case dev.dedalus.value.Type.SetOf(var element) ->
          new Value.SetValue(List.of(value(element, random)));
    };
  }
}
