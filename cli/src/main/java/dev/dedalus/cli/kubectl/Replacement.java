package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.backup.LogCoverage;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.SnapshotClient;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether a node's volume may be deleted without losing acknowledged writes. */
final class Replacement {
  private static final Set<String> CHANGING_PLAN =
      Set.of(Reason.Moving.name(), Reason.Replacing.name(), Reason.InterruptionAhead.name());

  private static final Set<String> PARTITIONED =
      Set.of(Reason.PodsIsolated.name(), Reason.QuorumUnreachable.name());

  private Replacement() {}

  /**
   * Refuses while the plan changes, because the nodes may then be copied or still lack their state.
   * A migration that only waits for unready pods may need the replacement to continue.
   */
  static void requireStablePlan(String protocol, ProtocolStatus status) throws CommandException {
    MigrationStatus migration = status.migration();
    boolean isChanging =
        migration == null
            ? status
                .trueCondition(ConditionType.Reconciling)
                .map(Condition::reason)
                .filter(CHANGING_PLAN::contains)
                .isPresent()
            : !migration.hasStage(MigrationStatus.Stage.WaitingForOldPods);
    if (isChanging) {
      throw CommandException.input(
          "%s is changing its plan or its pods (%s); wait for the change, or revert it"
              .formatted(protocol, status.waitingFor()));
    }
  }

  /** Refuses during a network partition, in which a ready peer may lack the latest writes. */
  static void requireConnectedPods(String protocol, ProtocolStatus status) throws CommandException {
    Optional<Condition> partition =
        status
            .trueCondition(ConditionType.Degraded)
            .filter(degraded -> PARTITIONED.contains(degraded.reason()));
    if (partition.isPresent()) {
      throw CommandException.input(
          "no volume of %s is replaced while %s".formatted(protocol, partition.get().message()));
    }
  }

  /**
   * Refuses unless the node's peers can rebuild its state.
   *
   * @param isUp whether a node is ready, and neither its pod nor its volume is being deleted
   */
  static void requireRecoverable(
      Placement placement, PhysicalNode node, Predicate<PhysicalNode> isUp)
      throws CommandException {
    if (!WalSchema.isLogged(placement, node)) {
      throw CommandException.input(node.name() + " has no volume; delete its pod to restart it");
    }
    if (!placement.recoversFromPeers(placement.part(node.part()))) {
      throw CommandException.input(
          ("the component %s does not declare `recovers from peers`, so the data of %s would be"
                  + " lost; restore a backup instead")
              .formatted(node.component(), node.name()));
    }
    List<PhysicalNode> peers =
        placement.nodes().stream()
            .filter(other -> other.component().equals(node.component()))
            .filter(other -> other.instance() != node.instance())
            .filter(other -> placement.shardsOf(other).overlaps(placement.shardsOf(node)))
            .toList();
    List<PhysicalNode> down = peers.stream().filter(isUp.negate()).toList();
    long logicalNodesDown = 1 + down.stream().map(PhysicalNode::instance).distinct().count();
    int survives = placement.program().component(node.component()).survives();
    // A component that survives no failure has stopped already, and all its other copies are
    // intact.
    boolean isOnlyFailure = !peers.isEmpty() && down.isEmpty() && !isUp.test(node);
    if (logicalNodesDown > survives && !isOnlyFailure) {
      String names = down.stream().map(PhysicalNode::name).collect(Collectors.joining(", "));
      throw CommandException.input(
          "replacing %s would leave %s of the logical nodes of %s down, but it survives %s%s"
              .formatted(
                  node.name(),
                  logicalNodesDown,
                  node.component(),
                  survives,
                  down.isEmpty()
                      ? ""
                      : "; first recover "
                          + names
                          + ", or see docs/operate/failures.md#loss-of-a-quorum"));
    }
  }

  /**
   * Repeats {@link #requireRecoverable} with the nodes' own answers, because the pods of a dead
   * host stay ready for about a minute.
   *
   * @param ready the state transfer ports of the nodes that are up
   */
  static void requireRespondingPeers(
      Placement placement, PhysicalNode node, Map<String, Endpoint> ready) throws CommandException {
    Set<String> silent = new TreeSet<>();
    try {
      requireRecoverable(
          placement,
          node,
          other -> {
            Endpoint port = ready.get(other.name());
            if (port != null && !responds(other, port)) {
              silent.add(other.name());
            }
            return port != null && !silent.contains(other.name());
          });
    } catch (CommandException refused) {
      throw CommandException.input(
          "%s. These nodes are ready, but do not respond: %s"
              .formatted(refused.getMessage(), String.join(", ", silent)));
    }
  }

  private static boolean responds(PhysicalNode node, Endpoint port) {
    try {
      // The ping limits the wait for a frozen process, and only the greeting needs an answer.
      SnapshotClient.ping(node.name(), port);
      SnapshotClient.connect(node.name(), port).close();
      return true;
    } catch (IOException silent) {
      return false;
    }
  }

  /**
   * Refuses if the node is a replica with a log position, and its peers are behind the trimmed log.
   *
   * @param running the state transfer ports of the nodes that are up
   */
  static void requireNoLogGap(Placement placement, PhysicalNode node, Map<String, Endpoint> running)
      throws CommandException {
    Optional<LogCoverage> coverage = LogCoverage.of(placement);
    try {
      Optional<String> gap =
          coverage.isEmpty() ? Optional.empty() : coverage.get().objectionToLosing(node, running);
      if (gap.isPresent()) {
        throw CommandException.input(
            "%s may hold the only copy of acknowledged writes: %s; let them catch up first"
                .formatted(node.name(), gap.get()));
      }
    } catch (IOException silent) {
      throw CommandException.failed(
          "cannot check that the other replicas can rebuild %s: %s"
              .formatted(node.name(), Causes.describe(silent)));
    }
  }
}
