package dev.dedalus.operator.fetch;

import dev.dedalus.admin.access.AccessFile;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/**
 * What the pods of a StatefulSet require of clients.
 *
 * @param credentials whether they enforce access rules
 */
public record ClientChecks(boolean tls, boolean credentials) {
  /** The environment variable that turns on TLS for clients. */
  public static final String TLS_VARIABLE = "DEDALUS_CLIENT_TLS_DIR";

  /** Reads the pod template. */
  public static ClientChecks of(StatefulSet set) {
    List<String> variables =
        set.getSpec().getTemplate().getSpec().getContainers().stream()
            .flatMap(container -> container.getEnv().stream())
            .map(EnvVar::getName)
            .toList();
    return new ClientChecks(
        variables.contains(TLS_VARIABLE), variables.contains(AccessFile.VARIABLE));
  }
}
