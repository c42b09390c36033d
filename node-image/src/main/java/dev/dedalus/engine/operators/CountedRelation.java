package dev.dedalus.engine.operators;

import static dev.dedalus.engine.operators.RowStates.CARRIED;
import static dev.dedalus.engine.operators.RowStates.DELETED;
import static dev.dedalus.engine.operators.RowStates.FORGETTABLE;
import static dev.dedalus.engine.operators.RowStates.PRESENT;
import static dev.dedalus.engine.operators.RowStates.TOUCHED;
import static dev.dedalus.engine.operators.RowStates.TOUCHED_NEXT;
import static dev.dedalus.engine.operators.RowStates.TRANSIENT;
import static dev.dedalus.engine.operators.RowStates.TRANSIENT_NEXT;

import dev.dedalus.engine.plan.PreloadPlan;
import dev.dedalus.engine.plan.RowLifetime;
import dev.dedalus.engine.storage.BatchQueue;
import dev.dedalus.engine.storage.BlobColumns;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A relation whose rows can outlive a tick, maintained by counting derivations. A row is present
 * while an incremental rule supports it, a transient rule derived it in this tick, or it was
 * retained from the previous tick. Changes are buffered and propagated one at a time in the
 * relation's stage, so a join sees the state just before or after a single change.
 */
public final class CountedRelation implements HeadSinks.NextTickSink, Runnable, MemoryOwner {
  public final Table table;

  public final RetentionTracker retention = new RetentionTracker();

  private final Index[] indexes;
  private final BlobColumns blobs;
  private final StageWorklist worklist;
  private final int number;
  private final RowLifetime lifetime;
  private DeltaDispatcher dispatcher = new DeltaDispatcher(null, 0, List.of());
  private final IntList transientRows = new IntList();
  private final BatchQueue touched = new BatchQueue();
  private final BatchQueue touchedNext = new BatchQueue();
  public final ForgetMatches forgettable;
  private @Nullable RegisterRelation register;
  public final RowStates states = new RowStates();
  private int present;
  private boolean ends;
  private boolean heldByNumber;
  private boolean limited = true;

  /**
   * Creates an empty relation.
   *
   * @param number the store's number in the worklist
   */
  CountedRelation(
      Table table,
      Index[] indexes,
      BlobColumns blobs,
      StageWorklist worklist,
      int number,
      RowLifetime lifetime) {
    this.table = table;
    this.indexes = indexes;
    this.blobs = blobs;
    this.worklist = worklist;
    this.number = number;
    this.lifetime = lifetime;
    this.forgettable = new ForgetMatches(this, worklist, number);
  }

  /** Sets the receiver of this relation's changes. */
  void propagateTo(DeltaDispatcher by) {
    dispatcher = by;
    if (register != null) {
      register.decideOverwrites(by, indexes);
    }
  }

  @Override
  public long[] key() {
    return table.key;
  }

  /** Returns the number of the row in {@link #key} if it is present, or {@link Table#NONE}. */
  public int find() {
    int row = present == 0 ? Table.NONE : table.find();
    return row != Table.NONE && states.has(row, PRESENT) ? row : Table.NONE;
  }

  /** Returns the number of present rows. */
  public int size() {
    return present;
  }

  @Override
  public void derive() {
    worklist.budget.countDerivation();
    int row = row();
    if (states.trySet(row, TRANSIENT)) {
      transientRows.add(row);
      checkGain(transientRows.size - present);
      end();
      touch(row);
    }
  }

  @Override
  public void support(int sign) {
    if (sign > 0) {
      worklist.budget.countDerivation();
    }
    hold(row(), sign);
  }

  @Override
  public void deriveNext() {
    worklist.budget.countDerivation();
    int row = row();
    states.set(row, TRANSIENT_NEXT);
    touchNext(row);
  }

  @Override
  public void supportNext(int sign) {
    if (sign > 0) {
      worklist.budget.countDerivation();
    }
    supportNext(row(), sign);
  }

  /** Adds (1) or retracts (-1) an incremental derivation of a row for the next tick. */
  public void supportNext(int row, int sign) {
    states.addNextSupport(row, sign);
    touchNext(row);
  }

  /** Ends the retention of a present row with this tick, unless it is derived for the next. */
  public void delete(int row) {
    states.set(row, DELETED);
    touchNext(row);
  }

  /** Adds one unit of support to the row in {@link #key}, and returns its number. */
  int hold() {
    heldByNumber = register == null;
    int row = row();
    hold(row, 1);
    return row;
  }

  /** Adds (1) or removes (-1) one unit of support. */
  void hold(int row, int sign) {
    states.addSupport(row, sign);
    touch(row);
  }

  /** Replaces a register's row in place by one with the same key, unless it has pending work. */
  boolean tryOverwrite(int row, long[] cells, int from) {
    // If all rows are present, no other row has this key.
    if (table.size() != present || states.has(row, TOUCHED | FORGETTABLE)) {
      return false;
    }
    blobs.release(table, row);
    table.overwrite(row, cells, from);
    blobs.retain(table, row);
    return true;
  }

  /** Marks the row in {@link #key} as retained from the previous tick. */
  void carryOver() {
    int row = row();
    if (!states.has(row, CARRIED)) {
      toggleRetained(row);
      touchNext(row);
    }
  }

  /** Flips whether a row is retained. */
  private void toggleRetained(int row) {
    states.toggle(row, CARRIED);
    retention.update(table, row, states.has(row, CARRIED));
    touch(row);
  }

  private int row() {
    int row = table.add();
    if (row < 0) {
      return ~row;
    }
    states.makeRoom(row);
    blobs.retain(table, row);
    worklist.budget.checkRoom(number, table);
    return row;
  }

  private void touch(int row) {
    if (states.trySet(row, TOUCHED)) {
      touched.add(row);
      worklist.scheduleStore(number);
    }
  }

  private void touchNext(int row) {
    if (states.trySet(row, TOUCHED_NEXT)) {
      touchedNext.add(row);
      end();
    }
  }

  private void end() {
    if (!ends) {
      ends = true;
      worklist.scheduleTickEnd(number);
    }
  }

  /** Propagates the buffered changes. */
  @Override
  public void run() {
    IntList changed = touched.take();
    int gained = 0;
    for (int i = 0; i < changed.size; i++) {
      int row = changed.items[i];
      int flags = states.getAndUnset(row, TOUCHED);
      boolean is = (flags & (TRANSIENT | CARRIED)) != 0 || states.isSupported(row);
      if (is && (flags & CARRIED) == 0) {
        startRetention(row);
      }
      if (is != ((flags & PRESENT) != 0)) {
        change(row, is);
        if (is) {
          checkGain(++gained);
        }
      }
      if (!is) {
        drop(row);
      }
    }
  }

  private void startRetention(int row) {
    if (lifetime == RowLifetime.UNTIL_FORGOTTEN) {
      states.set(row, CARRIED);
      retention.update(table, row, true);
    } else if (lifetime == RowLifetime.UNTIL_DELETED) {
      touchNext(row);
    }
  }

  /** Inserts the recovered row in {@link #key}. It is retained, and already in the log. */
  public void load() {
    int row = row();
    if (!states.has(row, CARRIED)) {
      toggleLoaded(row);
    }
  }

  /** Deletes the recovered row in {@link #key}, if it was loaded. */
  public void unload() {
    int row = table.find();
    if (row != Table.NONE && states.has(row, CARRIED)) {
      toggleLoaded(row);
    }
  }

  private void toggleLoaded(int row) {
    states.toggle(row, CARRIED);
    retention.updateUnlogged(states.has(row, CARRIED));
    touch(row);
    touchNext(row);
  }

  /** Like {@link #run}, before the first step. The changes that a mode excludes stay buffered. */
  void preload(PreloadPlan.Mode mode) {
    IntList changed = touched.take();
    for (int i = 0; i < changed.size; i++) {
      int row = changed.items[i];
      states.unset(row, TOUCHED);
      boolean loaded = states.has(row, CARRIED);
      boolean is = loaded || states.isSupported(row);
      boolean visible = mode == PreloadPlan.Mode.ALL ? is : loaded;
      if (visible != states.has(row, PRESENT)) {
        change(row, visible);
      }
      if (is != visible) {
        touch(row);
      } else if (is && !loaded && lifetime == RowLifetime.UNTIL_DELETED) {
        touchNext(row);
      }
      drop(row);
    }
  }

  /** Unlists the rows that the end of the first tick would leave as they are. */
  void discardSettledWork() {
    IntList ending = touchedNext.take();
    for (int i = 0; i < ending.size; i++) {
      int row = ending.items[i];
      int flags = states.getAndUnset(row, TOUCHED_NEXT);
      boolean loaded = (flags & CARRIED) != 0;
      boolean survives = lifetime == RowLifetime.UNTIL_FORGOTTEN ? loaded : survives(flags);
      if (loaded != (survives || states.isSupportedNext(row))) {
        touchNext(row);
      }
      drop(row);
    }
    forgettable.withdraw();
  }

  /** Returns the number of rows that are listed for this tick, its end, or the end of the step. */
  int pendingRows() {
    return touched.size() + touchedNext.size() + forgettable.tentativeRows();
  }

  /** Whether, between steps, no list and no other operator has the number of a row. */
  boolean mayRenumber() {
    return !heldByNumber && pendingRows() + transientRows.size == 0 && !retention.hasUnloggedRows();
  }

  private void checkGain(int rows) {
    if (limited) {
      worklist.budget.checkGain(number, rows);
    }
  }

  /**
   * Declares that these rows are only the input of a register or a fixpoint. A row that is new here
   * may already be in the result, so only the result is checked.
   */
  void exemptFromRowLimit() {
    limited = false;
  }

  private void change(int row, boolean comes) {
    if (comes) {
      present++;
      states.set(row, PRESENT);
      for (Index index : indexes) {
        index.add(row);
      }
      dispatcher.dispatch(row, 1);
    } else {
      dispatcher.dispatch(row, -1);
      present--;
      states.unset(row, PRESENT);
      for (Index index : indexes) {
        index.remove(row);
      }
    }
  }

  /** Frees a row's number if the row has no flag and no support. */
  void drop(int row) {
    if (states.isUnused(row)) {
      blobs.release(table, row);
      table.remove(row);
      worklist.budget.countDeletion();
    }
  }

  /**
   * Ends the tick, scheduling the deletion of rows that are neither retained nor supported.
   *
   * @return whether the set of retained rows changed
   */
  public boolean endTick() {
    ends = false;
    boolean changes = false;
    IntList ending = touchedNext.take();
    for (int i = 0; i < ending.size; i++) {
      changes |= carry(ending.items[i]);
    }
    for (int i = 0; i < transientRows.size; i++) {
      int row = transientRows.items[i];
      states.unset(row, TRANSIENT);
      if (!states.isSupported(row) && !states.has(row, CARRIED)) {
        touch(row);
      }
    }
    transientRows.clear();
    return changes;
  }

  private boolean carry(int row) {
    int flags = states.getAndUnset(row, TRANSIENT_NEXT | TOUCHED_NEXT | DELETED);
    boolean once = (flags & TRANSIENT_NEXT) != 0;
    boolean is = once || survives(flags) || states.isSupportedNext(row);
    boolean was = (flags & CARRIED) != 0;
    if (is != was) {
      toggleRetained(row);
    } else if (!is && (flags & DELETED) != 0) {
      // If the row is still derived in the next tick, its retention starts then.
      touch(row);
    } else if (!is) {
      drop(row);
    }
    if (once && lifetime != RowLifetime.UNTIL_DELETED) {
      touchNext(row);
    }
    return is != was;
  }

  /** Whether a row with these flags is retained for the next tick without being derived for it. */
  private boolean survives(int flags) {
    return lifetime != RowLifetime.WHILE_DERIVED && (flags & (PRESENT | DELETED)) == PRESENT;
  }

  /** Declares that these rows are the current values of a register. */
  void heldBy(RegisterRelation by) {
    register = by;
  }

  /** Deletes a row that a forget rule has matched, and returns whether it was retained. */
  boolean forget(int row) {
    if (register != null && states.has(row, PRESENT)) {
      register.release(row);
      return true;
    }
    if (!states.has(row, CARRIED)) {
      drop(row);
      return false;
    }
    toggleRetained(row);
    touchNext(row);
    return true;
  }

  @Override
  public long usedBytes() {
    return table.usedBytes(indexes) + RowStates.ROW_BYTES * table.size();
  }

  /** Like {@link #usedBytes}, but with the space of deleted rows and the spare capacity. */
  long allocatedBytes() {
    return table.allocatedBytes(indexes) + states.allocatedBytes() + forgettable.allocatedBytes();
  }

  @Override
  public void trim() {
    table.trim(indexes);
    states.trim(table.capacity());
    transientRows.trim();
    touched.trim();
    touchedNext.trim();
    forgettable.trim(table.capacity());
  }

  /** Returns the total length of the strings, bytes and sets in the rows. */
  public long blobBytes() {
    return blobs.bytes();
  }
}
