package dev.dedalus.operator.fetch;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.Set;

/**
 * The API server's refusal of a StatefulSet's pod. It accepts a template without running the
 * admission of pods, so only the creation of a pod shows what the namespace forbids.
 */
public record PodRefusal(String message) {
  private static final int CONFLICT = 409;

  /** Errors that say nothing about the pod: a lost login, a deleted namespace, and overload. */
  private static final Set<Integer> UNRELATED = Set.of(401, 404, 429);

  /**
   * Asks in a dry run whether the API server would create a pod as the StatefulSet controller does.
   * A failing webhook counts as a refusal, because it fails the controller's request too.
   */
  public static Optional<PodRefusal> ask(KubernetesClient client, StatefulSet set, int ordinal) {
    try {
      client.resource(pod(set, ordinal)).dryRun().create();
      return Optional.empty();
    } catch (KubernetesClientException refusal) {
      if (refusal.getCode() == CONFLICT) {
        // The API server looks for the name only after the pod has been admitted.
        return Optional.empty();
      }
      if (refusal.getStatus() == null || UNRELATED.contains(refusal.getCode())) {
        throw refusal;
      }
      return Optional.of(new PodRefusal(String.valueOf(refusal.getStatus().getMessage())));
    }
  }

  /**
   * Whether only a full ResourceQuota refuses the pod. Quotas are the last step of the admission,
   * and the error has no code of its own.
   */
  public boolean exceedsQuota() {
    return message.contains(" is forbidden: exceeded quota: ");
  }

  /** The name of the claim that a pod gets from a claim template. */
  static String claim(PersistentVolumeClaim template, String pod) {
    return template.getMetadata().getName() + "-" + pod;
  }

  private static Pod pod(StatefulSet set, int ordinal) {
    String name = set.getMetadata().getName() + "-" + ordinal;
    Pod pod =
        new PodBuilder()
            .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
            .withNamespace(set.getMetadata().getNamespace())
            .withName(name)
            .addToLabels("statefulset.kubernetes.io/pod-name", name)
            .addToLabels("apps.kubernetes.io/pod-index", Integer.toString(ordinal))
            // Some policies refuse pods without a controller. The StatefulSet may not exist yet.
            .withOwnerReferences(
                new OwnerReferenceBuilder()
                    .withApiVersion(set.getApiVersion())
                    .withKind(set.getKind())
                    .withName(set.getMetadata().getName())
                    .withUid("dry-run")
                    .withController(true)
                    .build())
            .endMetadata()
            .withNewSpecLike(set.getSpec().getTemplate().getSpec())
            .withHostname(name)
            .withSubdomain(set.getSpec().getServiceName())
            .endSpec()
            .build();
    for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
      pod =
          pod.edit()
              .editSpec()
              .addNewVolume()
              .withName(template.getMetadata().getName())
              .withNewPersistentVolumeClaim(claim(template, name), false)
              .endVolume()
              .endSpec()
              .build();
    }
    return pod;
  }
}
