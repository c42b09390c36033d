package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.gate.MissingSteps;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A physical node of a simulated network, with its state, its waiting messages and its counts. */
final class SimulatedNode implements SimulatedKeyedGate.Host {
  private final PhysicalNode node;
  private final NetworkListener listener;
  private final @Nullable SimulatedGate gate;
  private final @Nullable SimulatedKeyedGate keyed;
  private final StepFunctionCache functions;
  private final StepSettings stepSettings;
  private final int timerFirings;
  private final List<String> unkeyed;
  private final Choices random;
  private final Supplier<ClockReading> clock;
  private final ArmedTimers timers;
  private final SortedMap<String, Long> sent = new TreeMap<>();
  private final SortedMap<String, Long> received = new TreeMap<>();
  private final SortedMap<String, Long> derived = new TreeMap<>();
  private final WaitingMessages waiting;
  private StepFunction function;
  private NodeState state;
  private Optional<RequestBudget> budget = Optional.empty();
  private Predicate<String> durable = _ -> true;
  private long starts = 1;
  private long steps;
  private long ticks;
  private boolean failed;
  private List<Message> initialSends = List.of();

  /** The rows to which a crash returns, if the first step of this incarnation never commits. */
  private Optional<List<Fact>> committed = Optional.empty();

  private Optional<String> awaited = Optional.empty();
  private Optional<OpenSimulatedStep> open = Optional.empty();

  /**
   * Creates a node that has not taken its first step.
   *
   * @param gate its ordered or acknowledged gate, if any
   * @param keyed its end of a keyed gate, if any
   */
  SimulatedNode(
      PhysicalNode node,
      StepFunctionCache functions,
      StepFunction function,
      SimulationSettings settings,
      Choices random,
      NetworkListener listener,
      @Nullable SimulatedGate gate,
      @Nullable SimulatedKeyedGate keyed) {
    this.keyed = keyed;
    this.functions = functions;
    this.stepSettings = settings.steps();
    this.node = node;
    this.gate = gate;
    this.function = function;
    this.random = random;
    this.waiting = new WaitingMessages(random);
    this.listener = listener;
    this.clock = () -> settings.clocks().read(settings.steps().shard(), node.logical());
    this.timerFirings = settings.timerFirings();
    this.timers = new ArmedTimers(settings);
    this.unkeyed = functions.placement().unkeyedTimers(functions.placement().part(node.part()));
    this.state = function.start();
    arm(timerFirings);
  }

  /** Gives each periodic timer this many further firings. */
  void arm(int firings) {
    unkeyed.forEach(timer -> timers.arm(new Fact(timer, Row.EMPTY), firings));
  }

  /** Lets one timer event arrive once. */
  void arm(Fact timer) {
    timers.arm(timer, 1);
  }

  /** Gives one further firing to each periodic timer and each row of a keyed timer. */
  void armAll() {
    arm(1);
    timers.armRows();
  }

  /** Loses the waiting messages, and all rows that are not durable. */
  void crash(Predicate<String> keeps) {
    if (gate != null) {
      gate.end().forEach(listener::lost);
    }
    if (keyed != null) {
      keyed.uncommitted().ifPresent(before -> committed = Optional.of(before.facts()));
      keyed.held().forEach(listener::lost);
    }
    for (Fact lost : keyed == null ? List.<Fact>of() : keyed.crash(keeps)) {
      if (!unkeyed.contains(lost.relation())
          && !functions.placement().part(node.part()).hasKeyedTimer(lost.relation())) {
        listener.lost(new Message(lost.relation(), logical(), lost.row()));
      }
    }
    waiting.all().forEach(listener::lost);
    timers.clear();
    open = Optional.empty();
    List<Fact> kept = new ArrayList<>();
    for (Fact fact : committed.orElseGet(state::facts)) {
      if (keeps.test(fact.relation())) {
        kept.add(fact);
      }
    }
    committed = Optional.empty();
    durable = keeps;
    state = function.start(kept, keeps);
  }

  /** See {@link ManualScheduling#blockFirstCommit}. Returns the messages to take back. */
  List<Message> blockFirstCommit() {
    committed = Optional.of((state.isStarted() ? function.start() : state).facts());
    return state.isStarted() ? initialSends : List.of();
  }

  /**
   * Loses the disk of a node that is down.
   *
   * @param ready the relation that ends the recovery, if this part derives one
   */
  void wipe(Optional<String> ready) {
    state = function.start();
    awaited = ready;
    if (keyed != null) {
      keyed.wipe();
    }
    failed = false;
  }

  /** Replaces the state of a node that is down. */
  void rollBack(List<Fact> copy) {
    state = function.start(copy, all -> true);
  }

  /** Undoes a step that has failed, by returning to the facts from before it. */
  void failStep(List<Fact> before) {
    rollBack(before);
    failed = true;
  }

  /** Whether the node is down because a step has failed. */
  boolean hasFailed() {
    return failed;
  }

  /** Whether the node has lost its disk, and its readiness relation has not held since. */
  boolean isRecovering() {
    return awaited.isPresent();
  }

  /** Loses some of the waiting messages from a node that has crashed. */
  void loseFrom(NodeValue sender) {
    waiting.someOf(sender).forEach(listener::lost);
  }

  /**
   * Restarts with the durable rows. The first step runs at once, unless it waits for the batch of a
   * gate.
   */
  List<Message> restart(StepFunction again) {
    List<Fact> kept = state.facts();
    starts++;
    failed = false;
    function = budget.map(again::withRequestBudget).orElse(again);
    state = function.start(kept, all -> true);
    arm(timerFirings);
    return start();
  }

  /** Sets the budget of requests, also for later incarnations. */
  void setBudget(RequestBudget other) {
    budget = Optional.of(other);
    function = function.withRequestBudget(other);
  }

  /** The number of its starts, including those of its ancestors. */
  long starts() {
    return starts;
  }

  /** Becomes a copy of a node that is down, with only the selected rows. */
  void inherit(SimulatedNode ancestor, Predicate<Fact> selected) {
    timers.clear();
    starts = ancestor.starts;
    awaited = ancestor.awaited;
    rollBack(ancestor.state.facts().stream().filter(selected).toList());
  }

  /** Returns the logical node to which it belongs. */
  NodeValue logical() {
    return node.logical();
  }

  /** Resets the counts. */
  void resetCounts() {
    steps = 0;
    ticks = 0;
    sent.clear();
    received.clear();
    derived.clear();
  }

  /** Adds a waiting message. A null sender is a client. */
  void send(Message message, @Nullable NodeValue sender) {
    waiting.add(message, sender);
  }

  /** Whether the node has a message, a timer or a gate event that it may take. */
  boolean isBusy() {
    return (gate != null && (gate.offers(node) || gate.hasSignal(node)))
        || (keyed != null && keyed.events() > 0)
        || (isOpen() && hasArrivals());
  }

  /**
   * Whether the node may take messages and timers, which a gate or a blocked commit can prevent.
   */
  boolean isOpen() {
    if (keyed != null) {
      return keyed.isOpen();
    }
    return gate == null ? committed.isEmpty() || !state.isStarted() : gate.isOpen(node);
  }

  private boolean hasArrivals() {
    return !waiting.isEmpty() || !timers.isEmpty();
  }

  NodeState state() {
    return state;
  }

  /** Runs the first step, unless that waits for the batch of a gate. */
  List<Message> start() {
    return keyed == null ? idle() : keyed.start(this);
  }

  @Override
  public void replay(MissingSteps steps) {
    List<StepBatch> batches = new ArrayList<>();
    steps.replay(batches::add);
    Placement placement = functions.placement();
    List<String> durable = KeptRelations.durable(placement, placement.part(node.part()));
    StepFunction cone = functions.forReplay(node, stepSettings);
    List<Fact> rows = new ArrayList<>(state.facts());
    NodeState replayed =
        cone.start(
            rows.stream().filter(row -> durable.contains(row.relation())).toList(), _ -> true);
    for (StepBatch batch : batches) {
      replayed = cone.step(replayed, List.of(), batch, _ -> false).state();
    }
    rows.removeIf(
        row -> durable.contains(row.relation()) || !GeneratedNames.isWritten(row.relation()));
    replayed.facts().stream().filter(row -> durable.contains(row.relation())).forEach(rows::add);
    state = function.start(rows, _ -> true);
  }

  @Override
  public void recover(List<Fact> rows) {
    state = function.start(rows, durable);
  }

  @Override
  public ClockReading readClock() {
    return clock.get();
  }

  @Override
  public List<Message> release(List<Message> held) {
    if (!held.isEmpty()) {
      listener.released(node, held);
    }
    return held;
  }

  /**
   * Runs a random event: a step with one, about half or all waiting messages and sometimes a timer,
   * a step with the next batch of a gate, or a release at a gate.
   */
  List<Message> deliver() {
    return deliver(this::some);
  }

  /** Like {@link #deliver()}, but a step takes all messages from the sender of the oldest one. */
  List<Message> deliverBatch() {
    return deliver(() -> waiting.isEmpty() ? some() : facts(waiting.ofFirstSender()));
  }

  private List<Message> deliver(Supplier<List<Fact>> taken) {
    boolean arrivals = isOpen() && hasArrivals();
    if (gate != null) {
      boolean batch = gate.offers(node);
      if (gate.hasSignal(node) && (!(arrivals || batch) || random.nextBoolean())) {
        return signal(gate);
      }
      if (batch && (!arrivals || random.nextBoolean())) {
        return step(List.of(), gate.take(node, random, listener));
      }
    }
    int events = keyed == null ? 0 : keyed.events();
    if (keyed != null && events > 0 && (!arrivals || random.nextBoolean())) {
      return keyed.take(random.nextInt(events), this);
    }
    return arrivals ? receive(taken.get()) : List.of();
  }

  private List<Message> receive(List<Fact> arrivals) {
    return keyed == null ? step(arrivals, StepBatch.EMPTY) : keyed.deliver(arrivals, this);
  }

  /** Takes a step with exactly these messages, which must be waiting, and these timers. */
  List<Message> deliver(List<InFlight> taken, List<Fact> firing) {
    List<Fact> arrivals = new ArrayList<>(firing);
    waiting.removeAll(taken);
    for (InFlight each : taken) {
      arrivals.add(new Fact(each.message().relation(), each.message().row()));
    }
    return receive(arrivals);
  }

  /** Loses a waiting message. */
  void drop(InFlight message) {
    waiting.remove(message);
    listener.lost(message.message());
  }

  List<InFlight> waiting() {
    return waiting.view();
  }

  /** Returns the number of batches, acknowledgements and releases that the node can take next. */
  int gateEvents() {
    if (keyed != null) {
      return keyed.events();
    }
    return gate == null ? 0 : gate.offered(node) + gate.signals(node);
  }

  /** Takes one of the {@link #gateEvents}. */
  List<Message> takeGateEvent(int index) {
    if (keyed != null) {
      return keyed.take(index, this);
    }
    SimulatedGate own = Objects.requireNonNull(gate);
    int offered = own.offered(node);
    random.fix(index < offered ? index : index - offered, ManualScheduling.FORGET_ALL);
    return index < offered ? step(List.of(), own.take(node, random, listener)) : signal(own);
  }

  private List<Message> signal(SimulatedGate own) {
    return release(own.signal(node, random));
  }

  /** Describes what is in transit at the node's gate; equal texts mean equal contents. */
  String gateState() {
    return gate == null ? Objects.toString(keyed, "") : gate.state(node);
  }

  private static List<Fact> facts(List<Message> messages) {
    return messages.stream().map(each -> new Fact(each.relation(), each.row())).toList();
  }

  private List<Fact> some() {
    List<Fact> arrivals = new ArrayList<>(facts(waiting.some()));
    if (!timers.isEmpty() && (waiting.isEmpty() || random.nextInt(8) == 0)) {
      arrivals.add(timers.fire(random));
    }
    return arrivals;
  }

  /** Runs a step without arrivals, if the node is {@linkplain #isOpen open}. */
  List<Message> idle() {
    return isOpen() ? receive(List.of()) : List.of();
  }

  @Override
  public PausedStep begin(List<Fact> arrivals) {
    open = Optional.of(new OpenSimulatedStep(function, state, arrivals, input(arrivals)));
    state = open.get().current();
    return open.get();
  }

  private void count(List<StepBatch.Entry> entries) {
    entries.forEach(entry -> received.merge(entry.relation(), 1L, Long::sum));
  }

  @Override
  public List<Message> step(List<Fact> arrivals, StepBatch batch) {
    if (open.isPresent()) {
      OpenSimulatedStep paused = open.get();
      open = Optional.empty();
      count(paused.received.stream().filter(change -> change.sign() > 0).toList());
      return stepped(
          !paused.before.isStarted(),
          paused.arrivals,
          paused.complete(node, listener, _ -> random.forgets()));
    }
    count(batch.entries());
    boolean first = !state.isStarted();
    List<Fact> input = input(arrivals);
    TickListener rows = listener.stepping(node, state, input, batch);
    return stepped(
        first, arrivals, function.step(state, input, batch, _ -> random.forgets(), rows));
  }

  private List<Message> stepped(boolean first, List<Fact> arrivals, StepResult result) {
    listener.evaluated(node, first, arrivals, result);
    state = result.state();
    awaited = awaited.filter(ready -> state.rows(ready).isEmpty());
    for (StepBatch handed : result.batches()) {
      handed.entries().forEach(entry -> sent.merge(entry.relation(), readers(entry), Long::sum));
    }
    List<Message> sends = gate == null ? result.sends() : gate.stepped(node, result, listener);
    if (keyed != null) {
      sends = keyed.stepped(result);
      if (keyed.coordinates()) {
        derived.merge(Cardinalities.JOINT_STEP, 1L, Long::sum);
      }
    }
    if (committed.isPresent()) {
      sends = List.of();
    } else if (first && starts == 1) {
      initialSends = sends;
    }
    result.standing().forEach(timers::apply);
    steps++;
    ticks += result.counts().ticks();
    result.sends().forEach(message -> sent.merge(message.relation(), 1L, Long::sum));
    result.counts().derived().forEach((rule, facts) -> derived.merge(rule, facts, Long::sum));
    listener.stepped(node, arrivals, sends);
    return sends;
  }

  /** Counts the arrivals of a step, and adds the clock. */
  private List<Fact> input(List<Fact> arrivals) {
    arrivals.forEach(fact -> received.merge(fact.relation(), 1L, Long::sum));
    if (keyed != null) {
      return keyed
          .stepping(this, state, arrivals, function.readsClock())
          .map(reading -> reading.addedTo(arrivals))
          .orElse(arrivals);
    }
    return function.readsClock() && !arrivals.isEmpty() ? clock.get().addedTo(arrivals) : arrivals;
  }

  private long readers(StepBatch.Entry entry) {
    return keyed == null
        ? Objects.requireNonNull(gate).readers(node)
        : keyed.readers(entry.relation());
  }

  Cardinalities.NodeCounts counts() {
    return new Cardinalities.NodeCounts(steps, ticks, sent, received, derived);
  }
}
