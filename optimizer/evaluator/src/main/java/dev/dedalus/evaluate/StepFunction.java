package dev.dedalus.evaluate;

import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A physical node as a deterministic state machine: state and arrivals to the next state and what
 * is sent. No clock, no thread, no randomness, no input or output. One function may serve many
 * states, in one thread.
 */
public final class StepFunction {
  private final CompiledRules rules;
  private final CompiledRules constantRules;
  private final StepLimits limits;
  private final InitialRows init;
  private final GateChannels gates;
  private final boolean readsClock;
  private final Containment containment;
  private final SendGuard sendGuard;

  private StepFunction(
      CompiledRules rules,
      CompiledRules constantRules,
      StepLimits limits,
      InitialRows init,
      GateChannels gates,
      boolean readsClock,
      Containment containment,
      SendGuard sendGuard) {
    this.containment = containment;
    this.sendGuard = sendGuard;
    this.rules = rules;
    this.constantRules = constantRules;
    this.gates = gates;
    this.limits = limits;
    this.init = init;
    this.readsClock = readsClock;
  }

  /**
   * The step function of a part that has one partition; of several, use {@link #of(Placement,
   * PhysicalNode, StepSettings)}.
   *
   * @param self the logical node
   * @throws StepException if the relations that never change have too many rows
   */
  public static StepFunction of(Placement placement, Part part, NodeValue self) {
    return of(
        placement,
        new PhysicalNode(part.name(), part.component(), self.ordinal(), 0),
        StepSettings.STANDARD);
  }

  /**
   * The step function of a physical node. Rows of {@code init} stand on the partition that their
   * key belongs to.
   *
   * @throws StepException if the relations that never change have too many rows
   */
  public static StepFunction of(Placement placement, PhysicalNode node, StepSettings settings) {
    Part part = placement.part(node.part());
    ChangingRules changing = ChangingRules.of(placement, node, settings);
    GateChannels gates = GateChannels.of(placement, part.name());
    CompiledRules compiled =
        RuleCompiler.compile(changing.empty(), changing.rules(), changing.constants(), gates);
    return new StepFunction(
        compiled,
        changing.once(),
        settings.limits(),
        InitialRows.of(placement, node),
        gates,
        placement.readsClock(part),
        Containment.of(placement, part),
        SendGuard.NONE);
  }

  /**
   * Returns the function of another node or incarnation of the same part, without compiling its
   * rules again. The placement and the registry of functions must be the same.
   *
   * @throws StepException if the relations that never change have too many rows
   */
  public StepFunction forNode(Placement placement, PhysicalNode node, StepSettings settings) {
    ConstantRelations constants =
        new ConstantRelations(placement, placement.part(node.part()), node.logical(), settings);
    return new StepFunction(
        rules.withConstants(
            constants.rows(rules.constants().keySet(), constantRules, settings.limits())),
        constantRules,
        settings.limits(),
        InitialRows.of(placement, node),
        gates,
        readsClock,
        containment,
        sendGuard);
  }

  /**
   * Returns this function with another budget for requests. It can continue from the same states.
   */
  public StepFunction withRequestBudget(RequestBudget budget) {
    return new StepFunction(
        rules,
        constantRules,
        limits.withRequestBudget(budget),
        init,
        gates,
        readsClock,
        containment,
        sendGuard);
  }

  /** Returns this function with a guard for the messages of deliveries and firings. */
  public StepFunction withSendGuard(SendGuard guard) {
    return new StepFunction(
        rules, constantRules, limits, init, gates, readsClock, containment, guard);
  }

  /** Returns the ids of the rules that steps evaluate. The others derive only constant rows. */
  public static List<String> changingRules(Placement placement, PhysicalNode node) {
    return ChangingRules.of(placement, node, StepSettings.STANDARD).rules().stream()
        .map(CheckedRule::id)
        .toList();
  }

  /** Whether the node reads rows from a gate. */
  public boolean isBehindGate() {
    return !gates.taken().isEmpty();
  }

  /** Whether the caller must add a {@link ClockReading} to the arrivals of a step that has any. */
  public boolean readsClock() {
    return readsClock;
  }

  /** The state of a node that starts with nothing kept: the rows of {@code init} stand. */
  public NodeState start() {
    return NodeState.unstarted(init.all(), 0);
  }

  /**
   * The state of a node that starts again. Relations that are kept have the rows that stood, and no
   * others, even if that is none; tables that are not begin with those of {@code init}. What stood
   * at a gate is not kept: the first batch brings it again.
   *
   * @param kept all rows that stood of relations that are kept
   * @param keeps which relations are
   */
  public NodeState start(Collection<Fact> kept, Predicate<String> keeps) {
    List<Fact> facts = new ArrayList<>(kept);
    facts.removeIf(fact -> gates.taken().contains(fact.relation()));
    int recovered = facts.size();
    init.facts().stream().filter(fact -> !keeps.test(fact.relation())).forEach(facts::add);
    return NodeState.unstarted(init.with(facts), recovered);
  }

  /**
   * One step, after which every row vanishes that may. The first one of a node is without arrivals.
   *
   * @param arrivals requests (client first), messages, timers; those that no rule reads do nothing
   * @throws StepException if a limit is met; the state may be used again
   * @throws IllegalArgumentException if there are arrivals before the first step
   */
  public StepResult step(NodeState state, Collection<Fact> arrivals) {
    return step(state, arrivals, fact -> true);
  }

  /**
   * One step.
   *
   * @param forgets which of the rows that may vanish do so after the step; the others may later, as
   *     long as the state is gone on from
   */
  public StepResult step(NodeState state, Collection<Fact> arrivals, Predicate<Fact> forgets) {
    return step(state, arrivals, StepBatch.EMPTY, forgets);
  }

  /**
   * One step.
   *
   * @param batch what comes through a gate; the first one comes to the first step
   * @param forgets which of the rows that may vanish do so after the step; the others may later, as
   *     long as the state is gone on from
   */
  public StepResult step(
      NodeState state, Collection<Fact> arrivals, StepBatch batch, Predicate<Fact> forgets) {
    return step(state, arrivals, batch, forgets, TickListener.NONE);
  }

  /** Runs one step, and reports the row changes of each tick to a listener. */
  public StepResult step(
      NodeState state,
      Collection<Fact> arrivals,
      StepBatch batch,
      Predicate<Fact> forgets,
      TickListener listener) {
    announce(state, arrivals, listener);
    // A cost estimate must not count a request that was abandoned.
    StepSignals signals =
        new StepSignals(limits.fixed() ? Containment.NONE : containment, sendGuard);
    BufferedTicks buffer = new BufferedTicks();
    boolean isDirect =
        listener.equals(TickListener.NONE) || signals.containment().relations().isEmpty();
    try {
      Optional<StepResult> result = Optional.empty();
      while (result.isEmpty()) {
        buffer.clear();
        result = attempt(state, arrivals, batch, signals, forgets, isDirect ? listener : buffer);
      }
      return result.get();
    } finally {
      buffer.replay(listener);
    }
  }

  private void announce(NodeState state, Collection<Fact> arrivals, TickListener listener) {
    if (!state.isStarted()) {
      if (!arrivals.isEmpty()) {
        throw new IllegalArgumentException("a node's first step takes no arrivals");
      }
      listener.constants(rules.constants());
    }
  }

  /** Returns empty if a request was abandoned, so that the step must be repeated. */
  private Optional<StepResult> attempt(
      NodeState state,
      Collection<Fact> arrivals,
      StepBatch batch,
      StepSignals signals,
      Predicate<Fact> forgets,
      TickListener listener) {
    Attempt attempt = new Attempt(state, arrivals);
    try {
      StepAllowance allowance = attempt.allowance(batch.entries().size());
      return Optional.of(
          attempt.result(
              attempt.engine.step(attempt.input, batch, allowance, signals, forgets, listener)));
    } catch (StepException | FunctionException exceeded) {
      attempt.undo();
      if (!signals.hasRequest()) {
        throw exceeded;
      }
      signals.abandon(exceeded, attempt.engine);
      return Optional.empty();
    }
  }

  /** A step from a state, with the evaluator of that state if it still has one. */
  private final class Attempt {
    private final NodeState state;
    private final ReferenceEvaluator engine;
    private final boolean isMoved;
    private final Collection<Fact> input;
    private final long storedRows;

    Attempt(NodeState state, Collection<Fact> arrivals) {
      ReferenceEvaluator held = state.take(rules);
      this.state = state;
      this.isMoved = held != null;
      this.engine = held != null ? held : new ReferenceEvaluator(rules, gates);
      if (!isMoved && state.isStarted()) {
        engine.restore(state.facts());
      }
      this.input = state.isStarted() ? arrivals : state.facts();
      this.storedRows = engine.storedRows();
    }

    StepAllowance allowance(long gateRows) {
      long count = readsClock ? ClockReading.countOthers(input) : input.size();
      StepAllowance allowance =
          state.recoveredRows() > 0
              ? limits.forRecovery(state.recoveredRows())
              : limits.forStep(count + gateRows, storedRows);
      return state.isStarted() && limits.fixed()
          ? allowance.withinHeap(limits.heapBytes())
          : allowance;
    }

    /** Returns the evaluator's state, from which the earlier one then follows. */
    NodeState next() {
      NodeState next = NodeState.of(engine);
      if (isMoved) {
        state.supersede(next, engine.changes());
      }
      return next;
    }

    StepResult result(StepCounts counts) {
      return new StepResult(
          next(),
          engine.messages(),
          engine.batches(!state.isStarted()),
          engine.standing(),
          engine.changes(),
          counts);
    }

    void undo() {
      if (isMoved) {
        var _ = next();
        state.supersede(NodeState.carrying(state.facts()), List.of());
      }
    }
  }

  /** Begins a step at a gate with links up. The earlier state keeps its facts meanwhile. */
  public OpenStep begin(NodeState state, Collection<Fact> arrivals, TickListener listener) {
    announce(state, arrivals, listener);
    return new OpenStep(new Attempt(state, arrivals), listener);
  }

  /** A step of the reference evaluator that pauses between levels. */
  public static final class OpenStep implements PausedStep {
    private final Attempt attempt;
    private final ReferenceEvaluator.Paused paused;
    private final NodeState current;

    private OpenStep(Attempt attempt, TickListener listener) {
      this.attempt = attempt;
      this.paused = attempt.engine.new Paused(attempt.input, attempt::allowance, listener);
      this.current = attempt.next();
    }

    /** The state with the changes so far, which is only for inspection. */
    public NodeState current() {
      return current;
    }

    @Override
    public Output advance(List<StepBatch.Entry> changes) {
      return paused.advance(changes);
    }

    /** Ends the step, once all processes are quiet in the same tick. */
    public StepResult complete(Predicate<Fact> forgets) {
      return attempt.result(paused.complete(forgets));
    }
  }

  /**
   * Runs a single tick in which these facts hold, and reports all of its rows to a listener.
   *
   * @throws StepException if the tick exceeds the limits of a step with one arrival
   */
  public StepCounts tick(Collection<Fact> facts, TickListener listener) {
    listener.constants(rules.constants());
    return new ReferenceEvaluator(rules, gates).evaluate(facts, limits, listener);
  }
}
