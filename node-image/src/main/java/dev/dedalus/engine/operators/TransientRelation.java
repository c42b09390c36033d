package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;

/**
 * A relation whose rows last for one tick, such as arrivals and what is derived from them. The end
 * of the tick clears it and then adds the rows that were derived for the next tick.
 */
public final class TransientRelation extends RuleStage.Guard
    implements HeadSinks.NextTickSink, MemoryOwner {
  /**
   * The number of rows from which duplicates are always dropped. Hashing fewer rows rarely pays
   * off, but duplicates multiply in a chain of joins.
   */
  static final int DUPLICATE_ROWS_MAX = 1 << 12;

  final Table table;
  private final Index[] indexes;
  private final StageWorklist worklist;
  private final int number;
  private final boolean distinct;
  private final Table later;
  private StageWorklist.Stages readers = StageWorklist.Stages.of();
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
    resetIndexes();
  }

  /** Sets the stages to schedule when the relation gets its first row. */
  void readBy(int[] stages) {
    readers = StageWorklist.Stages.of(stages);
  }

  /** Stops scheduling one of the readers. */
  void removeReader(int stage) {
    readers.remove(stage);
  }

  /** Schedules a removed reader again, starting with this tick. */
  void addReader(int stage) {
    readers.add(stage);
    if (table.top > 0) {
      worklist.schedule(stage);
    }
  }

  @Override
  int size() {
    return table.top;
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
      begin();
    } else {
      addAnother(cells, from);
    }
  }

  private void addAnother(long[] cells, int from) {
    if (!hashed && (distinct || needsHashing(table))) {
      hashed = true;
      table.deduplicate();
    }
    int row = hashed ? table.add(cells, from) : table.append(cells, from);
    if (hashed && row >= 0) {
      checkLimits(table, sizeBefore);
    }
  }

  private void begin() {
    end();
    worklist.schedule(readers);
    resumeRules();
  }

  private void checkLimits(Table rows, int before) {
    StepBudget budget = worklist.budget;
    budget.checkGain(number, rows.top - (tickAfter == budget.tick() ? before : 0));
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
