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
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out why pods are missing or not ready. */
public final class PodProblems {
  /** How many problems of one kind a status names. */
  public static final int SHOWN_MAX = 3;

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
    String namespace = owner.getNamespace();

    List<PodProblem> problems = new ArrayList<>(missing(client, namespace, sets));
    List<PodProblem> catchingUp = new ArrayList<>();

    boolean isAwaited =
        pods.stream().anyMatch(pod -> awaitingBackup(pod, resource).isPresent())
            && !Fetch.isRestored(client, owner);
    List<PodProblem> unscheduled = new ArrayList<>();
    for (Pod pod : pods) {
      String hint = replacementHint(pod, sets);
      unscheduled(pod).map(problem -> problem.followedBy(hint)).ifPresent(unscheduled::add);
      if (problems.size() < SHOWN_MAX) {
        waiting(pod).map(problem -> problem.followedBy(hint)).ifPresent(problems::add);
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
          + " FILE";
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
        : "";
  }

  private static String ordinalSuffix(Pod pod) {
    return name(pod).substring(Math.max(0, name(pod).lastIndexOf('-')));
  }

  /** The reasons why pods were not created, from the events of the StatefulSet controller. */
  private static List<PodProblem> missing(
      KubernetesClient client, String namespace, List<StatefulSet> sets) {
    Map<String, PodProblem> bySet = new TreeMap<>();
    List<String> lacking =
        sets.stream()
            .filter(set -> !StatefulSetState.of(set).hasAllPods())
            // By UID: the events of a deleted StatefulSet with the same name outlive it.
            .map(set -> set.getMetadata().getUid())
            .toList();
    if (lacking.isEmpty()) {
      return List.of();
    }
    for (Event event :
        client
            .events()
            .v1()
            .events()
            .inNamespace(namespace)
            .withField("reason", "FailedCreate")
            .list()
            .getItems()) {
      String set = event.getRegarding() == null ? "" : event.getRegarding().getName();
      String uid =
          event.getRegarding() == null ? "" : Objects.toString(event.getRegarding().getUid(), "");
      if (lacking.contains(uid) && (bySet.size() < SHOWN_MAX || bySet.containsKey(set))) {
        bySet.put(
            set,
            new PodProblem(
                set, Optional.empty(), set + " cannot create a pod: " + event.getNote()));
      }
    }
    return List.copyOf(bySet.values());
  }

  private static Optional<PodProblem> unscheduled(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("PodScheduled"))
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .findFirst()
        .map(condition ->
            new PodProblem(
                name(pod),
                Optional.of(Reason.NoCandidateHost),
                name(pod)
                    + " cannot be scheduled ("
                    + condition.getMessage()
                    + ")"
                    + constraints(pod)));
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

  private static Optional<PodProblem> waiting(Pod pod) {
    for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
      var state = container.getState() == null ? null : container.getState().getWaiting();
      if (state != null && WAITING.contains(state.getReason())) {
        String message = state.getMessage() == null ? "" : ": " + state.getMessage();
        return Optional.of(
            new PodProblem(
                name(pod),
                Optional.empty(),
                name(pod) + " " + state.getReason() + message + lastMessage(container)));
      }
    }
    return Optional.empty();
  }

  /** A process writes why it stops into its termination message. */
  private static String lastMessage(ContainerStatus container) {
    var last = container.getLastState() == null ? null : container.getLastState().getTerminated();
    return last == null || last.getMessage() == null || last.getMessage().isBlank()
        ? ""
        : "; it reported: " + last.getMessage().strip();
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }
}
