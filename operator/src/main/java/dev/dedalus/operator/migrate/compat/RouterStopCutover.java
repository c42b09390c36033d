package dev.dedalus.operator.migrate.compat;

import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.operator.build.MigrationStage;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.Cutover;
import dev.dedalus.operator.migrate.MigrationProgress;
import dev.dedalus.operator.migrate.MigrationProgress.Step;
import dev.dedalus.operator.migrate.MigrationState;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.migrate.RouterSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stops the old routers, so that no client can observe what the nodes do after the last copy. They
 * are stopped only while every precondition of the commit holds; any other step restores them,
 * which is the rollback.
 *
 * @param lastCopy copies the changes since the bulk copy
 * @param stoppedSets the result of {@link #readStoppedRouters}
 * @param pods must have been listed after that call: once its controller has seen zero replicas, a
 *     StatefulSet creates no more pods
 */
public record RouterStopCutover(
    MigrationState state,
    MigrationTasks.Task lastCopy,
    List<StatefulSet> stoppedSets,
    List<Pod> pods)
    implements Cutover {
  /** How long requests may wait before the cutover is rolled back. */
  private static final Duration CUTOVER_MAX = Duration.ofMinutes(2);

  /** How long a pod may outlast its grace period before its host counts as unreachable. */
  private static final Duration TERMINATION_MARGIN = Duration.ofSeconds(15);

  /**
   * Reads the routers' StatefulSets that are scaled to zero. The commit depends on them, so they
   * come from the API server and not from the cache.
   */
  public static List<StatefulSet> readStoppedRouters(Fetched fetched, KubernetesClient client) {
    return RouterSelector.routers(fetched).stream()
        .filter(set -> StatefulSetState.of(set).wanted() == 0)
        .flatMap(set -> Stream.ofNullable(client.resource(set).get()))
        .toList();
  }

  @Override
  public Optional<Step> obstacle() {
    Optional<String> stuck = stuckOldRouter(state.now());
    if (stuck.isPresent()) {
      String message =
          "router pod "
              + stuck.get()
              + " does not terminate, and a cutover is unsafe while it may still acknowledge"
              + " writes; if you are sure that its host is down, run kubectl delete pod --force "
              + stuck.get();
      return Optional.of(state.serving(Stage.WaitingForOldPods, message, true));
    }
    if (state.hasLasted(Stage.Cutover, CUTOVER_MAX)) {
      state
          .tasks()
          .fail(state.group(), "the cutover took more than " + CUTOVER_MAX.toSeconds() + " s");
    }
    boolean canStop =
        !state.oldRevision().isEmpty()
            && oldRouters().noneMatch(pod -> pod.isMarkedForDeletion() || isUnreachable(pod));
    return canStop || isStopping() || state.tasks().failure(state.group()).isPresent()
        ? Optional.empty()
        : Optional.of(state.waitingForOldPods());
  }

  @Override
  public MigrationProgress next(String processes) {
    Optional<String> stop = stopId();
    if (stop.isEmpty()
        || oldRouters().findAny().isPresent()
        || RouterSelector.isNarrowed(state.fetched())) {
      return waitingFor("the routers of plan " + state.from().planName() + " to stop");
    }
    MigrationTasks tasks = state.tasks();
    String key = state.group() + "/" + stop.get();
    Step delta = waitingFor("the last changes to reach plan " + state.to().planName());
    if (tasks.isBusy(state.group())) {
      return delta;
    }
    return tasks.hasSucceededRecently(key)
        ? new MigrationProgress.Transferred(false)
        : delta.withTask(
            _ -> tasks.startUnlessRecent(state.protocol(), state.group(), key, lastCopy));
  }

  private Step waitingFor(String awaited) {
    return new Step(
        MigrationStage.CUTOVER,
        "",
        "cutover: requests wait for "
            + awaited
            + "; client connections close, because keeping them open needs a newer node image in both plans",
        state.status(Stage.Cutover, false));
  }

  /** Identifies the current stop of the old routers; empty if their StatefulSet may create pods. */
  private Optional<String> stopId() {
    return stoppedSets.stream()
        .filter(set -> set.getMetadata().getName().equals(state.from().routerSet()))
        .findFirst()
        .filter(set -> StatefulSetState.of(set).wanted() == 0 && StatefulSetState.of(set).isSeen())
        .map(set -> set.getMetadata().getUid() + "/" + set.getMetadata().getGeneration());
  }

  /** Whether the old routers have been scaled to zero. */
  private boolean isStopping() {
    return state
        .routers(state.from())
        .filter(set -> StatefulSetState.of(set).wanted() == 0)
        .isPresent();
  }

  /** The name of an old router that should have terminated by now. */
  private Optional<String> stuckOldRouter(Instant now) {
    return oldRouters()
        .filter(Pod::isMarkedForDeletion)
        .map(Pod::getMetadata)
        // The deletion timestamp is the end of the grace period.
        .filter(
            pod -> now.isAfter(Instant.parse(pod.getDeletionTimestamp()).plus(TERMINATION_MARGIN)))
        .map(pod -> pod.getName())
        .findFirst();
  }

  /** Includes those that are terminating. */
  private Stream<Pod> oldRouters() {
    return pods.stream()
        .filter(pod -> "router".equals(pod.getMetadata().getLabels().get(ObjectLabels.ROLE)))
        .filter(pod ->
            Objects.equals(
                state.from().move(), pod.getMetadata().getLabels().get(ObjectLabels.MOVE)));
  }

  /** The node controller marks the pods of a silent host unready, but not their containers. */
  private static boolean isUnreachable(Pod pod) {
    return hasCondition(pod, "Ready", "False") && hasCondition(pod, "ContainersReady", "True");
  }

  private static boolean hasCondition(Pod pod, String type, String status) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(one -> type.equals(one.getType()) && status.equals(one.getStatus()));
  }
}
