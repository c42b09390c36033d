package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.PreloadPlan;
import dev.dedalus.engine.storage.BatchQueue;
import dev.dedalus.engine.storage.BlobColumns;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Table;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A relation whose rows can outlive a tick, maintained by counting derivations. A row is present
 * while an incremental rule supports it, a transient rule derived it in this tick, or it was
 * retained from the previous tick. Changes are buffered and propagated one at a time in the
 * relation's stage, so a join sees the state just before or after a single change.
 */
public final class CountedRelation implements HeadSinks.NextTickSink, Runnable, MemoryOwner {
  /** The row is visible to joins. */
  public static final int PRESENT = 1;

  /** The row was retained from the previous tick, or the relation is persistent. */
  public static final int CARRIED = 1 << 1;

  private static final int TOUCHED = 1 << 2;

  /** A transient rule derived the row in this tick. */
  private static final int TRANSIENT = 1 << 3;

  /** A transient rule derived the row for the next tick. */
  private static final int TRANSIENT_NEXT = 1 << 4;

  private static final int TOUCHED_NEXT = 1 << 5;

  /** A forget rule allows the row to be deleted after this step. */
  private static final int FORGETTABLE = 1 << 6;

  /** The first flag that other classes may use. A row keeps its number while it has any flag. */
  static final int FREE_FLAG = 1 << 7;

  public final Table table;

  public final RetentionTracker retention = new RetentionTracker();

  private final Index[] indexes;
  private final BlobColumns blobs;
  private final StageWorklist worklist;
  private final int number;
  private final boolean persistent;
  private DeltaDispatcher dispatcher = new DeltaDispatcher(null, 0, List.of());
  private final IntList transientRows = new IntList();
  private final BatchQueue touched = new BatchQueue();
  private final BatchQueue touchedNext = new BatchQueue();
  private final ForgetMatches forgettable = new ForgetMatches();
  private final IntConsumer withdrawForget = this::withdrawForget;
  private @Nullable RegisterRelation register;
  public final RowStates states = new RowStates();
  private int present;
  private boolean ends;
  private boolean limited = true;

  /**
   * Creates an empty relation.
   *
   * @param number the store's number in the worklist
   * @param persistent whether every row is retained until it is forgotten
   */
  CountedRelation(
      Table table,
      Index[] indexes,
      BlobColumns blobs,
      StageWorklist worklist,
      int number,
      boolean persistent) {
    this.table = table;
    this.indexes = indexes;
    this.blobs = blobs;
    this.worklist = worklist;
    this.number = number;
    this.persistent = persistent;
  }

  /** Sets the receiver of this relation's changes. */
  void propagateTo(DeltaDispatcher by) {
    dispatcher = by;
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
    if (!states.has(row, TRANSIENT)) {
      states.set(row, TRANSIENT);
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

  /** Adds one unit of support to the row in {@link #key}, and returns its number. */
  int hold() {
    int row = row();
    hold(row, 1);
    return row;
  }

  /** Adds (1) or removes (-1) one unit of support. */
  void hold(int row, int sign) {
    states.addSupport(row, sign);
    touch(row);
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
    if (!states.has(row, TOUCHED)) {
      states.set(row, TOUCHED);
      touched.add(row);
      worklist.scheduleStore(number);
    }
  }

  private void touchNext(int row) {
    if (!states.has(row, TOUCHED_NEXT)) {
      states.set(row, TOUCHED_NEXT);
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
      states.unset(row, TOUCHED);
      boolean is = states.isSupported(row) || states.has(row, TRANSIENT | CARRIED);
      if (is && persistent && !states.has(row, CARRIED)) {
        states.set(row, CARRIED);
        retention.update(table, row, true);
      }
      if (is != states.has(row, PRESENT)) {
        change(row, is);
        if (is) {
          checkGain(++gained);
        }
      }
      drop(row);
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
      }
      drop(row);
    }
  }

  /** Unlists the rows that the end of the first tick would leave as they are. */
  void discardSettledWork() {
    IntList ending = touchedNext.take();
    for (int i = 0; i < ending.size; i++) {
      int row = ending.items[i];
      states.unset(row, TOUCHED_NEXT);
      boolean loaded = states.has(row, CARRIED);
      if (loaded != (states.isSupportedNext(row) || (persistent && loaded))) {
        touchNext(row);
      }
      drop(row);
    }
    forgettable.withdraw(withdrawForget);
  }

  /** Returns the number of rows that are listed for this tick, its end, or the end of the step. */
  int pendingRows() {
    return touched.size() + touchedNext.size() + forgettable.tentativeRows();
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
    boolean once = states.has(row, TRANSIENT_NEXT);
    boolean is = once || states.isSupportedNext(row) || (persistent && states.has(row, PRESENT));
    boolean was = states.has(row, CARRIED);
    states.unset(row, TRANSIENT_NEXT | TOUCHED_NEXT);
    if (is != was) {
      toggleRetained(row);
    } else {
      drop(row);
    }
    if (once) {
      touchNext(row);
    }
    return is != was;
  }

  /** Declares that these rows are the current values of a register. */
  void heldBy(RegisterRelation by) {
    register = by;
  }

  /** Like {@link #allowForget(int, int)}, for the row in {@link #key}. */
  void allowForget(int sign) {
    int row = sign > 0 ? find() : table.find();
    if (row != Table.NONE) {
      allowForget(row, sign);
    }
  }

  /** Allows (1) a row to be deleted after this step, or retracts (-1) that within the tick. */
  public void allowForget(int row, int sign) {
    if (sign < 0 || states.has(row, FORGETTABLE)) {
      forgettable.count(row, sign);
      return;
    }
    states.set(row, FORGETTABLE);
    if (forgettable.tentativeRows() == 0) {
      worklist.matching.add(number);
    }
    forgettable.add(row);
  }

  /** Whether a forget rule can skip its retractions, because this tick has matched no row. */
  public boolean ignoresForgetRetractions() {
    return forgettable.tentativeRows() == 0;
  }

  /** Decides, after the stages of a tick, which of its matches of forget rules are final. */
  public void confirmForgets() {
    forgettable.withdraw(withdrawForget);
    if (forgettable.confirmed.size == 0) {
      worklist.scheduleForget(number);
    }
    forgettable.confirm();
  }

  private void withdrawForget(int row) {
    states.unset(row, FORGETTABLE);
    drop(row);
  }

  /**
   * Deletes, at the end of a step, the retained rows that forget rules have matched.
   *
   * @return whether any row was deleted
   */
  public boolean forget() {
    boolean any = false;
    for (int i = 0; i < forgettable.confirmed.size; i++) {
      int row = forgettable.confirmed.items[i];
      states.unset(row, FORGETTABLE);
      if (register != null && states.has(row, PRESENT)) {
        register.release(row);
        any = true;
      } else {
        any |= stopRetaining(row);
      }
    }
    forgettable.confirmed.clear();
    return any;
  }

  /** Stops retaining a row, and returns whether it was retained. */
  private boolean stopRetaining(int row) {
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
    states.trim(table.top);
    transientRows.trim();
    touched.trim();
    touchedNext.trim();
    forgettable.trim(table.top);
  }

  /** Returns the total length of the strings, bytes and sets in the rows. */
  public long blobBytes() {
    return blobs.bytes();
  }
}
