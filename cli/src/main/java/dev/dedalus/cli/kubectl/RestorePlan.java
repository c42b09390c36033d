package dev.dedalus.cli.kubectl;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ClusterRestore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds the plan into which a backup can be restored. If the active plan has fewer shards than the
 * backup, this sets {@code spec.restore.shards} and waits until the operator has replaced the plan.
 */
record RestorePlan(Cluster cluster, String name, Terminal terminal) {
  private static final Duration WAIT_MAX = Duration.ofMinutes(5);

  /**
   * Returns the name of an active plan with enough shards.
   *
   * @throws CommandException if the operator needs a user's action first, or takes too long
   */
  String await(ProtocolResource protocol, int backupShards) throws CommandException {
    int requested = ClusterRestore.requestedShards(protocol);
    int needed = Math.max(backupShards, requested);
    ProtocolResource current = protocol;
    if (!hasShards(current, needed)
        && cluster.configMap(Restore.record(name, protocol.getMetadata().getUid())).isEmpty()) {
      if (requested < backupShards) {
        cluster.setRestoreShards(name, backupShards);
      }
      terminal.print(
          "%s: the restore needs %s shards; waiting for the operator to start a plan with that many"
              .formatted(name, needed));
      current =
          cluster.await(name, one -> hasShards(one, needed) || obstacle(one).isPresent(), WAIT_MAX);
      if (!hasShards(current, needed)) {
        throw failure(current, needed);
      }
    }
    String active = current.getStatus().activePlan();
    if (active == null) {
      throw CommandException.input(
          "%s has no active plan%s; see %s"
              .formatted(
                  name,
                  obstacle(current).map(why -> ": " + why).orElse(""),
                  cluster.command("dedalus status " + name)));
    }
    return active;
  }

  private CommandException failure(ProtocolResource protocol, int needed) {
    String message = "%s has no plan with %s shards yet: %s; then run this command again";
    return obstacle(protocol)
        .map(why -> CommandException.input(message.formatted(name, needed, why)))
        .orElseGet(() ->
            CommandException.failed(
                message.formatted(
                    name,
                    needed,
                    "the operator did not start one within "
                        + WAIT_MAX.toMinutes()
                        + " minutes; see "
                        + cluster.command("dedalus status " + name))));
  }

  /** The status gets the number of shards when the operator starts the plan's pods. */
  private static boolean hasShards(ProtocolResource protocol, int needed) {
    Integer shards = protocol.getStatus().shards();
    return (shards == null ? 1 : shards) >= needed;
  }

  /** Why the operator will not start a plan for the current spec without a user's action. */
  private static Optional<String> obstacle(ProtocolResource protocol) {
    ProtocolStatus status = protocol.getStatus();
    if (status.observedGeneration() != protocol.getMetadata().getGeneration()) {
      return Optional.empty();
    }
    return status
        .trueCondition(ConditionType.Stalled)
        .or(() -> status.trueCondition(ConditionType.Paused))
        .or(() -> status.trueCondition(ConditionType.Hibernated))
        .map(Condition::message)
        .or(() ->
            Optional.ofNullable(status.proposedPlan())
                .map(_ -> "it is waiting for " + status.waitingFor()));
  }
}
