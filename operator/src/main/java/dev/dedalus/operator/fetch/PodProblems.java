package dev.dedalus.operator.fetch;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.RestoreStatus;
import dev.dedalus.operator.build.InitialState;
import dev.dedalus.operator.build.NodeStatefulSet;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.PodAffinities;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out why pods are missing or not ready. */
public final class PodProblems {
  /** How many problems of one kind a status names. */
  public static final int SHOWN_MAX = 3;

  /** How much of the scheduler's explanation a condition quotes. */
  private static final int CAUSE_CHARACTERS_MAX = 200;

  /** The failed attempts that make a mount a problem. One can fail while the kubelet is busy. */
  private static final int MOUNTS_MIN = 3;

  /** The waiting reasons of a container that may need action from a user. */
  private static final Set<String> WAITING =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "CreateContainerConfigError",
          "CreateContainerError",
          "CrashLoopBackOff");

  private PodProblems() {}

  /**
   * Returns every pod without a host, and the first few other problems that a user can act on.
   *
   * @param sets the protocol's StatefulSets
   */
  static List<PodProblem> of(
      KubernetesClient client,
      ProtocolResource resource,
      List<StatefulSet> sets,
      List<Pod> pods,
      Optional<PlanResource> active) {
    ObjectMeta owner = resource.getMetadata();

    List<PodProblem> problems = new ArrayList<>(new MissingPods(client, pods).of(sets));
    List<PodProblem> catchingUp = new ArrayList<>();

    boolean isAwaited =
        pods.stream().anyMatch(pod -> awaitingBackup(pod, resource).isPresent())
            && !Fetch.isRestored(client, owner);
    List<PodProblem> unscheduled = new ArrayList<>();
    for (Pod pod : pods) {
      String hint = replacementHint(pod, sets);
      unscheduled(pod).map(problem -> problem.followedBy(hint)).ifPresent(unscheduled::add);
      if (problems.size() < SHOWN_MAX) {
        failing(pod)
            .or(() -> unmounted(client, pod))
            .map(problem -> problem.followedBy(hint))
            .ifPresent(problems::add);
      }
      awaitingBackup(pod, resource)
          .filter(_ -> isAwaited)
          .or(() -> catchingUp(pod, active.map(plan -> plan.getSpec().move())))
          .ifPresent(catchingUp::add);
    }
    int others = Math.max(0, SHOWN_MAX - unscheduled.size());
    return Stream.concat(
            unscheduled.stream(),
            Stream.concat(problems.stream(), catchingUp.stream()).limit(others))
        .toList();
  }

  /** A node that waits for a backup. */
  private static Optional<PodProblem> awaitingBackup(Pod pod, ProtocolResource protocol) {
    String backup = annotation(pod, InitialState.RESTORE);
    return backup == null || !isUnready(pod)
        ? Optional.empty()
        : Optional.of(
            new PodProblem(
                name(pod),
                Optional.empty(),
                name(pod) + " is waiting for backup " + backup + howItArrives(protocol)));
  }

  private static String howItArrives(ProtocolResource protocol) {
    if (!protocol.getSpec().path("restore").has("source")) {
      return "; send it with: kubectl dedalus restore "
          + protocol.getMetadata().getName()
          + " FILE -n "
          + protocol.getMetadata().getNamespace();
    }
    Optional<RestoreStatus> status = Optional.ofNullable(protocol.getStatus().restore());
    return " from object storage"
        + status
            .map(RestoreStatus::waitingFor)
            .or(() -> status.map(RestoreStatus::lastFailure).map(JobFailure::message))
            .map(": "::concat)
            .orElse("");
  }

  private static @Nullable String annotation(Pod pod, String name) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(name);
  }

  private static boolean isUnready(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .anyMatch(status -> Boolean.TRUE.equals(status.getStarted()) && !status.getReady());
  }

  /**
   * A node that is running, but whose program does not report it as ready yet. The nodes of a
   * migration's target are left out, because they wait for the migration.
   */
  static Optional<PodProblem> catchingUp(Pod pod, Optional<String> activeMove) {
    String ready = annotation(pod, NodeStatefulSet.READY);
    Optional<String> move =
        Optional.ofNullable(pod.getMetadata().getLabels().get(ObjectLabels.MOVE));
    return ready == null || !isUnready(pod) || !move.equals(activeMove)
        ? Optional.empty()
        : Optional.of(
            new PodProblem(
                name(pod),
                Optional.empty(),
                name(pod) + " is running, and becomes ready when `" + ready + "` holds"));
  }

  /** Early releases of Kubernetes 1.35 never update a pod that is not ready. */
  public static String replacementHint(Pod pod, List<StatefulSet> sets) {
    String revision = pod.getMetadata().getLabels().get(ObjectLabels.REVISION);
    boolean isOutdated =
        sets.stream()
            .filter(set -> name(pod).equals(set.getMetadata().getName() + ordinalSuffix(pod)))
            .filter(set -> StatefulSetState.of(set).isSeen())
            .anyMatch(set -> !Objects.equals(set.getStatus().getUpdateRevision(), revision));
    return isOutdated && !pod.isMarkedForDeletion()
        ? "; the pod has outdated settings, so if Kubernetes does not replace it, run kubectl"
            + " delete pod "
            + name(pod)
            + " -n "
            + pod.getMetadata().getNamespace()
        : "";
  }

  private static String ordinalSuffix(Pod pod) {
    return name(pod).substring(Math.max(0, name(pod).lastIndexOf('-')));
  }

  /** Returns the scheduler's explanation if it has found no host for a pod. */
  public static Optional<String> schedulerMessage(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("PodScheduled"))
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .findFirst()
        .map(condition -> String.valueOf(condition.getMessage()));
  }

  /** Says that a pod has found no host, with the first sentence of the scheduler's explanation. */
  public static String noHost(Pod pod) {
    String cause = schedulerMessage(pod).orElse("").split("\\.( |$)", 2)[0];
    return "%s cannot be scheduled (%s)"
        .formatted(
            name(pod),
            cause.length() > CAUSE_CHARACTERS_MAX
                ? cause.substring(0, CAUSE_CHARACTERS_MAX) + "…"
                : cause);
  }

  static Optional<PodProblem> unscheduled(Pod pod) {
    // The constraints are no remedy for a host that is full or cordoned.
    return schedulerMessage(pod)
        .map(message ->
            new PodProblem(
                name(pod),
                Optional.of(Reason.NoCandidateHost),
                noHost(pod) + (message.contains("affinity") ? constraints(pod) : ""),
                name(pod) + " cannot be scheduled (" + message + ")" + constraints(pod)));
  }

  /** The operator's own scheduling constraints on a pod, with the remedies. */
  static String constraints(Pod pod) {
    return (PodAffinities.requiresHost(pod.getSpec())
            ? "; logical nodes of one component must not share a host, so add hosts, or for a"
                + " trial set spec.allowSharedHosts to true"
            : "")
        + (PodAffinities.requiresZone(pod)
            ? "; it requires a zone without other logical nodes (see spec.zones), and a host with"
                + " the label "
                + PodAffinities.ZONE
            : "");
  }

  /** A container that cannot start. Between two attempts, a crashing one is briefly terminated. */
  static Optional<PodProblem> failing(Pod pod) {
    for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
      ContainerState state =
          Objects.requireNonNullElseGet(container.getState(), ContainerState::new);
      var waiting = state.getWaiting();
      var ended = state.getTerminated();
      if (waiting != null && WAITING.contains(waiting.getReason())) {
        var last = container.getLastState();
        String reported = report(last == null ? null : last.getTerminated());
        // The kubelet's message for a crash only gives the delay of the next attempt.
        boolean isCrash = waiting.getReason().equals("CrashLoopBackOff") && !reported.isEmpty();
        String message = isCrash || waiting.getMessage() == null ? "" : ": " + waiting.getMessage();
        return failure(pod, waiting.getReason() + message + reported);
      }
      if (ended != null
          && Objects.requireNonNullElse(container.getRestartCount(), 0) > 0
          && !Objects.equals(ended.getExitCode(), 0)
          && !pod.isMarkedForDeletion()) {
        return failure(pod, "exited with status " + ended.getExitCode() + report(ended));
      }
    }
    return Optional.empty();
  }

  /** A pod that waits for a Secret or a ConfigMap. Only the kubelet's events name it. */
  private static Optional<PodProblem> unmounted(KubernetesClient client, Pod pod) {
    boolean isBeingCreated =
        pod.getStatus().getContainerStatuses().stream()
            .map(container ->
                container.getState() == null ? null : container.getState().getWaiting())
            .anyMatch(state -> state != null && "ContainerCreating".equals(state.getReason()));
    if (!isBeingCreated) {
      return Optional.empty();
    }
    return client
        .events()
        .v1()
        .events()
        .inNamespace(pod.getMetadata().getNamespace())
        .withField("reason", "FailedMount")
        .withField("regarding.uid", pod.getMetadata().getUid())
        .list()
        .getItems()
        .stream()
        .filter(event -> Objects.requireNonNullElse(event.getDeprecatedCount(), 1) >= MOUNTS_MIN)
        .findFirst()
        .flatMap(event -> failure(pod, "cannot start: " + event.getNote()));
  }

  private static Optional<PodProblem> failure(Pod pod, String text) {
    return Optional.of(
        new PodProblem(name(pod), Optional.of(Reason.PodsFailing), name(pod) + " " + text));
  }

  /** A process writes why it stops into its termination message. */
  private static String report(@Nullable ContainerStateTerminated end) {
    return end == null || end.getMessage() == null || end.getMessage().isBlank()
        ? ""
        : "; it reported: " + end.getMessage().strip();
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }
}
