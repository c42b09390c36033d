package dev.dedalus.evaluate;

import dev.dedalus.evaluate.CompiledRules.Stage;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.RuleSet;
import dev.dedalus.evaluate.ir.TickOrder;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the rules of a node incrementally and holds all their rows from the last tick. A tick
 * propagates the changes since the previous tick (arrivals and retained facts) through the rules,
 * stratum by stratum. Its cost therefore depends on the size of the changes.
 */
final class ReferenceEvaluator {
  /** This evaluator takes about four times as long as compiled rules. */
  private static final int WORK_PER_VISIT = 4;

  /** It also interleaves the rules of a request, so they share the passes of this many rules. */
  private static final int RULES_PER_REQUEST = 8;

  private final CompiledRules rules;
  private final RowStore[] stores;
  private final Frame frame;
  private final Derivations derivations;
  private final LimitMeter meter;
  private final WorkMeter work;

  /** The stage that settles {@code self::budget}, or -1. */
  private final int budgetStage;

  private final @Nullable Recursion[] recursions;
  private final GateChannels gates;
  private final StepBatchBuilder batchBuilder;
  private final PendingStages pendingStages = new PendingStages();
  private final Folds folds;
  private final Outbox outbox = new Outbox();
  private final List<Message> messages = new ArrayList<>();
  private final List<TimerRowChange> standing = new ArrayList<>();
  private final ForgettableRows forgettable = new ForgettableRows();
  private List<RowChange> carried = new ArrayList<>();
  private List<RowChange> changes = new ArrayList<>();
  private TickListener listener = TickListener.NONE;
  private StepSignals signals = new StepSignals(Containment.NONE, SendGuard.NONE);
  private long step;
  private boolean hasTicked;

  /** Creates an evaluator that has not run a tick yet. */
  ReferenceEvaluator(CompiledRules rules, GateChannels gates) {
    this.rules = rules;
    this.gates = gates;
    this.batchBuilder = new StepBatchBuilder(gates.handedOver());
    this.meter = new LimitMeter(rules.catalog(), rules.errors());
    this.stores = new RowStore[rules.catalog().size()];
    for (int i = 0; i < stores.length; i++) {
      stores[i] = new RowStore(rules.catalog(), i, pendingStages, meter);
    }
    this.recursions = Recursion.all(rules, pendingStages);
    this.folds = new Folds(rules.stages(), stores, pendingStages);
    this.derivations = new Derivations(rules.catalog(), recursions, rules.ruleIds().size(), meter);
    this.work = new WorkMeter(rules.errors(), this::dataSize, WORK_PER_VISIT);
    this.frame = new Frame(stores, rules.slots(), derivations, work);
    Integer budget = rules.catalog().known(Relation.BUDGET);
    this.budgetStage = budget == null ? -1 : rules.stages().indexOf(new Stage.Settle(budget));
    PendingStages.settle(rules.stages(), stores);
    fillConstants();
  }

  private long dataSize() {
    return (signals.hasRequest() ? RULES_PER_REQUEST : 1)
        * Arrays.stream(stores).mapToLong(RowStore::size).sum();
  }

  /** Returns the number of the rule that ran last. */
  int rule() {
    return work.rule();
  }

  private void fillConstants() {
    for (RowStore store : stores) {
      if (store.shape.constant()) {
        for (Row row : rules.constants(store.shape.relation())) {
          store.insert(store.cell(row));
        }
      }
    }
  }

  /** Derives, once, what follows from these facts. */
  void evaluate(Collection<Fact> facts, StepLimits limits) {
    StepAllowance allowance = limits.forStep(1, facts.size());
    meter.startStep(allowance);
    work.startStep(allowance);
    add(facts, 1);
    tick();
  }

  /** The same, with a listener for the rows. */
  StepCounts evaluate(Collection<Fact> facts, StepLimits limits, TickListener ticksListener) {
    listener = ticksListener;
    evaluate(facts, limits);
    return new StepCounts(
        1,
        derivations.rows(),
        derivations.perRule(rules.ruleIds()),
        derivations.fired(rules.ruleIds()),
        List.of());
  }

  /** The rules that this evaluator runs. */
  CompiledRules rules() {
    return rules;
  }

  /** Initializes a new evaluator to the state of an idle node that retains these facts. */
  void restore(Collection<Fact> facts) {
    add(facts, 1);
    tick();
    carried.clear();
  }

  /**
   * Runs a step. If rows are forgotten afterwards, also runs a step without arrivals that removes
   * them.
   *
   * @param batch the changes that arrive through a gate
   * @param forgets selects which of the forgettable rows to drop
   */
  StepCounts step(
      Collection<Fact> arrivals,
      StepBatch batch,
      StepAllowance allowance,
      StepSignals ofStep,
      Predicate<Fact> forgets,
      TickListener ticksListener) {
    begin(arrivals, allowance, ofStep, ticksListener);
    SortedMap<Integer, Collection<RowChange>> gated = batch.changes();
    take(gated, 0);
    tick();
    add(arrivals, -1);
    return finish(untilQuiet(1, gated), forgets);
  }

  private void begin(
      Collection<Fact> arrivals,
      StepAllowance allowance,
      StepSignals ofStep,
      TickListener ticksListener) {
    listener = ticksListener;
    changes = new ArrayList<>();
    messages.clear();
    standing.clear();
    batchBuilder.clear();
    derivations.startStep();
    meter.startStep(allowance);
    work.startStep(allowance);
    signals = ofStep;
    start();
    add(arrivals, 1);
  }

  /** A step without signals that runs level by level. */
  final class Paused implements PausedStep {
    private final Collection<Fact> arrivals;
    private final LongFunction<StepAllowance> allowance;
    private long linkRows;
    private long ticks;
    private int level;

    /**
     * Begins the step.
     *
     * @param allowance the limits after a number of changes on incoming links
     */
    Paused(
        Collection<Fact> arrivals,
        LongFunction<StepAllowance> allowance,
        TickListener ticksListener) {
      this.arrivals = arrivals;
      this.allowance = allowance;
      begin(
          arrivals,
          allowance.apply(0),
          new StepSignals(Containment.NONE, SendGuard.NONE),
          ticksListener);
      var _ = batchBuilder.takeRecent();
    }

    @Override
    public Output advance(List<StepBatch.Entry> entries) {
      linkRows += entries.size();
      meter.raise(allowance.apply(linkRows));
      work.raise(allowance.apply(linkRows));
      if (level == 0 && ticks > 0) {
        carryInto(ticks + 1);
      }
      entries.forEach(entry -> take(new RowChange(entry.relation(), entry.row(), entry.sign())));
      runConstantRules();
      runStages(rules.levelStarts().get(level), rules.levelStarts().get(level + 1));
      level = (level + 1) % gates.levels().count();
      if (level == 0) {
        endTick();
        add(++ticks == 1 ? arrivals : List.of(), -1);
      }
      return new Output(batchBuilder.takeRecent(), level == 0 && ticks > 1 && carried.isEmpty());
    }

    /** Ends the step, which must be quiet. */
    StepCounts complete(Predicate<Fact> forgets) {
      return finish(ticks, forgets);
    }
  }

  private StepCounts finish(long ticksSoFar, Predicate<Fact> forgets) {
    long ticks = ticksSoFar;
    end();
    List<Fact> gone = forgettable.forget(forgets, this::isCarried);
    if (!gone.isEmpty()) {
      start();
      add(gone, -1);
      tick();
      for (Fact back : forgettable.derivedAgain()) {
        carried.add(new RowChange(back.relation(), back.row(), 1));
      }
      ticks = untilQuiet(ticks + 1, Collections.emptySortedMap());
      end();
    }
    return new StepCounts(
        ticks,
        derivations.rows(),
        derivations.perRule(rules.ruleIds()),
        derivations.fired(rules.ruleIds()),
        signals.abandonments());
  }

  private void start() {
    outbox.start(++step);
    batchBuilder.start();
  }

  private void end() {
    messages.addAll(outbox.messages());
    batchBuilder.end();
  }

  private void take(SortedMap<Integer, Collection<RowChange>> gated, int tick) {
    gated.getOrDefault(tick, List.of()).forEach(this::take);
  }

  private void take(RowChange change) {
    if (rules.inputs().containsKey(change.relation())) {
      input(change.relation()).add(change.row(), change.sign());
      changes.add(change);
    }
  }

  private boolean isCarried(Fact fact) {
    Integer store = rules.catalog().carried(fact.relation());
    return store != null && stores[store].contains(fact.row());
  }

  private long untilQuiet(long ticksBefore, SortedMap<Integer, Collection<RowChange>> gated) {
    int last = gated.isEmpty() ? 0 : gated.lastKey();
    long tick = 0;
    do {
      carryInto(ticksBefore + ++tick);
      if (tick <= last) {
        take(gated, (int) tick);
      }
      tick();
    } while (!carried.isEmpty() || tick < last);
    return ticksBefore + tick;
  }

  /** Begins the tick with this number, counted from 1, with the changes of the retained rows. */
  private void carryInto(long tick) {
    List<RowChange> next = carried;
    carried = new ArrayList<>();
    next.forEach(change -> input(change.relation()).add(change.row(), change.sign()));
    meter.checkTick(tick, next);
    batchBuilder.nextTick();
  }

  /** The state changes of the last step, which are partial if the step hit a limit. */
  List<RowChange> changes() {
    return changes;
  }

  /** What the last step sends. */
  List<Message> messages() {
    return messages;
  }

  /** The batches that the last step sends through a gate, including any from forgetting rows. */
  List<StepBatch> batches(boolean first) {
    return batchBuilder.batches(first);
  }

  /** How the rows that keyed timers wait for changed in the last step, in order. */
  List<TimerRowChange> standing() {
    return standing;
  }

  /** The retained facts by relation, and the rows that are present at a gate. */
  Map<String, List<Row>> carriedRows() {
    Map<String, List<Row>> rows = new HashMap<>();
    for (RowStore store : stores) {
      if (store.shape.role() == Catalog.Role.NEXT) {
        rows.put(store.shape.relation(), store.rows());
      }
    }
    gates.taken().forEach(channel -> rows.put(channel, rows(channel)));
    return rows;
  }

  /** The number of retained rows of each relation. */
  SortedMap<String, Long> carriedCounts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (RowStore store : stores) {
      if (store.shape.role() == Catalog.Role.NEXT) {
        counts.put(store.shape.relation(), (long) store.size());
      }
    }
    return counts;
  }

  /**
   * Returns the number of retained rows and of rows at a gate. The copies that {@code new} needs
   * are left out, because the compiled engine has none.
   */
  long storedRows() {
    long rows = 0;
    for (RowStore store : stores) {
      String relation = store.shape.relation();
      boolean stored =
          switch (store.shape.role()) {
            case NEXT -> !relation.endsWith(GeneratedNames.SEEN);
            case RELATION -> gates.taken().contains(relation);
            default -> false;
          };
      rows += stored ? store.size() : 0;
    }
    return rows;
  }

  /** A relation's rows in the last tick. */
  List<Row> rows(String relation) {
    Integer store = rules.catalog().known(relation);
    return store == null ? rules.constants(relation) : stores[store].rows();
  }

  private void add(Collection<Fact> facts, int sign) {
    for (Fact fact : facts) {
      if (rules.inputs().containsKey(fact.relation())) {
        input(fact.relation()).add(fact.row(), sign);
      }
    }
  }

  private RowStore input(String relation) {
    Integer store = rules.inputs().get(relation);
    if (store == null) {
      throw new IllegalArgumentException("no such relation: " + relation);
    }
    return stores[store];
  }

  private void tick() {
    runConstantRules();
    List<Fact> signalled = signals.nextTick(work);
    add(signalled, 1);
    runStages(0, rules.stages().size());
    signals.checkSends(this);
    add(signalled, -1);
    signals.endTick(work);
    endTick();
  }

  private void runConstantRules() {
    if (!hasTicked) {
      hasTicked = true;
      rules.constant().forEach(rule -> rule.run(frame));
    }
  }

  private void runStages(int from, int end) {
    boolean awaitsBudget = !signals.containment().relations().isEmpty();
    for (int next = pendingStages.take(from, end);
        next >= 0;
        next = pendingStages.take(next, end)) {
      if (awaitsBudget && next >= budgetStage) {
        awaitsBudget = false;
        signals.startRequest(input(Relation.BUDGET), work);
      }
      switch (rules.stages().get(next)) {
        case Stage.Settle(int store) -> settle(store);
        case Stage.Close(TickOrder.Group group) -> {
          countIfContained(group.relations().getFirst(), true);
          Objects.requireNonNull(recursions[group.inner().getFirst()]).close(frame);
        }
        case Stage.Fold(RuleSet.AggregateRule rule, int index) -> folds.fold(rule, derivations);
        case Stage.Renumber(RuleSet.NumberingRule rule, int index) ->
            folds.renumber(rule, derivations);
      }
    }
  }

  private void endTick() {
    derivations.report(rules.ruleIds(), listener);
    derivations.endTick();
    work.endTick();
    meter.endTick();
    listener.tickEnded();
  }

  /** Retractions do not count for a request, because they undo the previous one. */
  private void countIfContained(String head, boolean derives) {
    work.suspendRequest(!derives || !signals.containment().relations().contains(head));
  }

  private void settle(int number) {
    RowStore store = stores[number];
    List<Cell> cells = store.takeTouched();
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      if (cell.count > 0 && !cell.present) {
        store.insert(cell);
        follow(number, store, cell, 1);
      } else if (cell.count == 0 && cell.present) {
        follow(number, store, cell, -1);
        store.remove(cell);
      } else if (cell.count < 0) {
        throw new IllegalStateException(
            "negative number of derivations: " + store.shape + cell.row);
      }
      store.drop(cell);
    }
  }

  private void follow(int number, RowStore store, Cell cell, int sign) {
    List<Occurrence> occurrences = rules.occurrences().get(number);
    for (int i = 0; i < occurrences.size(); i++) {
      Occurrence occurrence = occurrences.get(i);
      if (signals.hasRequest()) {
        countIfContained(rules.ruleHeads().get(occurrence.rule()), sign > 0);
      }
      occurrence.run(frame, cell.row, sign);
    }
    listener.changed(store.shape.role(), store.shape.relation(), cell.row, sign);
    switch (store.shape.role()) {
      case NEXT -> {
        RowChange change = new RowChange(store.shape.relation(), cell.row, sign);
        if (sign > 0 || !forgettable.removeExpected(change.relation(), change.row())) {
          carried.add(change);
        }
        changes.add(change);
        meter.addChange();
      }
      case FORGET -> {
        if (sign > 0) {
          forgettable.permit(new Fact(store.shape.relation(), cell.row));
        }
      }
      case STANDING -> {
        String timer = store.shape.relation();
        standing.add(TimerRowChange.of(timer, rules.catalog().keySize(timer), cell.row, sign > 0));
      }
      case SEND -> {
        meter.addChange();
        if (!batchBuilder.change(store.shape.relation(), cell.row, sign)) {
          outbox.change(store.shape.relation(), cell, sign);
        }
      }
      case RELATION, PROJECTION, GROUPS, INNER, DELETE -> folds.mark(number, cell.row, sign);
    }
  }
}
