package dev.dedalus.operator.volumes;

import dev.dedalus.operator.build.NodePod;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.Contact;
import dev.dedalus.operator.replicas.DataState;
import dev.dedalus.operator.replicas.ReplicaGroup;
import dev.dedalus.value.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers in the volume record that all members of a group have been without their data at the
 * same time. Nodes from before 0.6.0 then found an empty group, which every later image reports as
 * intact. Only this entry keeps the loss in the status until a user accepts it.
 *
 * @param hasOldPods whether the pods are from before 0.6.0; later ones wait for a decision
 */
record TotalLoss(Assessment assessment, boolean hasOldPods) {
  private static final int ID_BYTES = 6;

  /** The ID of the loss that a node's group has suffered. */
  static Optional<String> id(VolumeRecord record, VolumeSet.Member member) {
    return record.get(key(member.node()));
  }

  private static String key(String node) {
    return "total-loss." + node;
  }

  /** Adds the new losses, and removes the accepted ones once their nodes run. */
  VolumeRecord update(VolumeRecord record, Instant now) {
    VolumeRecord updated = record;
    for (ReplicaGroup group : assessment.groups()) {
      List<NodePod> durable = group.pods().filter(pod -> pod.part().hasLogs()).toList();
      String id = durable.isEmpty() ? null : next(record, group, durable.getFirst().node(), now);
      for (NodePod pod : durable) {
        updated = updated.has(key(pod.node()), id) ? updated : updated.with(key(pod.node()), id);
      }
    }
    return updated;
  }

  private @Nullable String next(VolumeRecord record, ReplicaGroup group, String node, Instant now) {
    Optional<String> known = record.get(key(node));
    if (known.isPresent()) {
      boolean isOver =
          record.isAccepted(known.get())
              && group.pods().allMatch(pod -> assessment.contact(pod) != Contact.DOWN);
      return isOver ? null : known.get();
    }
    boolean isNew =
        hasOldPods
            && assessment.copies(group) == 0
            && group
                .pods()
                .flatMap(pod -> assessment.loss(pod).stream())
                .noneMatch(DataState.Lost::isAccepted);
    return isNew ? Sha256.hex(record.name() + "/" + node + "/" + now, ID_BYTES) : null;
  }
}
