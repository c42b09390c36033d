package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.Table;
import java.util.Arrays;

/**
 * A relation that retains only the best row for each key ({@code keep max} or {@code keep min}). If
 * that row is forgotten, the best row that is still derivable replaces it.
 */
public final class RegisterRelation implements HeadSinks.NextTickSink, MemoryOwner {
  private final CountedRelation top;
  private final CountedRelation candidates;
  private final Index candidatesByKey;
  private final int[] keyColumns;
  private final Index held;
  private boolean isOverwritable;

  /** Tracks the register's current rows. */
  public final RetentionTracker retention = new RetentionTracker();

  private final RowComparator value;
  private final RowComparator others;
  private final int sign;
  private final StageWorklist worklist;
  private final int number;
  private final long[] offered;
  private final IntList released = new IntList();
  private int refillStage;
  private long[] later = new long[16];
  private int laterSize;

  /**
   * Creates an empty register.
   *
   * @param top the current best rows
   * @param candidates the rows that incremental rules derive for the register
   * @param candidatesByKey their index on the key
   * @param value compares the column that decides
   * @param others compares the columns that are neither key nor value
   * @param sign 1 if the greatest value is the best, -1 if the least is
   * @param number the store's number in the worklist
   */
  RegisterRelation(
      CountedRelation top,
      CountedRelation candidates,
      Index candidatesByKey,
      int[] keyColumns,
      RowComparator value,
      RowComparator others,
      int sign,
      StageWorklist worklist,
      int number) {
    this.top = top;
    this.candidates = candidates;
    this.candidatesByKey = candidatesByKey;
    this.keyColumns = keyColumns;
    this.held = new Index(top.table, keyColumns);
    this.value = value;
    this.others = others;
    this.sign = sign;
    this.worklist = worklist;
    this.number = number;
    this.offered = new long[top.table.width];
    candidates.exemptFromRowLimit();
  }

  @Override
  public long[] key() {
    return offered;
  }

  @Override
  public void derive() {
    worklist.budget.countDerivation();
    offer(offered, 0);
  }

  @Override
  public void support(int change) {
    System.arraycopy(offered, 0, candidates.key(), 0, offered.length);
    candidates.support(change);
  }

  @Override
  public void deriveNext() {
    worklist.budget.countDerivation();
    if (laterSize == 0) {
      worklist.scheduleTickEnd(number);
    }
    if (laterSize + offered.length > later.length) {
      worklist.budget.checkRoom(number, (long) Long.BYTES * laterSize);
      later = Arrays.copyOf(later, 2 * (laterSize + offered.length));
    }
    System.arraycopy(offered, 0, later, laterSize, offered.length);
    laterSize += offered.length;
  }

  @Override
  public void supportNext(int change) {
    System.arraycopy(offered, 0, candidates.key(), 0, offered.length);
    candidates.supportNext(change);
  }

  /** Offers the rows that were derived for the next tick, and returns whether any was accepted. */
  public boolean endTick() {
    boolean any = false;
    for (int at = 0; at < laterSize; at += Math.max(1, offered.length)) {
      any |= offer(later, at);
    }
    laterSize = 0;
    return any;
  }

  /** Accepts a row if it is better than the current one, and returns whether it did. */
  boolean offer(long[] row, int at) {
    int before = current(row, at);
    if (before != Table.NONE) {
      if (!isBetter(row, at, before)) {
        return false;
      }
      if (isOverwritable && retention.mayOverwrite(before) && top.tryOverwrite(before, row, at)) {
        return true;
      }
      evict(before);
    }
    System.arraycopy(row, at, top.key(), 0, offered.length);
    int now = top.hold();
    held.add(now);
    retention.update(top.table, now, true);
    return true;
  }

  /** Returns the current row with the key of another row, or {@link Table#NONE}. */
  private int current(long[] row, int at) {
    for (int i = 0; i < keyColumns.length; i++) {
      held.key[i] = row[at + keyColumns[i]];
    }
    return held.first();
  }

  /**
   * Inserts a recovered row, which is already in the log, unless its key has another row. That row
   * may yet be deleted, so neither may replace the other.
   *
   * @return whether the register holds the row
   */
  public boolean tryLoad(long[] row, int at) {
    int before = current(row, at);
    if (before != Table.NONE) {
      return before == top.table.find(row, at);
    }
    System.arraycopy(row, at, top.key(), 0, offered.length);
    held.add(top.hold());
    retention.updateUnlogged(true);
    return true;
  }

  /** Deletes a recovered row, if it was loaded. */
  public void unload(long[] row) {
    int before = current(row, 0);
    if (before != Table.NONE && before == top.table.find(row, 0)) {
      held.remove(before);
      retention.updateUnlogged(false);
      top.hold(before, -1);
    }
  }

  private void evict(int row) {
    held.remove(row);
    retention.update(top.table, row, false);
    top.hold(row, -1);
  }

  /** Allows overwrites, unless an operator must see them as a deletion and an insertion. */
  void decideOverwrites(DeltaDispatcher readers, Index[] indexes) {
    isOverwritable =
        readers.isEmpty()
            && Arrays.stream(indexes).allMatch(index -> index.dependsOnlyOn(keyColumns));
  }

  /** Returns the current best rows. */
  public CountedRelation top() {
    return top;
  }

  /** Returns the index of the current rows by key. */
  Index held() {
    return held;
  }

  private boolean isBetter(long[] row, int at, int than) {
    long[] cells = top.table.page(than);
    int from = top.table.offset(than);
    int order = sign * value.compare(row, at, cells, from);
    return order > 0 || (order == 0 && others.compare(row, at, cells, from) < 0);
  }

  /** Forgets a current row and schedules the search for its replacement. */
  void release(int row) {
    evict(row);
    released.add(row);
    worklist.schedule(refillStage);
  }

  /** Sets the stage of {@link #refill}, in which the candidates are up to date. */
  void refillIn(int stage) {
    refillStage = stage;
  }

  /** Replaces each forgotten row by the best remaining candidate. */
  void refill() {
    for (int i = 0; i < released.size; i++) {
      for (int column = 0; column < keyColumns.length; column++) {
        candidatesByKey.key[column] = top.table.cell(released.items[i], keyColumns[column]);
      }
      for (int row = candidatesByKey.first(); row != Table.NONE; row = candidatesByKey.next(row)) {
        offer(candidates.table.page(row), candidates.table.offset(row));
      }
    }
    released.clear();
  }

  @Override
  public long usedBytes() {
    return top.size() * held.rowBytes() + (long) Long.BYTES * laterSize;
  }

  @Override
  public void trim() {
    top.table.trim(held);
    released.trim();
    later = Capacity.trim(later, laterSize);
  }
}
