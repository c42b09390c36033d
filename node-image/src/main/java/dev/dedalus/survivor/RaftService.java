package dev.dedalus.survivor;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.transfer.Backup;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A plan whose only durable state is that of one Raft component: {@code lib/raft} under any prefix,
 * or {@code raft} of library revision 3.
 */
public record RaftService(Plan plan, ReplicatedLog log) {
  private static final Map<RaftSchema, String> COLUMNS =
      Map.of(
          RaftSchema.TERM, "term",
          RaftSchema.FLOOR, "last",
          RaftSchema.INSTALLING, "",
          RaftSchema.TAIL, "index term volume",
          RaftSchema.LOG, "index term volume x");

  /**
   * Recognizes a Raft service by its tables.
   *
   * @throws IOException if the plan is not one; the message says why
   */
  public static RaftService of(Plan plan) throws IOException {
    List<ReplicatedLog> logs = ReplicatedLog.of(plan.program());
    if (logs.size() != 1
        || plan.placement().gates().stream().anyMatch(gate -> gate.isLogged() || gate.isJoint())
        || !new RaftService(plan, logs.getFirst()).hasRaftTables()) {
      throw new IOException("its program is not a durable service on one Raft log");
    }
    for (PhysicalNode node : Backup.nodes(plan)) {
      if (!node.component().equals(logs.getFirst().component())) {
        throw new IOException(
            "component " + node.component() + " has durable state outside the Raft log");
      }
    }
    return new RaftService(plan, logs.getFirst());
  }

  private boolean hasRaftTables() {
    return COLUMNS.entrySet().stream()
        .allMatch(expected -> {
          Relation found = component().relations().get(table(expected.getKey()));
          return found != null
              && component().keeps(found.name())
              && String.join(" ", found.columns().stream().map(Relation.Column::name).toList())
                  .equals(expected.getValue());
        });
  }

  Component component() {
    return plan.program().component(log.component());
  }

  /** Returns the program's name for a table of the library. */
  String table(RaftSchema relation) {
    return prefix() + relation.local();
  }

  /** Returns the prefix under which the program includes the library. */
  String prefix() {
    return TableRoles.prefix(log.position());
  }

  /** Whether the log entries have times, from which the servers derive revisions. */
  boolean hasClock() {
    return component()
        .relations()
        .keySet()
        .containsAll(List.of(table(RaftSchema.REVISION), table(RaftSchema.REVISION_LEAD)));
  }

  /** Whether there are several shards, and a channel on which they can send to each other. */
  public boolean exchangesMessages() {
    return plan.placement().shards() > 1
        && !ServiceContract.of(plan.program()).handlers().values().stream()
            .allMatch(Handler::isTimer);
  }
}
