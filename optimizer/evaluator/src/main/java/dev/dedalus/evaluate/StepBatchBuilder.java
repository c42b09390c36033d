package dev.dedalus.evaluate;

import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the changes that steps send through a gate into batches. */
public final class StepBatchBuilder {
  private final Set<String> channels;
  private final List<StepBatch> batches = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();

  /** The index of the latest entry that inserted a row, until that row is removed. */
  private final Map<Fact, Integer> coming = new HashMap<>();

  /** The single changes since {@link #takeRecent}, which only a paused step collects. */
  private @Nullable List<Entry> recent;

  private int tick;

  /** Creates a builder for the channels that cross the gate. */
  public StepBatchBuilder(Set<String> channels) {
    this.channels = channels;
  }

  /** Discards the collected batches. */
  public void clear() {
    batches.clear();
  }

  /** Starts a step: its tick 0 follows. */
  public void start() {
    entries.clear();
    coming.clear();
    recent = null;
    tick = 0;
  }

  /** Returns the changes since the last call in this step, and collects the following ones. */
  public List<Entry> takeRecent() {
    List<Entry> taken = recent == null ? List.of() : recent;
    recent = new ArrayList<>();
    return taken;
  }

  /** Advances to the next tick. */
  public void nextTick() {
    tick++;
  }

  /**
   * Records the insertion or removal of a row.
   *
   * @param located the location, followed by the row
   * @return true if the row crosses the gate, false if it is an ordinary message
   */
  public boolean change(String relation, Row located, int sign) {
    if (!channels.contains(relation)) {
      return false;
    }
    Row row = located.slice(1, located.arity());
    Fact fact = new Fact(relation, row);
    if (recent != null) {
      recent.add(new Entry(tick, sign > 0 ? Kind.COMES : Kind.GOES, relation, row));
    }
    if (sign > 0) {
      coming.put(fact, entries.size());
      entries.add(new Entry(tick, Kind.COMES, relation, row));
      return true;
    }
    Integer came = coming.remove(fact);
    if (came != null && entries.get(came).tick() == tick - 1) {
      entries.set(came, new Entry(tick - 1, Kind.PASSES, relation, row));
    } else {
      entries.add(new Entry(tick, Kind.GOES, relation, row));
    }
    return true;
  }

  /** Ends a step. */
  public void end() {
    batches.add(new StepBatch(entries));
  }

  /**
   * The non-empty batches. A node's first step yields a batch even if nothing changed.
   *
   * @param first whether this was the node's first step
   */
  public List<StepBatch> batches(boolean first) {
    List<StepBatch> changed = new ArrayList<>();
    for (StepBatch batch : batches) {
      if (!channels.isEmpty() && (!batch.isEmpty() || (first && changed.isEmpty()))) {
        changed.add(batch);
      }
    }
    return changed;
  }
}
