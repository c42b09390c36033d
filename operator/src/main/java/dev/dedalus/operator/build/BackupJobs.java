package dev.dedalus.operator.build;

import dev.dedalus.crds.ObjectStorage;
import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.ScheduledBackup;
import dev.dedalus.crds.Tls;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.job.BackupMain;
import dev.dedalus.operator.job.JobNetwork;
import dev.dedalus.operator.job.JobSettings;
import dev.dedalus.operator.job.JobTask;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the CronJob of scheduled backups, and the Job of a restore.
 *
 * @param blueprint of the active plan
 * @param image the operator's image
 */
public record BackupJobs(Blueprint blueprint, String image) {
  /** An annotation of Jobs with their {@link JobTask}. */
  public static final String TASK = "dedalus.dev/task";

  /** The containers that precede a restore whose replicas must be aligned, in order. */
  public static final List<String> INIT_CONTAINERS = List.of("download", "align");

  /** A second attempt can omit a node that failed during the first. */
  private static final int BACKUP_RETRIES = 2;

  /** Builds the CronJob. It has the plan's name, so that it changes whenever its Role must. */
  public CronJob schedule(ScheduledBackup backup, boolean suspended) {
    JobSettings settings = settings(backup.destination(), backup.retention(), null);
    return new CronJobBuilder()
        .withMetadata(
            new ObjectMetaBuilder(CommonMetadata.of(blueprint, blueprint.names().backup()))
                .addToAnnotations(ObjectLabels.PLAN, blueprint.planName())
                .build())
        .withNewSpec()
        .withSchedule(backup.schedule())
        .withTimeZone(backup.timeZone())
        .withSuspend(suspended || backup.suspend())
        .withConcurrencyPolicy("Forbid")
        .withSuccessfulJobsHistoryLimit(2)
        .withFailedJobsHistoryLimit(2)
        .withNewJobTemplate()
        .withNewMetadata()
        .withLabels(jobLabels())
        .addToAnnotations(TASK, JobTask.BACKUP.name())
        .endMetadata()
        .withNewSpec()
        .withBackoffLimit(BACKUP_RETRIES)
        .withActiveDeadlineSeconds(Tls.duration(backup.timeout()).toSeconds())
        .withTemplate(pod(JobTask.BACKUP, settings, List.of(backup.resources())))
        .endSpec()
        .endJobTemplate()
        .endSpec()
        .build();
  }

  /**
   * Builds a Job with one attempt. The operator replaces it after a failure.
   *
   * @param aligns whether the backup's replicas must first be brought to one log position
   */
  public Job restore(JobTask task, Restore restore, JobSettings.Wanted wanted, boolean aligns) {
    JobSettings settings = settings(Objects.requireNonNull(restore.source()), null, wanted);
    List<PodSettings.Resources> resources = Stream.ofNullable(restore.resources()).toList();
    PodTemplateSpec pod = pod(task, settings, resources);
    return new JobBuilder()
        .withMetadata(
            new ObjectMetaBuilder(CommonMetadata.of(blueprint, blueprint.names().restore()))
                .withLabels(jobLabels())
                .addToAnnotations(TASK, task.name())
                .build())
        .withNewSpec()
        .withBackoffLimit(0)
        .withTemplate(aligns ? aligning(pod, settings, resources) : pod)
        .endSpec()
        .build();
  }

  /** Adds the init containers. Only the node image can run the backup's plan. */
  private PodTemplateSpec aligning(
      PodTemplateSpec pod, JobSettings settings, List<PodSettings.Resources> resources) {
    Container download =
        new ContainerBuilder(container(JobTask.DOWNLOAD, settings, resources))
            .withName(INIT_CONTAINERS.getFirst())
            .build();
    Container align =
        new ContainerBuilder()
            .withName(INIT_CONTAINERS.getLast())
            .withImage(blueprint.plan().nodeImage())
            .withArgs(
                "dev.dedalus.replicas.AlignMain",
                BackupMain.DOWNLOADED,
                "/plan/" + PlanResource.WHOLE_PLAN,
                BackupMain.ALIGNED)
            .withResources(
                resources(Resources.ofAlignment(NodePod.ofLogged(blueprint).size()), resources))
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withSecurityContext(ProcessPod.containerSecurity())
            .addNewVolumeMount()
            .withName("plan")
            .withMountPath("/plan")
            .withReadOnly(true)
            .endVolumeMount()
            .addNewVolumeMount()
            .withName("tmp")
            .withMountPath("/tmp")
            .endVolumeMount()
            .build();
    PodTemplateSpec aligning =
        new PodTemplateSpecBuilder(pod)
            .editSpec()
            .addToInitContainers(download, align)
            .addNewVolume()
            .withName("plan")
            .withNewConfigMap()
            .withName(blueprint.planName())
            .endConfigMap()
            .endVolume()
            .endSpec()
            .build();
    return SecretMounts.add(blueprint, aligning, spec -> spec.getInitContainers().getLast());
  }

  /**
   * A Job inherits the CPU limit of {@code spec.pods}, which a quota may require. The other limits
   * there are sized for nodes, and could be too small for a backup.
   */
  private ResourceRequirements resources(
      ResourceRequirements defaults, List<PodSettings.Resources> written) {
    Map<String, String> inherited = new TreeMap<>(blueprint.spec().pods().resources().limits());
    inherited.keySet().retainAll(List.of("cpu"));
    return Resources.with(
        Resources.with(defaults, List.of(new PodSettings.Resources(Map.of(), inherited))), written);
  }

  private Map<String, String> jobLabels() {
    Map<String, String> labels = new TreeMap<>(blueprint.labels().ofObject());
    labels.put(ObjectLabels.PROTOCOL_UID, blueprint.owner().getUid());
    return labels;
  }

  private JobSettings settings(
      ObjectStorage storage,
      ScheduledBackup.@Nullable Limits retention,
      JobSettings.@Nullable Wanted wanted) {
    return new JobSettings(
        blueprint.namespace(),
        blueprint.protocol(),
        blueprint.owner().getUid(),
        storage,
        retention,
        wanted);
  }

  private PodTemplateSpec pod(
      JobTask task, JobSettings settings, List<PodSettings.Resources> resources) {
    PodSettings.PodTemplate overrides = blueprint.spec().pods().podTemplate();
    Map<String, String> labels = new TreeMap<>(overrides.labels());
    labels.put(ObjectLabels.BACKUP_OF, blueprint.protocol());
    PodTemplateSpecBuilder template =
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .withLabels(labels)
            .endMetadata()
            .withNewSpec()
            .withRestartPolicy("Never")
            .withServiceAccountName(blueprint.names().backup())
            .withEnableServiceLinks(false)
            .withAffinity(new Affinity())
            .withSecurityContext(ProcessPod.security(blueprint.platform()))
            .withContainers(container(task, settings, resources))
            .withVolumes(List.copyOf(credentials(settings.storage()).values()))
            .addNewVolume()
            .withName("tmp")
            .withNewEmptyDir()
            .endEmptyDir()
            .endVolume()
            .endSpec();
    PodOverrides.add(overrides, template);
    return template.build();
  }

  /** Returns the volumes with credentials, by mount path. */
  private static Map<String, Volume> credentials(ObjectStorage storage) {
    Map<String, Volume> volumes = new TreeMap<>();
    if (storage.secretName() != null) {
      volumes.put(
          JobSettings.SECRET_DIRECTORY,
          new VolumeBuilder()
              .withName("storage")
              // Optional, so that the container starts and can report that the Secret is missing.
              .withNewSecret()
              .withSecretName(storage.secretName())
              .withOptional(true)
              .endSecret()
              .build());
    }
    if (storage.webIdentity() != null) {
      volumes.put(
          JobSettings.TOKEN_DIRECTORY,
          new VolumeBuilder()
              .withName("identity")
              .withNewProjected()
              .addNewSource()
              .withNewServiceAccountToken()
              .withAudience(storage.webIdentity().audience())
              .withPath(JobSettings.TOKEN_FILE)
              .endServiceAccountToken()
              .endSource()
              .endProjected()
              .build());
    }
    return volumes;
  }

  private Container container(
      JobTask task, JobSettings settings, List<PodSettings.Resources> resources) {
    return new ContainerBuilder()
        .withName("backup")
        .withImage(image)
        .withCommand(
            "java",
            // The operator's options, which include its class cache.
            "@/app/java.args",
            "-XX:MaxRAMPercentage=50",
            "-cp",
            "/app/quarkus-run.jar",
            BackupMain.class.getName())
        .withArgs(task.name())
        .addNewEnv()
        .withName(JobSettings.VARIABLE)
        // Kubernetes would expand $(NAME).
        .withValue(settings.toJson().replace("$", "$$"))
        .endEnv()
        .addNewEnv()
        .withName(JobNetwork.ADDRESS_VARIABLE)
        .withNewValueFrom()
        .withNewFieldRef("v1", "status.podIP")
        .endValueFrom()
        .endEnv()
        .withResources(resources(Resources.ofJob(), resources))
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(ProcessPod.containerSecurity())
        .withVolumeMounts(
            credentials(settings.storage()).entrySet().stream()
                .map(entry ->
                    new VolumeMountBuilder()
                        .withName(entry.getValue().getName())
                        .withMountPath(entry.getKey())
                        .withReadOnly(true)
                        .build())
                .toList())
        .addNewVolumeMount()
        .withName("tmp")
        .withMountPath("/tmp")
        .endVolumeMount()
        .build();
  }
}
