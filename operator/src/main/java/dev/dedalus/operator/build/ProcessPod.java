package dev.dedalus.operator.build;

import dev.dedalus.admin.health.BudgetVariables;
import dev.dedalus.admin.health.LogVariables;
import dev.dedalus.crds.BudgetSettings;
import dev.dedalus.crds.Logging;
import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProcessContainer;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the pod of a node or router.
 *
 * @param labels the labels that policies, budgets and Services select
 * @param settings the spec's settings for this pod; later ones take precedence
 * @param resources the default requests and limits
 */
record ProcessPod(
    Blueprint blueprint,
    Map<String, String> labels,
    List<PodSettings> settings,
    Affinity affinity,
    ResourceRequirements resources) {
  private static final String FOLDER = "/etc/dedalus";
  private static final int STOP_SECONDS = 10;
  private static final int START_SECONDS = 120;

  /**
   * The pod's template.
   *
   * @param program the main class and its arguments, without those for the plan and the ports
   * @param ports beyond those that every process has
   */
  PodTemplateSpec template(List<String> program, List<ContainerPort> ports) {
    PodTemplateSpecBuilder template =
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .withLabels(allLabels())
            .endMetadata()
            .withNewSpec()
            .withServiceAccountName(blueprint.names().account())
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds((long) STOP_SECONDS)
            .withAffinity(affinity)
            .withSecurityContext(security(blueprint.platform()))
            .withContainers(container(program, ports))
            .addNewVolume()
            .withName("plan")
            .withNewConfigMap()
            .withName(blueprint.planName())
            .endConfigMap()
            .endVolume()
            .endSpec();
    settings.forEach(one -> PodOverrides.add(one.podTemplate(), template));
    return template.build();
  }

  static SecurityContext containerSecurity() {
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .build();
  }

  static PodSecurityContext security(Platform platform) {
    Long user = platform.user();
    return new PodSecurityContextBuilder()
        .withRunAsNonRoot(true)
        .withRunAsUser(user)
        .withRunAsGroup(user)
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .build();
  }

  private Map<String, String> allLabels() {
    Map<String, String> all = new TreeMap<>();
    settings.forEach(one -> all.putAll(one.podTemplate().labels()));
    all.putAll(blueprint.labels().ofApplication());
    all.putAll(labels);
    if (blueprint.move() != null) {
      all.put(ObjectLabels.MOVE, blueprint.move());
    }
    return all;
  }

  private Container container(List<String> program, List<ContainerPort> ports) {
    List<String> arguments = new ArrayList<>(program);
    arguments.addAll(List.of("--plan", FOLDER + "/" + PlanResource.WHOLE_PLAN));
    arguments.addAll(List.of("--addresses", FOLDER + "/" + PlanResource.ADDRESSES));
    arguments.addAll(List.of("--port", Integer.toString(Ports.PEERS)));
    arguments.addAll(List.of("--health-port", Integer.toString(Ports.HEALTH)));
    return new ContainerBuilder()
        .withName(ProcessContainer.NAME)
        .withImage(blueprint.plan().nodeImage())
        .withArgs(arguments)
        .withEnv(logging())
        .addAllToEnv(budget())
        .addToPorts(port("peers", Ports.PEERS), port("health", Ports.HEALTH))
        .addAllToPorts(ports)
        .withResources(
            Resources.with(resources, settings.stream().map(PodSettings::resources).toList()))
        .withStartupProbe(probe("/healthz", 1, START_SECONDS))
        .withReadinessProbe(probe("/readyz", 2, 2))
        .withLivenessProbe(probe("/healthz", 10, 3))
        .withSecurityContext(containerSecurity())
        .addNewVolumeMount()
        .withName("plan")
        .withMountPath(FOLDER)
        .withReadOnly(true)
        .endVolumeMount()
        .build();
  }

  private List<EnvVar> budget() {
    if (!labels.containsKey(ObjectLabels.COMPONENT)) {
      return List.of();
    }
    return BudgetVariables.of(BudgetSettings.of(blueprint.spec())).entrySet().stream()
        .map(variable -> new EnvVar(variable.getKey(), variable.getValue(), null))
        .toList();
  }

  private List<EnvVar> logging() {
    Logging logging = blueprint.spec().logging();
    return logging == null
        ? List.of()
        : List.of(
            new EnvVar(LogVariables.LEVEL, logging.level().name(), null),
            new EnvVar(LogVariables.FORMAT, logging.format().name(), null));
  }

  private static ContainerPort port(String name, int number) {
    return new ContainerPortBuilder()
        .withName(name)
        .withContainerPort(number)
        .withProtocol("TCP")
        .build();
  }

  private static Probe probe(String path, int periodSeconds, int failures) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withNewPort("health")
        .endHttpGet()
        .withPeriodSeconds(periodSeconds)
        .withTimeoutSeconds(2)
        .withFailureThreshold(failures)
        .build();
  }
}
