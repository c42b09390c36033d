package dev.dedalus.node;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.io.InterpretedDurableState;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Executes rules with the reference interpreter. */
final class InterpretedExecutor implements RuleExecutor {
  private final StepFunction function;
  private final InterpretedDurableState kept;
  private final KeyedTimers timers;
  private NodeState state;
  private StepFunction.@Nullable OpenStep open;

  /** Creates an executor without durable state. */
  InterpretedExecutor(StepFunction function, KeyedTimers timers) {
    this(function, timers, new InterpretedDurableState(List.of(), 0, new ChangeBuffer()));
  }

  /**
   * Creates an executor with durable state.
   *
   * @param kept supplies the initial rows and records changes
   */
  InterpretedExecutor(StepFunction function, KeyedTimers timers, InterpretedDurableState kept) {
    this.timers = timers;
    this.function = function;
    this.kept = kept;
    this.state = function.start(kept.before(), kept::has);
  }

  @Override
  public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
    StepResult result =
        open == null ? function.step(state, arrivals, batch, _ -> true) : open.complete(_ -> true);
    open = null;
    state = result.state();
    kept.stepped(result.carried());
    timers.changed(result.standing());
    return new Stepped(result.sends(), 0, result.batches(), result.counts());
  }

  @Override
  public PausedStep begin(List<Fact> arrivals, int most) {
    open = function.begin(state, arrivals, TickListener.NONE);
    state = open.current();
    return open;
  }

  @Override
  public boolean readsClock() {
    return function.readsClock();
  }

  @Override
  public RowTimers timers() {
    return timers;
  }

  @Override
  public List<Row> rowsOf(String name, LongPredicate firstColumn) {
    return state.rows(name).stream()
        .filter(
            row -> row.get(0) instanceof Value.IntValue first && firstColumn.test(first.value()))
        .toList();
  }

  @Override
  public Map<String, Long> rowsCarried() {
    Map<String, Long> rows = new TreeMap<>(state.carriedCounts());
    rows.keySet().removeIf(relation -> !GeneratedNames.isWritten(relation));
    return rows;
  }

  @Override
  public void handOut(DurableRowSink to) throws MalformedFrameException {
    if (!state.isStarted()) {
      for (Fact fact : kept.before()) {
        kept.handOut(fact, to);
      }
      return;
    }
    for (Map.Entry<String, NavigableSet<Row>> rows : state.carried().entrySet()) {
      if (kept.has(rows.getKey())) {
        for (Row row : rows.getValue()) {
          kept.handOut(new Fact(rows.getKey(), row), to);
        }
      }
    }
  }

  @Override
  public boolean holds(String relation) {
    return !state.rows(relation).isEmpty();
  }

  @Override
  public AnswerUsage answerUsage(String table) {
    long count = state.carriedCounts().getOrDefault(table, 0L);
    return count == 0
        ? AnswerUsage.NONE
        : AnswerUsage.estimated(
            count, state.rows(table).stream().mapToLong(row -> valueBytes(row.values())).sum());
  }

  private static long valueBytes(List<Value> values) {
    long bytes = 0;
    for (Value value : values) {
      bytes +=
          switch (value) {
            case Value.TupleValue tuple -> valueBytes(tuple.elements());
            case Value.StringValue _, Value.BytesValue _, Value.SetValue _ ->
                CanonicalBytes.of(value).length;
            default -> 0;
          };
    }
    return bytes;
  }

  @Override
  public Optional<String> runningRule() {
    return state.runningRule();
  }
}
