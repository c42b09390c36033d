package dev.dedalus.engine;

import dev.dedalus.evaluate.Catalog;
import dev.dedalus.evaluate.Catalog.Role;
import dev.dedalus.evaluate.Handover;
import dev.dedalus.evaluate.Standing;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What happens when rows that stand come and go, store by store. */
final class Followers {
  private final StepRules given;
  private final Stores stores;
  private final Codec codec;
  private final Turns turns;
  private final Outgoing outgoing;
  private final Handover handover;
  private final List<StandingSends> sends = new ArrayList<>();
  private final List<Sends> sent = new ArrayList<>();
  private final Map<String, Table> seen = new HashMap<>();
  private final CompiledTimers timers;
  private List<Standing> standing = new ArrayList<>();
  private boolean isTimed;

  Followers(
      StepRules given,
      Joins joins,
      Stores stores,
      RuleCode code,
      Codec codec,
      Turns turns,
      Outgoing outgoing,
      Schedule schedule,
      Handover handover,
      CompiledTimers timers) {
    this.timers = timers;
    this.handover = handover;
    this.given = given;
    this.stores = stores;
    this.codec = codec;
    this.turns = turns;
    this.outgoing = outgoing;
    for (int store = 0; store < stores.size(); store++) {
      if (stores.owner(store) instanceof Rows rows) {
        List<Follower> by = new ArrayList<>(schedule.marks(store));
        int number = store;
        boolean isRead = joins.standing().stream().anyMatch(start -> start.store() == number);
        addOthers(store, rows, by);
        rows.follow(new Consequences(isRead ? code : null, store, by));
      } else if (stores.owner(store) instanceof Members members) {
        members.follow(new Consequences(null, store, schedule.marks(store)));
      } else if (stores.owner(store) instanceof Sends once) {
        sent.add(once);
      }
    }
  }

  private void addOthers(int store, Rows rows, List<Follower> by) {
    Catalog.Shape shape = given.catalog().shape(store);
    if (shape.role() == Role.SEND && given.gates().handedOver().contains(shape.relation())) {
      by.add((row, sign) -> handover.change(shape.relation(), row(store, row), sign));
    } else if (shape.role() == Role.SEND) {
      StandingSends messages = new StandingSends(rows, store, stores.isToClients(store), outgoing);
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
    Register register = stores.registerOf(store);
    if (register != null) {
      by.add((row, sign) -> {
        if (sign > 0) {
          register.offer(rows.table.cells, row * rows.table.width);
        }
      });
    }
  }

  /** Tells a keyed timer of its rows, or those who ask where none runs. */
  private Follower waiting(int store) {
    String name = given.catalog().shape(store).relation();
    int keySize = given.catalog().keySize(name);
    Follower timer = timers.add(name, row -> row(store, row).slice(0, keySize));
    return (row, sign) -> {
      if (isTimed) {
        timer.follow(row, sign);
      } else {
        standing.add(Standing.of(name, keySize, row(store, row), sign > 0));
      }
    };
  }

  /** The keyed timers run from now on. */
  CompiledTimers time() {
    isTimed = true;
    return timers;
  }

  private Row row(int store, int row) {
    Columns columns = stores.columns(store);
    Table table = stores.table(store);
    return codec.row(columns, 0, columns.types().size(), table.cells, row * table.width);
  }

  /** What comes is new, but for what the node has started with. */
  private Follower firstRows(Table table, StepRules.FirstRows first) {
    Head fresh = stores.headOf(first.fresh());
    Table known = new Table(table.width);
    seen.put(first.seen(), known);
    return (row, sign) -> {
      if (sign > 0) {
        int from = row * table.width;
        if (!turns.isFirst() || known.find(table.cells, from) == Table.NONE) {
          fresh.derive(table.cells, from);
        }
      }
    };
  }

  /** Whether a fact only says what is not new at the start, and is remembered. */
  boolean isSeen(Fact fact) {
    Table known = seen.get(fact.relation());
    if (known == null) {
      return false;
    }
    codec.write(fact.row(), known.key);
    known.add();
    return true;
  }

  /** The rows of such a relation that are not new; null: a rule asks for them. */
  @Nullable Table seen(String relation) {
    return seen.get(relation);
  }

  /** The messages of a step have left. */
  void endStep() {
    sends.forEach(StandingSends::endStep);
    sent.forEach(Sends::clear);
  }

  /** Takes how the rows that keyed timers wait for have changed. */
  List<Standing> takeStanding() {
    List<Standing> taken = standing;
    standing = new ArrayList<>();
    return taken;
  }
}
