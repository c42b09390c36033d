package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.resource.RestoreConfigMap;
import java.io.IOException;

/**
 * The ConfigMap that records that all nodes have received the backup. Pods read it when they start,
 * and it is deleted with the protocol.
 *
 * @param planShards the number of shards of the plan that receives the backup
 */
record RestoreRecord(Cluster cluster, ProtocolResource protocol, String backup, int planShards)
    implements RestoreCoordinator.Completion {
  @Override
  public boolean isComplete() throws IOException {
    try {
      return cluster.configMap(name()).isPresent();
    } catch (CommandException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  @Override
  public void complete() throws IOException {
    requirePlanStays();
    try {
      cluster.create(RestoreConfigMap.of(protocol, backup));
    } catch (CommandException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  /** The operator replaces a plan with too few shards for as long as the record is missing. */
  private void requirePlanStays() throws IOException {
    String name = protocol.getMetadata().getName();
    try {
      if (RestorePlan.requestedShards(cluster.protocol(name)) > planShards) {
        throw new IOException(
            "spec.restore.shards of "
                + name
                + " was raised during the restore; run this command again");
      }
    } catch (CommandException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  private String name() {
    return Restore.record(protocol.getMetadata().getName(), protocol.getMetadata().getUid());
  }
}
