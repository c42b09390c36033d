package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.util.Optional;

/** Transfers the durable state of one plan's nodes to the nodes of the next plan. */
public interface StateTransfer {
  /**
   * Copies the state of the running nodes, which continue to serve, to the nodes of the next plan.
   *
   * @param processes identifies the processes of both plans; a restart invalidates the copy
   * @throws IOException if the copy failed; it can be retried
   */
  void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
      throws IOException;

  /** Whether the next plan's nodes have a copy that lacks only the latest changes. */
  boolean isPrepared(Blueprint to, String processes);

  /**
   * Tells the nodes to start processing with the state that they received.
   *
   * @throws IOException if a node cannot be reached; it can be retried
   */
  void release(KubernetesClient client, Blueprint to) throws IOException;

  /** Returns how far the copy to a plan has come; empty if none has begun. */
  default Optional<PreCopyTransfer.Progress> progress(Blueprint to) {
    return Optional.empty();
  }

  /** Returns the cutover that follows a copy. */
  Fencing fencing();

  /** Drops any transfer that was prepared for this protocol. */
  void abandon(ResourceID protocol);
}
