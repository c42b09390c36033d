package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.CogroupPlan;
import dev.dedalus.engine.storage.BatchQueue;
import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a {@link CogroupPlan} by recomputing each cogroup that gained or lost a row in the
 * tick.
 *
 * <p>This is fast only while cogroups are small. Once any cogroup exceeds the limit, the operator
 * permanently moves all rows to the tables of their stores, where they are maintained
 * incrementally.
 */
public final class CogroupOperator implements Runnable, RuleScope, MemoryOwner {
  /** Above this size, recomputing a cogroup is slower than incremental maintenance. */
  public static final int ROWS_MAX = 24;

  private final CogroupPlan plan;
  private final NodeStores stores;
  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final Table keys;
  private final int rowsMax;
  private final int[][] keyLeaves;
  private final @Nullable SmallRowSet[] smallSet;
  private final SmallRowSet[] inside;
  private final int[] persistent;
  private final CogroupRows rows;
  private final CogroupOutputs outputs = new CogroupOutputs();
  private Runnable rules = () -> {};
  private int stage;
  private int[] first = {};
  private int[] firstHeld = {};
  private boolean[] isDue = {};
  private boolean[] ends = {};
  private final BatchQueue due = new BatchQueue();
  private final BatchQueue ending = new BatchQueue();
  private int current;

  /** The number of cogroups in the previous tick. */
  private int cogroupsBefore;

  private boolean outgrown;
  private boolean spilled;

  /**
   * Creates an operator without rows.
   *
   * @param persistent the stores that retain every row
   * @param rowsMax the maximum number of rows in a cogroup
   */
  CogroupOperator(
      CogroupPlan plan,
      int[] persistent,
      NodeStores stores,
      StageWorklist worklist,
      LeafCodec codec,
      int rowsMax) {
    this.plan = plan;
    this.persistent = persistent;
    this.rowsMax = rowsMax;
    this.stores = stores;
    this.worklist = worklist;
    this.codec = codec;
    this.keyLeaves = new int[stores.size()][];
    this.smallSet = new SmallRowSet[stores.size()];
    int[][] handles = new int[stores.size()][];
    int widest = 0;
    int keyWidth = 0;
    for (int store : plan.stores()) {
      RowLayout columns = stores.columns(store);
      int[] key = columns.leavesOf(plan.key(store));
      int[] others =
          IntStream.range(0, columns.width())
              .filter(leaf -> Arrays.stream(key).noneMatch(each -> each == leaf))
              .toArray();
      keyLeaves[store] = key;
      keyWidth = key.length;
      handles[store] = columns.handles();
      widest = Math.max(widest, columns.width());
      smallSet[store] = new SmallRowSet(this, worklist, others, columns.width(), rowsMax);
    }
    this.inside = plan.stores().stream().map(store -> smallSet[store]).toArray(SmallRowSet[]::new);
    this.keys = new Table(keyWidth);
    this.rows = new CogroupRows(widest, handles, codec.blobs(), rowsMax);
  }

  public CogroupPlan plan() {
    return plan;
  }

  /** Sets the code that computes one cogroup, and this operator's stage. */
  void run(Runnable by, int in) {
    rules = by;
    stage = in;
  }

  /** Returns a store's rows in the current cogroup, or null if the store is not in this plan. */
  @Override
  public @Nullable SmallRowSet smallSet(int store) {
    return smallSet[store];
  }

  /** Returns the sink through which this plan's own rules derive rows of a store. */
  @Override
  public HeadSink headOf(int store) {
    if (smallSet[store] != null) {
      return smallSet[store];
    }
    int next = stores.current(store);
    return next != store && smallSet[next] != null
        ? entry(next, CogroupRows.KEPT)
        : outputs.holder(stores.headOf(store), stores.columns(store).width());
  }

  /** Creates the operators for the aggregate rules that derive a store. */
  public List<CogroupAggregate> folds(int store) {
    return plan.aggregates().stream()
        .filter(rule -> rule.head() == store)
        .map(rule -> CogroupAggregate.of(rule, this, stores, codec))
        .toList();
  }

  /**
   * Returns the sink through which outside rules derive rows of a store, for this tick or the next.
   */
  HeadSink entry(int store) {
    int of = stores.current(store);
    return entry(of, of == store ? CogroupRows.ARRIVED : CogroupRows.LATER);
  }

  private HeadSink entry(int store, int flag) {
    return new Entry(store, flag, new long[stores.columns(store).width()]);
  }

  /** Adds a derived row; the flag of {@link CogroupRows} says for which tick and by which rules. */
  private void derive(int store, long[] key, int flag) {
    worklist.budget.countDerivation();
    if (flag == CogroupRows.KEPT) {
      put(current, store, key, flag);
    } else if (!spilled) {
      enter(store, key, flag);
      if (outgrown && flag == CogroupRows.ARRIVED) {
        // From now on the lists would accept duplicates.
        spill();
      }
    } else {
      CountedRelation to = stores.rows(store);
      System.arraycopy(key, 0, to.key(), 0, key.length);
      if (flag == CogroupRows.ARRIVED) {
        to.derive();
      } else {
        to.deriveNext();
      }
    }
  }

  private void enter(int store, long[] key, int flag) {
    int[] leaves = keyLeaves[store];
    for (int i = 0; i < leaves.length; i++) {
      keys.key[i] = key[leaves[i]];
    }
    int cogroup = keys.add();
    if (cogroup < 0) {
      cogroup = ~cogroup;
    } else {
      begin(cogroup);
      // Each new cogroup has a new row in one of the stores, for this tick or the next.
      worklist.budget.checkGain(store, (keys.size() - cogroupsBefore) / (2L * inside.length));
    }
    put(cogroup, store, key, flag);
    if (flag == CogroupRows.ARRIVED) {
      compute(cogroup);
    }
    end(cogroup);
  }

  private void begin(int cogroup) {
    if (cogroup >= first.length) {
      int size = Math.max(2 * first.length, 16);
      first = Arrays.copyOf(first, size);
      firstHeld = Arrays.copyOf(firstHeld, size);
      isDue = Arrays.copyOf(isDue, size);
      ends = Arrays.copyOf(ends, size);
    }
    first[cogroup] = Table.NONE;
    firstHeld[cogroup] = Table.NONE;
  }

  private void put(int cogroup, int store, long[] key, int flag) {
    int row = outgrown ? Table.NONE : rows.find(first[cogroup], store, key);
    if (row == CogroupRows.UNKNOWN) {
      outgrow();
    }
    if (row < 0) {
      row = rows.add(store, key, first[cogroup]);
      first[cogroup] = row;
      if (rows.isFull()) {
        worklist.budget.checkRoom(store, usedBytes());
      }
    }
    rows.flag(row, flag);
  }

  private void compute(int cogroup) {
    if (!isDue[cogroup]) {
      isDue[cogroup] = true;
      due.add(cogroup);
      worklist.schedule(stage);
    }
  }

  private void end(int cogroup) {
    if (!ends[cogroup]) {
      ends[cogroup] = true;
      ending.add(cogroup);
    }
  }

  /** Reports that a cogroup has too many rows, which schedules the spill to tables. */
  void outgrow() {
    outgrown = true;
    worklist.schedule(stage);
  }

  @Override
  public void run() {
    IntList changed = due.take();
    for (int i = 0; i < changed.size && !outgrown; i++) {
      int cogroup = changed.items[i];
      isDue[cogroup] = false;
      derive(cogroup);
      end(cogroup);
    }
    if (outgrown && !spilled) {
      spill();
    }
  }

  /** Recomputes a cogroup and retracts its previous results. */
  private void derive(int cogroup) {
    for (SmallRowSet store : inside) {
      store.top = 0;
    }
    boolean any = rows.load(first[cogroup], smallSet);
    int before = firstHeld[cogroup];
    outputs.first = Table.NONE;
    current = cogroup;
    if (any) {
      rules.run();
      retainPersistentRows(cogroup);
    }
    firstHeld[cogroup] = outputs.first;
    outputs.release(before);
  }

  /** Retains all rows of the persistent stores. */
  private void retainPersistentRows(int cogroup) {
    for (int store : persistent) {
      SmallRowSet of = smallSet[store];
      for (int row = 0; row < of.top; row++) {
        System.arraycopy(of.cells, row * of.key.length, of.key, 0, of.key.length);
        put(cogroup, store, of.key, CogroupRows.KEPT);
      }
    }
  }

  /** Moves all rows to the tables of their stores, permanently. */
  private void spill() {
    spilled = true;
    worklist.budget.allowMovedRows((long) cogroupsBefore * rowsMax);
    for (int cogroup : keys.rows()) {
      outputs.release(firstHeld[cogroup]);
      rows.moveTo(stores, first[cogroup]);
      keys.remove(cogroup);
    }
    due.take();
    ending.take();
  }

  /**
   * Ends the tick, dropping the rows that are not retained.
   *
   * @return whether any cogroup has different rows in the next tick
   */
  public boolean endTick() {
    cogroupsBefore = keys.size();
    boolean any = false;
    IntList ended = ending.take();
    for (int i = 0; i < ended.size; i++) {
      int cogroup = ended.items[i];
      ends[cogroup] = false;
      first[cogroup] = rows.endTick(first[cogroup]);
      any |= rows.changes();
      if (first[cogroup] != Table.NONE || firstHeld[cogroup] != Table.NONE) {
        if (rows.changes()) {
          compute(cogroup);
        }
      } else if (!isDue[cogroup]) {
        keys.remove(cogroup);
      }
    }
    return any;
  }

  /** Whether the rows were moved to tables because a cogroup grew too large. */
  public boolean hasSpilled() {
    return spilled;
  }

  /** The rows of all cogroups. */
  public CogroupRows rows() {
    return rows;
  }

  /**
   * Recomputes each cogroup and passes its rows of a store to the consumer. For tests and tools.
   */
  public void forEach(int store, Consumer<SmallRowSet> each) {
    for (int cogroup : keys.rows()) {
      derive(cogroup);
      each.accept(smallSet[store]);
    }
  }

  /** Adds the rows of one store to their cogroups, marked with a flag of {@link CogroupRows}. */
  private final class Entry implements HeadSink {
    private final int store;
    private final int flag;
    private final long[] key;

    Entry(int store, int flag, long[] key) {
      this.store = store;
      this.flag = flag;
      this.key = key;
    }

    @Override
    public long[] key() {
      return key;
    }

    @Override
    public void derive() {
      CogroupOperator.this.derive(store, key, flag);
    }

    @Override
    public void support(int sign) {
      throw new IllegalStateException("an incremental rule outside a cogroup derives its rows");
    }
  }

  @Override
  public long usedBytes() {
    return keys.usedBytes() + keys.size() * (2L * Integer.BYTES + 2) + rows.usedBytes();
  }

  @Override
  public void trim() {
    keys.trim();
    first = Capacity.trim(first, keys.top);
    firstHeld = Capacity.trim(firstHeld, keys.top);
    isDue = Capacity.trim(isDue, keys.top);
    ends = Capacity.trim(ends, keys.top);
    due.trim();
    ending.trim();
    rows.trim();
  }
}
