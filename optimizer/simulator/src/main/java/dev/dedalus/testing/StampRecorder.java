package dev.dedalus.testing;

import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.simulation.History;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the values of {@code now} and {@code revision} that the servers of a service use. */
final class StampRecorder {

  static final String EXECUTED = RaftSchema.EXECUTED.qualified();
  static final String SERVED = RaftSchema.SERVED.qualified();

  private static final Set<String> WATCHED =
      Set.of(
          EXECUTED,
          RaftSchema.EXECUTES.qualified(),
          RaftSchema.WITHHELD.qualified(),
          RaftSchema.HANDLED.qualified(),
          RaftSchema.BURIES.qualified(),
          RaftSchema.CURRENT.qualified(),
          RaftSchema.LETTER_OF_ENTRY.qualified(),
          RaftSchema.LACKS_ROOM.qualified(),
          RaftSchema.NOW.qualified(),
          RaftSchema.REVISION.qualified(),
          Relation.ABANDONED);

  private final List<Use> uses = new ArrayList<>();
  private final List<Applied> applied = new ArrayList<>();

  /**
   * A server has applied a transaction.
   *
   * @param background the message or the firing; otherwise the id names a request
   * @param sender the hash of the key that has sent a message
   */
  record Applied(
      Shard shard,
      long index,
      History.RequestId id,
      Optional<Fact> background,
      long sender,
      Stamp stamp,
      boolean isDeadLetter,
      boolean isSkipped) {}

  /** A server has executed a command, or answered a read. */
  record Use(Shard shard, NodeValue server, History.RequestId id, Stamp stamp, boolean isCommand) {}

  /** Returns the listener for one step, which also passes all changes on to another listener. */
  TickListener listen(Shard shard, PhysicalNode node, TickListener next) {
    return new TickListener() {
      private final Map<String, Row> rows = new HashMap<>();

      @Override
      public void constants(Map<String, List<Row>> all) {
        next.constants(all);
      }

      @Override
      public void changed(Catalog.Role role, String relation, Row row, int sign) {
        next.changed(role, relation, row, sign);
        if (role != Catalog.Role.RELATION) {
          return;
        }
        if (sign > 0 && relation.equals(SERVED)) {
          uses.add(
              new Use(
                  shard,
                  node.logical(),
                  new History.RequestId(row.get(0), row.get(1)),
                  new Stamp(number(row, 2), 0),
                  false));
        } else if (sign < 0) {
          rows.remove(relation, row);
        } else if (WATCHED.contains(relation) || relation.startsWith(RouterProtocol.TRIGGER)) {
          rows.put(relation, row);
        }
      }

      @Override
      public void tickEnded() {
        next.tickEnded();
        if (Stream.of(
                RaftSchema.WITHHELD.qualified(),
                RaftSchema.LACKS_ROOM.qualified(),
                Relation.ABANDONED)
            .noneMatch(rows::containsKey)) {
          record(shard, node.logical(), rows);
        }
      }
    };
  }

  private void record(Shard shard, NodeValue server, Map<String, Row> tick) {
    Row executes = tick.get(RaftSchema.EXECUTES.qualified());
    Row entry =
        tick.containsKey(RaftSchema.HANDLED.qualified())
            ? tick.get(RaftSchema.CURRENT.qualified())
            : executes;
    if (entry == null) {
      return;
    }
    History.RequestId id = new History.RequestId(entry.get(1), entry.get(2));
    Row none = Row.of(Value.of(0));
    Stamp stamp =
        new Stamp(
            number(tick.getOrDefault(RaftSchema.NOW.qualified(), none), 0),
            number(tick.getOrDefault(RaftSchema.REVISION.qualified(), none), 0));
    Optional<Fact> background =
        tick.entrySet().stream()
            .filter(one -> one.getKey().startsWith(RouterProtocol.TRIGGER))
            .findFirst()
            .map(one ->
                ServiceModel.withoutClient(
                    one.getKey().substring(RouterProtocol.TRIGGER.length()), one.getValue()));
    Row executed = tick.get(EXECUTED);
    if (executed != null && background.isEmpty()) {
      uses.add(
          new Use(shard, server, id, new Stamp(number(executed, 2), number(executed, 3)), true));
    }
    applied.add(
        new Applied(
            shard,
            number(entry, 0),
            id,
            background,
            tick.containsKey(RaftSchema.LETTER_OF_ENTRY.qualified())
                ? number(tick.get(RaftSchema.LETTER_OF_ENTRY.qualified()), 1)
                : 0,
            stamp,
            tick.containsKey(RaftSchema.BURIES.qualified()),
            executes == null));
  }

  /** Returns the transactions since the last call. */
  List<Applied> takeApplied() {
    List<Applied> taken = List.copyOf(applied);
    applied.clear();
    return taken;
  }

  private static long number(Row row, int column) {
    return ((Value.IntValue) row.get(column)).value();
  }

  /** Returns the uses since the last call. */
  List<Use> take() {
    List<Use> taken = List.copyOf(uses);
    uses.clear();
    return taken;
  }
}
