package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.LimitErrors;
import dev.dedalus.evaluate.StepAllowance;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.ir.Catalog;
import java.util.List;

/**
 * Counts the work of a step and enforces its {@link StepAllowance}.
 *
 * <p>An operator may only report a number to {@link #checkGain} that is at most the number of
 * distinct rows that its relation has in this tick and did not have in the previous one. That
 * number follows from the meaning of the program, and the reference evaluator counts at least as
 * much. So duplicates, rows that are retracted within the tick, and rows that are moved or
 * recomputed must not be reported.
 */
public final class StepBudget {

  /** The space for a row in the lists of a step's changes, while one of these lists grows. */
  private static final long LISTED_ROW_BYTES = 24;

  private final Catalog catalog;
  private final LimitErrors errors;
  private final NodeMemory memory;
  private StepAllowance allowance = StepAllowance.ANY;

  /** The rows that a relation may gain in this tick, including the rows that only move. */
  private long rowsMax = allowance.rows();

  private long tick;
  private long derived;
  private long deleted;
  private long rangeValues;

  public StepBudget(Catalog catalog, LimitErrors errors, NodeMemory memory) {
    this.catalog = catalog;
    this.errors = errors;
    this.memory = memory;
  }

  /** Starts a step, before its arrivals are added. */
  public void startStep(StepAllowance ofStep) {
    allowance = ofStep;
    derived = 0;
    deleted = 0;
    nextTick();
  }

  /** Starts counting for another tick. */
  public void nextTick() {
    tick++;
    rowsMax = allowance.rows();
  }

  /** Returns a number that identifies the current tick. */
  long tick() {
    return tick;
  }

  void countDerivation() {
    derived++;
  }

  void countDeletion() {
    deleted++;
  }

  /** Returns the number of derivations in this step, including duplicates. */
  public long derived() {
    return derived;
  }

  /** Returns the number of rows that this step deleted from tables. */
  public long deleted() {
    return deleted;
  }

  /** Returns the number of ticks that this step may run. */
  public long ticksMax() {
    return allowance.ticks();
  }

  /** Returns the error for a step that is out of ticks while these stores still change. */
  public StepException tooManyTicks(List<Integer> changing) {
    return errors.ticks(allowance.ticks(), changing.stream().map(this::relation).toList());
  }

  /** Counts the values of a range before a rule for {@code head} enumerates them. */
  public void countRange(int head, long low, long high, boolean nested) {
    long values = StepAllowance.rangeSize(low, high);
    rangeValues = nested ? rangeValues + values : values;
    if (rangeValues > allowance.rangeValues()) {
      throw errors.range(allowance.rangeValues(), relation(head));
    }
    derived += values;
  }

  /** Returns the number of rows that a relation may gain in this tick. */
  long rowsMax() {
    return rowsMax;
  }

  /** Allows for up to this many existing rows that move to other tables in this tick. */
  void allowMovedRows(long rows) {
    rowsMax += rows;
  }

  /** Checks a lower bound on the number of rows that a store gains in this tick. */
  void checkGain(int store, long rows) {
    if (rows > rowsMax) {
      throw errors.rows(allowance.rows(), relation(store));
    }
  }

  /**
   * Checks, after a row was added to a table, that the heap has room for another page. Pages need
   * no contiguous space, so they may exceed the allowance by a quarter.
   */
  void checkRoom(int store, Table table) {
    if (table.top >= Capacity.RETAINED
        && table.isFull()
        && derived > allowance.unwatchedRows()
        && (memory.processBytes() + LISTED_ROW_BYTES * table.top) / 5 * 4 > allowance.heapBytes()) {
      throw errors.memory(relation(store));
    }
  }

  /**
   * Checks that the heap has room to double arrays of this total size. They are replaced one at a
   * time, so about half of them exist twice.
   */
  void checkRoom(int store, long bytes) {
    if (derived > allowance.unwatchedRows()
        && memory.processBytes() + bytes + bytes / 2 > allowance.heapBytes()) {
      throw errors.memory(relation(store));
    }
  }

  private String relation(int store) {
    return catalog.shape(store).relation();
  }
}
