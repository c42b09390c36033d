package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.StepBatchBuilder;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes rules, aggregates, outputs, timers and registers to the changes of the stores that
 * they read.
 */
public final class DeltaWiring {
  private final StepRules given;
  private final NodeStores stores;
  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final OutgoingMessages outgoing;
  private final StepBatchBuilder batchBuilder;
  private final List<IncrementalOutput> sends = new ArrayList<>();
  private final List<TransientOutput> sent = new ArrayList<>();
  private final Map<String, Table> seen = new HashMap<>();
  private final CompiledTimers timers;
  private List<TimerRowChange> standing = new ArrayList<>();
  private boolean isTimed;

  public DeltaWiring(
      StepRules given,
      JoinPlans joins,
      NodeStores stores,
      CompiledRuleSet code,
      LeafCodec codec,
      StageWorklist worklist,
      OutgoingMessages outgoing,
      StageSchedule schedule,
      StepBatchBuilder batchBuilder,
      CompiledTimers timers) {
    this.timers = timers;
    this.batchBuilder = batchBuilder;
    this.given = given;
    this.stores = stores;
    this.codec = codec;
    this.worklist = worklist;
    this.outgoing = outgoing;
    for (int store = 0; store < stores.size(); store++) {
      if (stores.owner(store) instanceof CountedRelation rows) {
        List<DeltaListener> by = new ArrayList<>(schedule.marks(store));
        int number = store;
        boolean isRead = joins.incremental().stream().anyMatch(start -> start.store() == number);
        Role role = given.catalog().shape(store).role();
        if (by.isEmpty() && role != Role.STANDING && role != Role.SEND) {
          stores.allowCompaction(store);
        }
        addOthers(store, rows, by);
        rows.propagateTo(new DeltaDispatcher(isRead ? code.readersOf(store) : null, store, by));
      } else if (stores.owner(store) instanceof AggregateInput input) {
        input.propagateTo(new DeltaDispatcher(null, store, schedule.marks(store)));
      } else if (stores.owner(store) instanceof TransientOutput once) {
        sent.add(once);
      }
    }
  }

  private void addOthers(int store, CountedRelation rows, List<DeltaListener> by) {
    Catalog.Shape shape = given.catalog().shape(store);
    if (shape.role() == Role.SEND && given.gates().handedOver().contains(shape.relation())) {
      by.add((row, sign) -> batchBuilder.change(shape.relation(), row(store, row), sign));
    } else if (shape.role() == Role.SEND) {
      IncrementalOutput messages =
          new IncrementalOutput(rows, store, stores.isToClients(store), outgoing);
      sends.add(messages);
      by.add(messages);
    } else if (shape.role() == Role.STANDING) {
      by.add(waiting(store));
    }
    for (StepRules.FirstRows first : given.firstRows()) {
      if (first.rows() == store) {
        by.add(firstRows(rows.table, first));
      }
    }
    RegisterRelation register = stores.registerOf(store);
    if (register != null) {
      by.add((row, sign) -> {
        if (sign > 0) {
          register.offer(rows.table.page(row), rows.table.offset(row));
        }
      });
    }
  }

  /** Passes changes to a keyed timer, or collects them if the caller runs the timers. */
  private DeltaListener waiting(int store) {
    String name = given.catalog().shape(store).relation();
    int keySize = given.catalog().keySize(name);
    DeltaListener timer = timers.add(name, row -> row(store, row).slice(0, keySize));
    return (row, sign) -> {
      if (isTimed) {
        timer.onDelta(row, sign);
      } else {
        standing.add(TimerRowChange.of(name, keySize, row(store, row), sign > 0));
      }
    };
  }

  /** Switches to running the keyed timers in the engine. */
  public CompiledTimers time() {
    isTimed = true;
    return timers;
  }

  /** Whether the engine runs the keyed timers. */
  boolean isTimed() {
    return isTimed;
  }

  private Row row(int store, int row) {
    RowLayout columns = stores.columns(store);
    Table table = stores.table(store);
    return codec.row(columns, 0, columns.types().size(), table.page(row), table.offset(row));
  }

  /** Derives each inserted row as {@code new}, except the rows that the node started with. */
  private DeltaListener firstRows(Table table, StepRules.FirstRows first) {
    HeadSink fresh = stores.headOf(first.fresh());
    Table known = new Table(table.width);
    seen.put(first.seen(), known);
    return (row, sign) -> {
      if (sign > 0 && !worklist.isPreloading()) {
        long[] cells = table.page(row);
        int from = table.offset(row);
        if (!worklist.isFirst() || known.find(cells, from) == Table.NONE) {
          fresh.derive(cells, from);
        }
      }
    };
  }

  /** Records an initial fact that only marks a row as not new, and returns whether it is one. */
  public boolean recordIfSeen(Fact fact) {
    Table known = seen.get(fact.relation());
    if (known == null) {
      return false;
    }
    codec.write(fact.row(), known.key);
    known.add();
    return true;
  }

  /** Returns the initial rows that are not new, or null if a rule computes this. */
  public @Nullable Table seen(String relation) {
    return seen.get(relation);
  }

  /** Discards the initial rows that are not new, which only the first tick reads. */
  public void endFirstStep() {
    for (Table known : seen.values()) {
      known.clear();
      known.trim();
    }
  }

  /** Resets the outputs after the messages of a step were sent. */
  public void endStep() {
    sends.forEach(IncrementalOutput::endStep);
    sent.forEach(TransientOutput::clear);
  }

  /** Returns and clears the collected changes to the rows of keyed timers. */
  public List<TimerRowChange> takeStanding() {
    List<TimerRowChange> taken = standing;
    standing = new ArrayList<>();
    return taken;
  }
}
