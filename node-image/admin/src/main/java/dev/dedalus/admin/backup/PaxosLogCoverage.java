package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.value.Value.NodeValue;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the copies of a state machine on {@code lib/paxos} have no gap between a replica's
 * state and the log.
 *
 * <p>Readiness alone does not show this. The other nodes abandon a replica that is cut off, and
 * trim the log past it, but that replica stays ready until it hears from them again. A backup with
 * only that replica would lack acknowledged writes.
 *
 * @param prefix the prefix with which the program includes the library's files, such as {@code
 *     paxos::}
 */
record PaxosLogCoverage(Placement placement, String prefix) {
  private static final String ACCEPTOR = "acceptor";
  private static final String REPLICA = "replica";

  /** A replica's next slot. */
  private static final String POSITION = "at";

  /** The slots below which an acceptor and a replica have trimmed their logs. */
  private static final List<String> TRIM_POINTS = List.of("base", "trimmed");

  /** Returns the check for a program, or empty if the program does not use the library. */
  static Optional<PaxosLogCoverage> of(Placement placement) {
    Set<String> durable = DurableSchema.of(placement).relations().keySet();
    String acceptor = DurableSchema.name(ACCEPTOR, "");
    return durable.stream()
        .filter(name -> name.startsWith(acceptor) && name.endsWith("::accepted"))
        .map(name -> name.substring(acceptor.length(), name.length() - "accepted".length()))
        .filter(prefix -> durable.contains(DurableSchema.name(ACCEPTOR, prefix + "base")))
        .filter(prefix -> durable.contains(DurableSchema.name(REPLICA, prefix + POSITION)))
        .findFirst()
        .map(prefix -> new PaxosLogCoverage(placement, prefix));
  }

  /** Returns the relations that the nodes must report. */
  List<String> relations() {
    return List.of(prefix + POSITION, prefix + TRIM_POINTS.get(0), prefix + TRIM_POINTS.get(1));
  }

  /**
   * Returns a description of the first gap, or empty if there is none.
   *
   * @param unready the logical nodes whose state may be incomplete
   */
  Optional<String> objection(Map<String, CopyReport> reports, Set<NodeValue> unready) {
    long[] position = new long[placement.shards()];
    long[] trimmed = new long[placement.shards()];
    Arrays.fill(trimmed, 1);
    for (PhysicalNode node : placement.nodes()) {
      CopyReport report = reports.get(node.name());
      if (report == null || !List.of(ACCEPTOR, REPLICA).contains(node.component())) {
        continue;
      }
      for (CopyReport.Maximum maximum : report.maxima()) {
        int shard = maximum.shard();
        if (!placement.shardsOf(node).contains(shard)) {
          return Optional.of(node.name() + " has reported shard " + shard + " of another plan");
        }
        if (!maximum.relation().equals(prefix + POSITION)) {
          trimmed[shard] = Math.max(trimmed[shard], maximum.value());
        } else if (node.component().equals(REPLICA) && !unready.contains(node.logical())) {
          position[shard] = Math.max(position[shard], maximum.value());
        }
      }
    }
    for (int shard = 0; shard < position.length; shard++) {
      if (position[shard] < trimmed[shard]) {
        return Optional.of(gap(shard, position[shard], trimmed[shard]));
      }
    }
    return Optional.empty();
  }

  private String gap(int shard, long position, long trimmed) {
    return "the other replicas%s have only reached slot %d, and the log is trimmed below slot %d"
        .formatted(placement.shards() > 1 ? " of shard " + shard : "", position, trimmed);
  }
}
