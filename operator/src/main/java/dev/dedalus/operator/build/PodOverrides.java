package dev.dedalus.operator.build;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.PodSettings;
import dev.dedalus.encoding.Json;
import io.fabric8.kubernetes.api.model.AffinityFluent;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds the spec's pod settings to a pod template without removing anything the operator set. */
final class PodOverrides {

  private PodOverrides() {}

  /** Adds the settings to a template, which must have an affinity. */
  static void add(PodSettings.PodTemplate settings, PodTemplateSpecBuilder template) {
    template
        .editMetadata()
        .addToAnnotations(new TreeMap<>(settings.annotations()))
        .endMetadata()
        .editSpec()
        .addToNodeSelector(new TreeMap<>(settings.nodeSelector()))
        .addAllToTolerations(settings.tolerations().stream().map(PodOverrides::toleration).toList())
        .addAllToImagePullSecrets(
            settings.imagePullSecrets().stream()
                .map(secret -> new LocalObjectReference(secret.name()))
                .toList())
        .endSpec();
    if (settings.priorityClassName() != null) {
      template.editSpec().withPriorityClassName(settings.priorityClassName()).endSpec();
    }
    var spec = template.editSpec();
    var affinity = spec.editAffinity();
    add(settings.affinity(), affinity);
    affinity.endAffinity();
    spec.endSpec();
  }

  private static void add(PodSettings.Affinity wanted, AffinityFluent<?> affinity) {
    NodeAffinity nodes = read(wanted.nodeAffinity(), NodeAffinity.class);
    if (nodes != null) {
      affinity.withNodeAffinity(nodes);
    }
    PodAffinity near = read(wanted.podAffinity(), PodAffinity.class);
    if (near != null) {
      affinity
          .editOrNewPodAffinity()
          .addAllToRequiredDuringSchedulingIgnoredDuringExecution(
              near.getRequiredDuringSchedulingIgnoredDuringExecution())
          .addAllToPreferredDuringSchedulingIgnoredDuringExecution(
              near.getPreferredDuringSchedulingIgnoredDuringExecution())
          .endPodAffinity();
    }
    PodAntiAffinity apart = read(wanted.podAntiAffinity(), PodAntiAffinity.class);
    if (apart != null) {
      affinity
          .editOrNewPodAntiAffinity()
          .addAllToRequiredDuringSchedulingIgnoredDuringExecution(
              apart.getRequiredDuringSchedulingIgnoredDuringExecution())
          .addAllToPreferredDuringSchedulingIgnoredDuringExecution(
              apart.getPreferredDuringSchedulingIgnoredDuringExecution())
          .endPodAntiAffinity();
    }
  }

  private static <T> @Nullable T read(@Nullable JsonNode written, Class<T> type) {
    return written == null ? null : Json.MAPPER.convertValue(written, type);
  }

  private static Toleration toleration(PodSettings.Toleration written) {
    return new TolerationBuilder()
        .withKey(written.key())
        .withOperator(written.operator() == null ? null : written.operator().name())
        .withValue(written.value())
        .withEffect(written.effect() == null ? null : written.effect().name())
        .withTolerationSeconds(
            written.tolerationSeconds() == null ? null : written.tolerationSeconds().longValue())
        .build();
  }
}
