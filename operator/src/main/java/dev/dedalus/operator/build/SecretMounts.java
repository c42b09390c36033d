package dev.dedalus.operator.build;

import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.semantics.SecretParameter;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import java.util.List;
import java.util.function.Function;

/**
 * Mounts the values of a plan's secret parameters. The kubelet reads them, and the operator never
 * does.
 */
final class SecretMounts {
  private static final String VOLUME = "secret-parameters";
  private static final String DIRECTORY = "/etc/dedalus-secrets";

  private SecretMounts() {}

  /**
   * Returns a template in which one container can read the values.
   *
   * @param runner selects the container that runs the program's rules
   */
  static PodTemplateSpec add(
      Blueprint blueprint, PodTemplateSpec template, Function<PodSpec, Container> runner) {
    List<String> paths = blueprint.plan().secrets();
    if (paths == null) {
      return template;
    }
    PodTemplateSpec mounted =
        new PodTemplateSpecBuilder(template)
            .editSpec()
            .addToVolumes(
                new VolumeBuilder()
                    .withName(VOLUME)
                    .withNewProjected()
                    .withSources(paths.stream().map(SecretMounts::source).toList())
                    .endProjected()
                    .build())
            .endSpec()
            .build();
    Container container = runner.apply(mounted.getSpec());
    container.getEnv().add(new EnvVar(SecretFiles.VARIABLE, DIRECTORY, null));
    container
        .getVolumeMounts()
        .add(
            new VolumeMountBuilder()
                .withName(VOLUME)
                .withMountPath(DIRECTORY)
                .withReadOnly(true)
                .build());
    return mounted;
  }

  private static VolumeProjection source(String path) {
    SecretParameter reference = SecretParameter.parse(path);
    return new VolumeProjectionBuilder()
        .withNewSecret()
        .withName(reference.secret())
        .addNewItem()
        .withKey(reference.key())
        .withPath(path)
        .endItem()
        .endSecret()
        .build();
  }
}
