package dev.dedalus.operator.build;

import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import java.util.ArrayList;
import java.util.List;

/**
 * Which pod a node is.
 *
 * @param node its physical name
 * @param part that it is a partition of
 * @param instance the logical node
 * @param partition its number among the partitions of its part
 * @param pod its name
 */
public record NodePod(String node, PlannedPart part, int instance, int partition, String pod) {
  /** All of a plan. */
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

  /** Those of nodes that have a log. */
  public static List<NodePod> ofLogged(Blueprint blueprint) {
    return of(blueprint).stream().filter(pod -> pod.part().hasLogs()).toList();
  }
}
