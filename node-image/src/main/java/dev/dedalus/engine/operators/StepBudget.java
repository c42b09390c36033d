package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.LimitErrors;
import dev.dedalus.evaluate.SendGuard;
import dev.dedalus.evaluate.StepAllowance;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.WorkMeter;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.process.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of a step and enforces its {@link StepAllowance}.
 *
 * <p>An operator may only report a number to {@link #checkGain} that is at most the number of
 * distinct rows that its relation has in this tick and did not have in the previous one. That
 * number follows from the meaning of the program, and the reference evaluator counts at least as
 * much. So duplicates, rows that are retracted within the tick, and rows that are moved or
 * recomputed must not be reported.
 */
public final class StepBudget implements WorkMeter.Gauge {
  /** Deriving a row takes about as long as this many visits. */
  private static final long DERIVATION_WORK = 4;

  /** Smaller allocations are only counted afterwards. */
  private static final long RESERVED_BYTES_MIN = 256 << 10;

  /** The space for a row in the lists of a step's changes, while one of these lists grows. */
  private static final long LISTED_ROW_BYTES = 24;

  /** Counts the loops of the rules. */
  public final WorkMeter work;

  private final Catalog catalog;
  private final LimitErrors errors;
  private final NodeMemory memory;
  private StepAllowance allowance = StepAllowance.ANY;

  /** The rows that a relation may gain in this tick, including the rows that only move. */
  private long rowsMax = allowance.rows();

  private long movedRows;
  private long tick;
  private long derived;
  private long deleted;
  private long rangeValues;
  private long blobBytesBefore;
  private long writtenBytes;
  private long checks;
  private LongConsumer progress = _ -> {};
  private @Nullable RequestMemory request;
  private final List<Abandonment> abandoned = new ArrayList<>();
  private BooleanSupplier diskOverfull = () -> false;
  private SendGuard sendGuard = SendGuard.NONE;

  public StepBudget(Catalog catalog, LimitErrors errors, NodeMemory memory) {
    this.catalog = catalog;
    this.errors = errors;
    this.memory = memory;
    this.work = new WorkMeter(errors, this, 1);
  }

  /** Starts a step, before its arrivals are added. */
  public void startStep(StepAllowance ofStep) {
    allowance = ofStep;
    derived = 0;
    deleted = 0;
    blobBytesBefore = memory.blobBytes();
    writtenBytes = 0;
    abandoned.clear();
    checks = 0;
    work.startStep(ofStep);
    nextTick();
  }

  /** Replaces the allowance of the running step by a larger one. */
  public void raise(StepAllowance larger) {
    allowance = larger;
    rowsMax = larger.rows() + movedRows;
    work.raise(larger);
  }

  /** Starts counting for another tick. */
  public void nextTick() {
    tick++;
    work.endTick();
    movedRows = 0;
    rowsMax = allowance.rows();
  }

  /** Returns a number that identifies the current tick. */
  long tick() {
    return tick;
  }

  /** Counts a derived row, even if it is a duplicate. */
  public void countDerivation() {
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
    movedRows += rows;
  }

  /** Checks a lower bound on the number of rows that a store gains in this tick. */
  void checkGain(int store, long rows) {
    if (rows > rowsMax) {
      throw errors.rows(Math.min(rowsMax, allowance.rows()), relation(store));
    }
  }

  /** Checks, after a row was added to a table, that the heap has room for another page. */
  void checkRoom(int store, Table table) {
    if (table.top >= Capacity.RETAINED
        && table.isFull()
        && derived > allowance.unwatchedRows()
        && !hasRoom(LISTED_ROW_BYTES * table.top)) {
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

  /** Pages and values need no contiguous space, so they may exceed the allowance by a quarter. */
  private boolean hasRoom(long bytes) {
    return (memory.processBytes() + bytes) / 5 * 4 <= allowance.heapBytes();
  }

  /**
   * Requests get four fifths of the heap, so that a follower has room for what its leader has
   * executed.
   */
  boolean hasRoomForRequest(long bytes) {
    return memory.processBytes() + bytes <= MemoryBudget.rowBytes(wholeHeapBytes());
  }

  /** Returns the new bytes after which a step is {@link #isFull full}. */
  long shareBytes() {
    return MemoryBudget.stepValueBytes(wholeHeapBytes());
  }

  /** The allowance is two thirds of the heap. */
  private long wholeHeapBytes() {
    return allowance.heapBytes() / 2 * 3;
  }

  /** Whether {@code self::full} holds in the next tick. */
  public boolean isFull() {
    return newValueBytes() + writtenBytes > shareBytes()
        || work.isStepFull()
        || !abandoned.isEmpty();
  }

  private long newValueBytes() {
    return memory.blobBytes() - blobBytesBefore;
  }

  /** Counts the work of reading a value. */
  public void countValue(int handle) {
    work.visit(memory.blobLength(handle) / WorkMeter.BYTES_PER_VISIT, 0);
  }

  /** Records that an aggregate or a numbering runs, over this many rows. */
  void enter(int rule, int head, long rows) {
    work.enter(catalog.origin(rule, head));
    work.visit(rows, 0);
  }

  /** Checks the heap before an operator allocates this many bytes at once. */
  void reserve(long bytes) {
    if (bytes >= RESERVED_BYTES_MIN) {
      checkBytes(bytes);
    }
  }

  @Override
  public void check() {
    if (allowance.arrivals() > 0) {
      progress.accept(checks++);
    }
    checkBytes(0);
  }

  private void checkBytes(long more) {
    if (request != null) {
      request.check(more);
    } else if (abandoned.isEmpty() && newValueBytes() + more > 3 * shareBytes() && !hasRoom(more)) {

      throw errors.memory(work.rule());
    }
  }

  @Override
  public long dataSize() {
    return memory.dataSize();
  }

  @Override
  public long surcharge() {
    return DERIVATION_WORK * derived;
  }

  /** Starts a request, which may gain as many rows as if it had arrived alone. */
  void startRequest(long percent, RequestMemory ofRequest) {
    request = ofRequest;
    rowsMax = allowance.rows() / Math.max(1, allowance.arrivals());
    work.startRequest(percent);
  }

  void endRequest() {
    request = null;
    rowsMax = allowance.rows() + movedRows;
    work.endRequest();
  }

  void abandonRequest(Abandonment reason) {
    work.abandonRequest();
    endRequest();
    abandoned.add(reason);
  }

  /** Describes the rule that ran last. Another thread may call this. */
  public Optional<String> runningRule() {
    return errors.describe(work.rule());
  }

  /** Returns the requests that this step has abandoned. */
  public List<Abandonment> abandoned() {
    return abandoned.isEmpty() ? List.of() : List.copyOf(abandoned);
  }

  long requestBytes() {
    return allowance.request().bytes();
  }

  /** Counts the values that a request writes. */
  void countWritten(long bytes) {
    writtenBytes += bytes;
  }

  /** Sets the condition under which requests with large writes must wait. */
  public void watchDisk(BooleanSupplier isOverfull) {
    diskOverfull = isOverfull;
  }

  /** Sets the guard for the messages of deliveries and firings. */
  public void guardSends(SendGuard guard) {
    sendGuard = guard;
  }

  SendGuard sendGuard() {
    return sendGuard;
  }

  /** Sets the listener for each interval of work in a step with arrivals, counted from 0. */
  public void onProgress(LongConsumer listener) {
    progress = listener;
  }

  boolean isDiskOverfull() {
    return diskOverfull.getAsBoolean();
  }

  private String relation(int store) {
    return catalog.shape(store).relation();
  }
}
