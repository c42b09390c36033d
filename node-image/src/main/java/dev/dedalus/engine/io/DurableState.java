package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.DeltaWiring;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.Preloader;
import dev.dedalus.engine.operators.RegisterRelation;
import dev.dedalus.engine.operators.RetentionTracker;
import dev.dedalus.engine.operators.RowStates;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Connects the durable relations of a node to its write-ahead log. It loads the recovered rows
 * before the first step, logs later changes, and writes snapshots.
 */
public final class DurableState implements DurableRowSink {
  /**
   * Deleted rows keep their memory until they are propagated. That happens when they exceed both
   * this size and a share of the loaded rows, so that its cost is amortized.
   */
  private static final int DELETED_BYTES_MIN = 256 * 1024;

  private static final int DELETED_SHARE = 16;

  /** The least that a row occupies in a table, beyond its encoded size. */
  private static final int ROW_OVERHEAD_BYTES = 24;

  private final List<LoggedRelation> relations;
  private final List<DurableRows> rows = new ArrayList<>();
  private final NodeStores stores;
  private final int[] numbers;
  private final int firstNumber;
  private final Runnable sweep;
  private final Preloader preloader;
  private final List<RetentionTracker> loaded = new ArrayList<>();
  private long loadedBytes;
  private long loadedBytesMax;
  private long deletedBytes;
  private boolean hasUnpropagatedRows;

  /**
   * Attaches to the stores of a node that has not started.
   *
   * @param firstNumber the number in the log of the shard's first relation
   * @param sweep frees the unreferenced blobs
   */
  public DurableState(
      List<LoggedRelation> relations,
      int firstNumber,
      ChangeBuffer changes,
      NodeStores stores,
      Catalog catalog,
      LeafCodec codec,
      Preloader preloader,
      Runnable sweep) {
    this.preloader = preloader;
    this.sweep = sweep;
    this.firstNumber = firstNumber;
    this.relations = relations;
    this.stores = stores;
    this.numbers = new int[relations.size()];
    for (int i = 0; i < numbers.length; i++) {
      LoggedRelation kept = relations.get(i);
      int store = Objects.requireNonNull(catalog.known(kept.relation().name()));
      DurableRows of =
          new DurableRows(
              firstNumber + i, new WireRowCodec(kept.relation(), codec), codec.blobs(), changes);
      numbers[i] = store;
      rows.add(of);
      RegisterRelation register = stores.registerOf(store);
      CogroupOperator cogroups = stores.cogroupsOf(store);
      if (register != null) {
        register.retention.logTo(of);
        of.defer(register.top().table);
      } else if (stores.input(store) instanceof CountedRelation counted) {
        counted.retention.logTo(of);
        // A row that moves from a cogroup to the table is in the log already.
        if (cogroups == null) {
          of.defer(counted.table);
        }
      }
      if (cogroups != null) {
        cogroups.rows().logTo(store, of);
      }
      if (preloader.isPreloaded(kept.relation().name())) {
        preload(store, of);
      }
    }
  }

  private void preload(int store, DurableRows of) {
    RegisterRelation register = stores.registerOf(store);
    if (register != null) {
      of.loadInto(register);
      loaded.add(register.retention);
      stores.memory().markPreloaded(register.top());
    } else {
      of.loadInto(stores.rows(store));
      loaded.add(stores.rows(store).retention);
      stores.memory().markPreloaded(stores.rows(store));
    }
  }

  @Override
  public void row(int relation, boolean comes, WireInput row) throws MalformedFrameException {
    if (comes && loadedBytesMax > DELETED_BYTES_MIN && loadedBytes < loadedBytesMax / 4) {
      releaseCapacity();
    }
    long bytes = (long) row.left() + ROW_OVERHEAD_BYTES;
    rows.get(relation - firstNumber).start(comes, row);
    hasUnpropagatedRows = true;
    loadedBytes = Math.max(0, loadedBytes + (comes ? bytes : -bytes));
    loadedBytesMax = Math.max(loadedBytesMax, loadedBytes);
    deletedBytes += comes ? 0 : bytes;
    // The log can hold many times more bytes than the state that it leads to.
    if (deletedBytes > Math.max(DELETED_BYTES_MIN, loadedBytes / DELETED_SHARE)
        || deletedBytes > MemoryBudget.PROCESS.recoveryBytes()) {
      endBatch();
    }
  }

  /**
   * Shrinks the tables after a large deletion. The next row would otherwise take the place of the
   * last deleted one, and keep all space before that place allocated.
   */
  private void releaseCapacity() {
    endBatch();
    stores.memory().trim();
    loadedBytesMax = loadedBytes;
  }

  @Override
  public void endBatch() {
    if (takeBatch()) {
      preloader.propagateBeforeStep(size());
      sweep.run();
      // Later rows may need the space that the node had released when it wrote them.
      stores.memory().compactFully();
      rows.forEach(DurableRows::compactStaged);
    }
  }

  /** Like {@link #endBatch}, at the beginning of the first step. */
  public void finishLoading() {
    if (takeBatch()) {
      preloader.propagate();
    }
  }

  private boolean takeBatch() {
    if (!hasUnpropagatedRows) {
      return false;
    }
    hasUnpropagatedRows = false;
    deletedBytes = 0;
    rows.forEach(DurableRows::promoteStaged);
    return true;
  }

  /** The names of the relations. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>();
    relations.forEach(kept -> names.add(kept.relation().name()));
    return names;
  }

  /** Returns the number of recovered rows, before the first step. */
  public long size() {
    return stagedRows() + loaded.stream().mapToLong(RetentionTracker::count).sum();
  }

  /** Returns the number of recovered rows that the first step must insert. */
  public long stagedRows() {
    return rows.stream().map(DurableRows::staged).mapToLong(DurableState::size).sum();
  }

  private static long size(@Nullable Table staged) {
    return staged == null ? 0 : staged.size();
  }

  /** Returns the heap space of the staged rows, without their blobs; 0 after the first step. */
  public long stagedBytes() {
    long bytes = 0;
    for (DurableRows of : rows) {
      Table staged = of.staged();
      bytes += staged == null ? 0 : staged.usedBytes();
    }
    return bytes;
  }

  /** Feeds the staged rows to the first tick, where {@code new} does not match them. */
  public void begin(StepRules given, DeltaWiring wiring) {
    for (int i = 0; i < numbers.length; i++) {
      Table staged = rows.get(i).staged();
      if (staged != null) {
        String relation = relations.get(i).relation().name();
        Optional<String> seen = given.seen(relation);
        Table known = seen.map(wiring::seen).orElse(null);
        if (known != null) {
          copy(staged, known);
        } else {
          seen.map(stores::arrivals).ifPresent(head -> copy(staged, head));
        }
        // This comes last because a register retains a row at once, removing it from "staged".
        copy(staged, Objects.requireNonNull(stores.arrivals(relation)));
      }
    }
  }

  private static void copy(Table rows, HeadSink to) {
    for (int row : rows.rows()) {
      to.derive(rows.page(row), rows.offset(row));
    }
  }

  private static void copy(Table rows, Table to) {
    for (int row : rows.rows()) {
      to.add(rows.page(row), rows.offset(row));
    }
  }

  /** Logs the remaining changes of a step. Call this before rows or blobs are moved or freed. */
  public void endStep() {
    rows.forEach(DurableRows::endStep);
  }

  /** Completes recovery after the first step. */
  public void endStart() {
    rows.forEach(DurableRows::endStart);
  }

  /** Writes a snapshot between steps. Before the first step, it consists of the recovered rows. */
  public void handOut(DurableRowSink to) throws MalformedFrameException {
    endBatch();
    for (int i = 0; i < numbers.length; i++) {
      DurableRows of = rows.get(i);
      Table staged = of.staged();
      if (staged != null) {
        for (int row : staged.rows()) {
          of.handOut(staged.page(row), staged.offset(row), to);
        }
      }
      handOut(of, numbers[i], to);
    }
  }

  private void handOut(DurableRows of, int store, DurableRowSink to)
      throws MalformedFrameException {
    RegisterRelation register = stores.registerOf(store);
    if (register != null) {
      handOut(of, register.top(), RowStates.PRESENT, to);
    } else if (stores.input(store) instanceof CountedRelation counted) {
      handOut(of, counted, RowStates.CARRIED, to);
    }
    CogroupOperator cogroups = stores.cogroupsOf(store);
    if (cogroups != null) {
      for (int from : cogroups.rows().retainedOffsets(store)) {
        of.handOut(cogroups.rows().cells(), from, to);
      }
    }
  }

  private static void handOut(DurableRows of, CountedRelation from, int flag, DurableRowSink to)
      throws MalformedFrameException {
    for (int row : from.table.rows()) {
      if (from.states.has(row, flag)) {
        of.handOut(from.table.page(row), from.table.offset(row), to);
      }
    }
  }
}
