package dev.dedalus.operator.backup;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.resource.SurvivorOrigin;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.Fingerprint;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.apply.Truncation;
import dev.dedalus.operator.build.BackupJobs;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.ObjectNames;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.job.JobResult;
import dev.dedalus.operator.job.JobTask;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes a protocol's CronJob, its Jobs and their permissions, for one reconcile. */
final class JobApi {
  private static final String JOB_UID = "batch.kubernetes.io/controller-uid";
  private static final int MESSAGE_CHARS_MAX = 2_000;

  private final Context<ProtocolResource> context;
  private final ObjectMeta protocol;
  private final ObjectNames names;
  private final ObjectWriter writer;

  /** The API server or another owner prevents a write, and a retry would not help. */
  static final class RefusedException extends Exception {
    RefusedException(String message) {
      super(message);
    }
  }

  JobApi(Context<ProtocolResource> context, ProtocolResource protocol, ObjectWriter writer) {
    this.writer = writer;
    this.context = context;
    this.protocol = protocol.getMetadata();
    this.names = new ObjectNames(this.protocol.getName());
  }

  private KubernetesClient client() {
    return context.getClient();
  }

  Optional<CronJob> cronJob() {
    return context.getSecondaryResourcesAsStream(CronJob.class).filter(writer::owns).findFirst();
  }

  /** Returns the Jobs of the schedule, including those that a user created from the CronJob. */
  List<Job> backupJobs() {
    return jobs().filter(job -> task(job).equals(JobTask.BACKUP.name())).toList();
  }

  Optional<Job> restoreJob() {
    return jobs().filter(job -> job.getMetadata().getName().equals(names.restore())).findFirst();
  }

  private Stream<Job> jobs() {
    return context
        .getSecondaryResourcesAsStream(Job.class)
        .filter(job ->
            writer.owns(job)
                || protocol
                    .getUid()
                    .equals(job.getMetadata().getLabels().get(ObjectLabels.PROTOCOL_UID)));
  }

  static String task(Job job) {
    return job.getMetadata().getAnnotations().getOrDefault(BackupJobs.TASK, "");
  }

  /** Whether it is recorded that all nodes have received their backup. */
  boolean isRestored() {
    return Fetch.isRestored(client(), protocol);
  }

  /** The UID of the protocol. */
  String uid() {
    return protocol.getUid();
  }

  /** Looks for a backup's origin. Returns empty if the operator has no access to its namespace. */
  Optional<SurvivorOrigin.Workload> workload(SurvivorOrigin origin) {
    try {
      return Optional.of(
          new SurvivorOrigin.Workload(
              client()
                  .resources(ProtocolResource.class)
                  .inNamespace(origin.namespace())
                  .withField("metadata.name", origin.name())
                  .list()
                  .getItems()
                  .stream()
                  .findFirst(),
              client()
                  .pods()
                  .inNamespace(origin.namespace())
                  .withLabel(ObjectLabels.PROTOCOL, origin.name())
                  .list()
                  .getItems()));
    } catch (KubernetesClientException refusal) {
      if (refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  private List<Pod> pods(Job job) {
    return client()
        .pods()
        .inNamespace(protocol.getNamespace())
        .withLabel(JOB_UID, job.getMetadata().getUid())
        .list()
        .getItems()
        .stream()
        .filter(pod -> pod.getStatus() != null)
        .toList();
  }

  /** Returns what the last container with the Job's outcome has reported. */
  JobResult result(JobEnd end) {
    return pods(end.job()).stream()
        .flatMap(JobApi::containers)
        .filter(container ->
            container.getName().equals("backup")
                || (!end.succeeded() && BackupJobs.INIT_CONTAINERS.contains(container.getName())))
        .flatMap(container -> Stream.ofNullable(container.getState().getTerminated()))
        .filter(exit -> (exit.getExitCode() == 0) == end.succeeded())
        .max(Comparator.comparing(exit -> Objects.toString(exit.getFinishedAt(), "")))
        .map(exit ->
            JobResult.parse(Objects.toString(exit.getMessage(), ""))
                .orElseGet(() -> new JobResult(null, end.succeeded() ? null : describe(exit, end))))
        .orElseGet(() -> new JobResult(null, null));
  }

  private static Stream<ContainerStatus> containers(Pod pod) {
    return Stream.concat(
        pod.getStatus().getInitContainerStatuses().stream(),
        pod.getStatus().getContainerStatuses().stream());
  }

  private static String describe(ContainerStateTerminated exit, JobEnd end) {
    return "%s; its container exited with status %d (%s) %s"
        .formatted(
            end.reason(),
            exit.getExitCode(),
            exit.getReason(),
            Objects.toString(exit.getMessage(), ""))
        .strip();
  }

  JobFailure failure(JobEnd end) {
    String message =
        Optional.ofNullable(result(end).problem())
            .orElseGet(() -> end.reason() + obstacle(end.job()).map("; "::concat).orElse(""));
    return new JobFailure(
        end.time().toString(), end.name(), Truncation.toCharacters(message, MESSAGE_CHARS_MAX));
  }

  /** Returns why the pod of a running Job cannot start, if that is known. */
  Optional<String> obstacle(Job job) {
    List<Pod> pods = pods(job);
    if (pods.isEmpty()) {
      return PodRejection.of(client(), job)
          .map(message -> Truncation.toCharacters(message, MESSAGE_CHARS_MAX));
    }
    for (Pod pod : pods) {
      Stream<String> unscheduled =
          pod.getStatus().getConditions().stream()
              .filter(
                  one -> one.getType().equals("PodScheduled") && one.getStatus().equals("False"))
              .map(PodCondition::getMessage);
      Stream<String> waiting =
          containers(pod)
              .flatMap(container -> Stream.ofNullable(container.getState().getWaiting()))
              .map(state -> state.getMessage());
      Optional<String> cause =
          Stream.concat(unscheduled, waiting).filter(Objects::nonNull).findFirst();
      if (cause.isPresent()) {
        return Optional.of(
            Truncation.toCharacters(
                "the pod " + pod.getMetadata().getName() + " cannot start: " + cause.get(),
                MESSAGE_CHARS_MAX));
      }
    }
    return Optional.empty();
  }

  /** Adds the hash by which {@link Fingerprint#isSame} recognizes an object. */
  <T extends HasMetadata> T stamp(T desired) {
    return writer.stamp(desired);
  }

  /** Writes a CronJob or a Job, after the permissions that its pods need. */
  void write(HasMetadata workload, List<HasMetadata> access) throws RefusedException {
    grant(access);
    apply(workload);
  }

  void grant(List<HasMetadata> access) throws RefusedException {
    for (HasMetadata object : access) {
      apply(object);
    }
  }

  private void apply(HasMetadata desired) throws RefusedException {
    ObjectKey key = ObjectKey.of(desired);
    try {
      Optional<Applied.Held> taken =
          Optional.ofNullable(writer.read(desired))
              .map(writer::adoptIfOrphan)
              .flatMap(writer::refusal);
      if (taken.isPresent()) {
        throw new RefusedException(taken.get().message());
      }
      writer.write(desired);
    } catch (KubernetesClientException refusal) {
      throw new RefusedException(
          Truncation.toCharacters(ApiErrors.held(key, refusal).message(), MESSAGE_CHARS_MAX));
    }
  }

  /** Deletes the Role and its binding. The ServiceAccount has no permissions without them. */
  void revoke() {
    for (Class<? extends HasMetadata> kind : List.of(RoleBinding.class, Role.class)) {
      HasMetadata actual =
          client()
              .resources(kind)
              .inNamespace(protocol.getNamespace())
              .withName(names.backup())
              .get();
      if (actual != null && writer.owns(writer.adoptIfOrphan(actual))) {
        writer.delete(actual, DeletionPropagation.BACKGROUND);
      }
    }
  }

  /** Deletes an object once its pods are gone, so that no successor runs beside them. */
  void delete(HasMetadata object) {
    if (!object.isMarkedForDeletion()) {
      writer.delete(object);
    }
  }
}
