package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;
import java.util.Collection;
import java.util.List;

/**
 * A relation whose rows last for one tick, such as arrivals and what is derived from them. The end
 * of the tick clears it and then adds the rows that were derived for the next tick.
 */
public final class TransientRelation implements HeadSinks.NextTickSink, MemoryOwner {
  /**
   * The number of rows from which duplicates are always dropped. Hashing fewer rows rarely pays
   * off, but duplicates multiply in a chain of joins.
   */
  static final int DUPLICATE_ROWS_MAX = 1 << 12;

  public final Table table;
  private final Index[] indexes;
  private final StageWorklist worklist;
  private final int number;
  private final boolean distinct;
  private final Table later;
  private StageWorklist.Bits[] readers = {};
  private boolean ends;

  /** Whether the rows of this tick are hashed. Most ticks have one row, which never is. */
  private boolean hashed;

  /** Whether {@link #later} has rows. Most ticks then end without reading that table. */
  private boolean hasLater;

  private boolean laterHashed;

  /** The sizes of both tables in the tick before the one that {@link #tickAfter} names. */
  private int sizeBefore;

  private int laterSizeBefore;
  private long tickAfter;

  /**
   * Creates an empty relation.
   *
   * @param number the store's number in the worklist
   * @param distinct whether duplicates must be dropped
   */
  public TransientRelation(
      Table table, Index[] indexes, StageWorklist worklist, int number, boolean distinct) {
    this.distinct = distinct;
    this.table = table;
    this.indexes = indexes;
    this.worklist = worklist;
    this.number = number;
    this.later = new Table(table.width);
    worklist.filled.register(number, table);
    resetIndexes();
  }

  /** Sets the stages to schedule when the relation gets its first row. */
  void readBy(Collection<Integer> stages) {
    readers = StageWorklist.Bits.of(stages).toArray(StageWorklist.Bits[]::new);
  }

  /** Returns the stages to schedule when the relation gets its first row. */
  public List<StageWorklist.Bits> readers() {
    return List.of(readers);
  }

  /** Returns the relation's bit in the {@link FilledTables}. */
  public StageWorklist.Bits filledBit() {
    return StageWorklist.Bits.of(List.of(number)).getFirst();
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    derive(table.key, 0);
  }

  @Override
  public void derive(long[] cells, int from) {
    worklist.budget.countDerivation();
    add(cells, from);
  }

  @Override
  public void deriveNext() {
    worklist.budget.countDerivation();
    if (!laterHashed && needsHashing(later)) {
      laterHashed = true;
      later.deduplicate();
    }
    if (!laterHashed) {
      later.append(table.key, 0);
    } else if (later.add(table.key, 0) >= 0) {
      checkLimits(later, laterSizeBefore);
    }
    hasLater = true;
    end();
  }

  private boolean needsHashing(Table rows) {
    return rows.top >= DUPLICATE_ROWS_MAX || rows.top >= worklist.budget.rowsMax();
  }

  private void end() {
    if (!ends) {
      ends = true;
      worklist.scheduleTickEnd(number);
    }
  }

  private void add(long[] cells, int from) {
    if (table.top == 0) {
      table.append(cells, from);
      worklist.filled.add(number);
      worklist.schedule(readers);
    } else {
      addAnother(cells, from);
    }
  }

  private void addAnother(long[] cells, int from) {
    end();
    if (!hashed && (distinct || needsHashing(table))) {
      hashed = true;
      table.deduplicate();
    }
    int row = hashed ? table.add(cells, from) : table.append(cells, from);
    if (hashed && row >= 0) {
      checkLimits(table, sizeBefore);
    }
  }

  private void checkLimits(Table rows, int before) {
    StepBudget budget = worklist.budget;
    int known = tickAfter == budget.tick() ? before : 0;
    boolean hadRow = worklist.filled.wasFilledBefore(number, budget.tick());
    budget.checkGain(number, rows.top - Math.max(known, hadRow ? 1 : 0));
    budget.checkRoom(number, rows);
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("an incremental rule derived a row of a transient relation");
  }

  @Override
  public void supportNext(int sign) {
    support(sign);
  }

  /**
   * Replaces the rows of this tick by those that were derived for the next.
   *
   * @return whether the next tick has rows
   */
  public boolean endTick() {
    ends = false;
    sizeBefore = table.top;
    laterSizeBefore = hasLater ? later.top : 0;
    tickAfter = worklist.budget.tick();
    clear();
    if (!hasLater) {
      return false;
    }
    hasLater = false;
    laterHashed = false;
    for (int row = 0; row < later.top; row++) {
      add(later.page(row), later.offset(row));
    }
    later.clear();
    return true;
  }

  private void clear() {
    hashed = false;
    if (table.top > 1) {
      resetIndexes();
    }
    table.clear();
  }

  /** Readers are in later stages, so the table is complete before any index is used. */
  private void resetIndexes() {
    for (Index index : indexes) {
      index.clear();
      index.defer();
    }
  }

  /** Removes the rows of this tick before their readers have run, and releases their space. */
  void discard() {
    clear();
    trim();
  }

  @Override
  public long usedBytes() {
    return table.usedBytes(indexes) + later.usedBytes();
  }

  @Override
  public void trim() {
    table.trim(indexes);
    later.trim();
  }
}
