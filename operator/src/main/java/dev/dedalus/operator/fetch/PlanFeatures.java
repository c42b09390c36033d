package dev.dedalus.operator.fetch;

import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.RecentFeatures;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;

/** Names the features for which a stored plan needs the operator's own node image. */
public final class PlanFeatures {
  private PlanFeatures() {}

  /**
   * Returns a sentence to append to a message, or an empty string if the plan has no such feature.
   * It reads and checks the plan's program, so call it only after an image has rejected the plan.
   */
  public static String hint(KubernetesClient client, String namespace, String plan) {
    ConfigMap map = client.configMaps().inNamespace(namespace).withName(plan).get();
    return map == null ? "" : hint(map);
  }

  /** Returns the hint for a ConfigMap that has already been read. */
  public static String hint(ConfigMap map) {
    List<String> features = features(map);
    return features.isEmpty()
        ? ""
        : ". The plan needs the image of the operator's version for " + String.join(", ", features);
  }

  private static List<String> features(ConfigMap map) {
    try {
      return RecentFeatures.ofPlan(new PackedPlan(map).text());
    } catch (IOException | PlanFormatException _) {
      // The message that the hint belongs to already says that the plan is unreadable.
      return List.of();
    }
  }
}
