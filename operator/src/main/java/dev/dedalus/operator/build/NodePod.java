package dev.dedalus.operator.build;

import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import java.util.ArrayList;
import java.util.List;

/**
 * A physical node and its pod.
 *
 * @param node its physical name
 * @param part the part of which the node is a partition
 * @param instance the logical node
 * @param partition its number among the partitions of its part
 * @param pod its name
 */
public record NodePod(String node, PlannedPart part, int instance, int partition, String pod) {
  /** Returns the pods of all nodes of a plan. */
  public static List<NodePod> of(Blueprint blueprint) {
    List<NodePod> pods = new ArrayList<>();
    for (PlannedPart part : blueprint.plan().components()) {
      for (int instance = 0; instance < part.instances(); instance++) {
        String set = blueprint.names().nodes(part.name(), instance);
        for (int partition = 0; partition < part.partitions(); partition++) {
          String node = part.name() + "-" + instance + "-" + partition;
          pods.add(new NodePod(node, part, instance, partition, set + "-" + partition));
        }
      }
    }
    return pods;
  }

  /** Returns the pods of the nodes with a WAL. */
  public static List<NodePod> ofLogged(Blueprint blueprint) {
    return of(blueprint).stream().filter(pod -> pod.part().hasLogs()).toList();
  }
}
