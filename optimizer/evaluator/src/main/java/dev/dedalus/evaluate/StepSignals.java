package dev.dedalus.evaluate;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides in which ticks of one step the reference evaluator adds {@code self::full} and {@code
 * self::abandoned}. That evaluator cannot undo a part of a tick. When a request fails, it repeats
 * the whole step with the same signals, and with {@code self::abandoned} in that request's tick.
 */
final class StepSignals {
  private static final Fact FULL = new Fact(Relation.FULL, Row.EMPTY);

  /** The memory of an interpreted message without its values, as the quota counts it. */
  private static final long MESSAGE_BYTES = 8 << 10;

  private final Containment containment;
  private final SendGuard sendGuard;
  private final NavigableMap<Long, Abandonment> abandoned = new TreeMap<>();
  private long fullFromTick = Long.MAX_VALUE;
  private long tick;

  /** The percentage of the budget that the current tick has offered, or 0. */
  private long percent;

  StepSignals(Containment containment, SendGuard sendGuard) {
    this.sendGuard = sendGuard;
    this.containment = containment;
  }

  Containment containment() {
    return containment;
  }

  /** Starts a tick, and returns its signals. */
  List<Fact> nextTick(WorkMeter work) {
    tick++;
    percent = 0;
    // A repetition must reach the abandoned tick on the same path.
    if (containment.readsFull()
        && (abandoned.isEmpty() ? work.isStepFull() : tick > abandoned.lastKey())) {
      fullFromTick = Math.min(fullFromTick, tick);
    }
    Abandonment abandonment = abandoned.get(tick);
    if (abandonment == null) {
      return tick < fullFromTick ? List.of() : List.of(FULL);
    }
    return tick < fullFromTick ? List.of(abandonment.fact()) : List.of(FULL, abandonment.fact());
  }

  /** Starts the tick's request, if it has one. All rules of {@code self::budget} must have run. */
  void startRequest(RowStore budget, WorkMeter work) {
    percent =
        budget.cells().stream()
            .filter(cell -> cell.count + cell.pending > 0)
            .mapToLong(cell -> ((Value.IntValue) cell.row.get(0)).value())
            .min()
            .orElse(0);
    if (hasRequest()) {
      work.startRequest(percent);
    }
  }

  /** Whether the current tick has a request that can be abandoned. */
  boolean hasRequest() {
    return percent > 0;
  }

  /**
   * Checks the messages of a tick whose rules have all run.
   *
   * @throws StepException if the tick's delivery or firing must wait for room
   */
  void checkSends(ReferenceEvaluator evaluator) {
    if (!isGuarded(evaluator)) {
      return;
    }
    List<Row> messages =
        containment.sends().stream().flatMap(sent -> evaluator.rows(sent).stream()).toList();
    long valueBytes =
        messages.stream()
            .flatMap(row -> row.values().stream())
            .mapToLong(value -> CanonicalBytes.of(value).length)
            .sum();
    if (!messages.isEmpty()
        && !sendGuard.tryAdmit(messages.size(), MESSAGE_BYTES * messages.size() + 4 * valueBytes)) {
      throw evaluator.rules().errors().noRoomForMessages();
    }
  }

  private boolean isGuarded(ReferenceEvaluator evaluator) {
    // A repetition of the step passes through ticks that the guard has already admitted.
    return containment.guardsSends()
        && hasRequest()
        && abandoned.ceilingKey(tick) == null
        && !evaluator.rows(RaftSchema.HANDLES.qualified()).isEmpty()
        && !evaluator.rows(RaftSchema.COMMITS.qualified()).isEmpty()
        && evaluator.rows(Relation.BUDGET).stream()
            .allMatch(offer -> offer.get(1).equals(Value.of(true)));
  }

  /** Ends the tick's request, so that a later failure is not attributed to it. */
  void endTick(WorkMeter work) {
    percent = 0;
    work.endRequest();
  }

  /** Abandons the current request, and prepares the repetition of the step. */
  void abandon(RuntimeException failure, ReferenceEvaluator failed) {
    String request = containment.requestsOf(relation -> !failed.rows(relation).isEmpty());
    abandoned.put(
        tick, Abandonment.of(request, percent, failure, failed.rules().errors(), failed.rule()));
    tick = 0;
    percent = 0;
  }

  List<Abandonment> abandonments() {
    return List.copyOf(abandoned.values());
  }
}
