package dev.dedalus.operator.fetch;

import dev.dedalus.admin.access.AccessFile;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/**
 * What the pods of a StatefulSet require of clients.
 *
 * @param certificates the Secret of their certificate, and the ConfigMap of the clients' CA
 * @param credentials whether they enforce access rules
 */
public record ClientChecks(List<VolumeProjection> certificates, boolean credentials) {
  /** The name of the volume with the certificates. */
  public static final String TLS_VOLUME = "client-tls";

  /** Reads the pod template. */
  public static ClientChecks of(StatefulSet set) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    List<String> variables =
        pod.getContainers().stream()
            .flatMap(container -> container.getEnv().stream())
            .map(EnvVar::getName)
            .toList();
    List<VolumeProjection> certificates =
        pod.getVolumes().stream()
            .filter(volume -> volume.getName().equals(TLS_VOLUME) && volume.getProjected() != null)
            .flatMap(volume -> volume.getProjected().getSources().stream())
            .toList();
    return new ClientChecks(certificates, variables.contains(AccessFile.VARIABLE));
  }
}
