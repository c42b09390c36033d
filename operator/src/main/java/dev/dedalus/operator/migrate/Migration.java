package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer.Progress;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.MigrationStage;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PlanFeatures;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.MigrationProgress.Step;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Advances a live migration (docs/operate/migration.md) by one step per reconcile. Each step is
 * derived from the cluster's state. The last one hands over to the cutover, which fences the old
 * nodes ({@link Fencing}).
 *
 * <p>Nodes of released images have no fence. Their routers stop instead, so that no client can
 * observe what the nodes do after the last copy. They are stopped only while every precondition of
 * the commit holds; any other step restores them, which is the rollback.
 */
public final class Migration {
  /** How long requests may wait before the cutover is rolled back. */
  static final Duration CUTOVER_MAX = Duration.ofMinutes(2);

  /** How long a migration may wait for pods before it is reported as blocked. */
  static final Duration BLOCKED_AFTER = Duration.ofMinutes(1);

  /** How long the new nodes stay removed after their image has rejected the plan. */
  static final Duration IMAGE_RETRY = Duration.ofMinutes(10);

  private final Fetched fetched;
  private final MigrationTasks tasks;
  private final Blueprint from;
  private final Blueprint to;
  private final String move;
  private final Instant now;
  private final Optional<Fencing> fencing;

  /** Creates the migration for one reconcile. */
  public Migration(Fetched fetched, MigrationTasks tasks, Blueprint from, Blueprint to) {
    this.fetched = fetched;
    this.tasks = tasks;
    this.from = from;
    this.to = to;
    this.move = String.valueOf(to.move());
    this.now = tasks.now();
    this.fencing = tasks.transfer().fencing().filter(own -> own.isSupported(to));
  }

  /**
   * Derives the next step, without I/O.
   *
   * @param stoppedSets the result of {@link #readStoppedRouters}
   * @param allPods must have been listed after that call: once its controller has seen zero
   *     replicas, a StatefulSet creates no more pods
   * @param targetPlan the ConfigMap of the new plan
   */
  public MigrationProgress next(
      List<StatefulSet> stoppedSets, List<Pod> allPods, Optional<ConfigMap> targetPlan) {
    Optional<String> stopped = stop(stoppedSets);
    MigrationPods pods = new MigrationPods(allPods, from, to);
    Optional<Step> obstacle =
        rejectedImage(pods, targetPlan).or(() -> failure(pods)).or(() -> missingPods(pods));
    if (obstacle.isPresent()) {
      // Abandoning frees the WAL that the old nodes retain for the copy.
      return obstacle.get().status().blocked()
          ? obstacle.get().withTask(_ -> tasks.transfer().abandon(protocol()))
          : obstacle.get();
    }
    String processes = pods.processes().orElseThrow();
    if (!tasks.transfer().isPrepared(to, processes)) {
      return copy(processes);
    }
    if (set(to.routerSet()).filter(Migration::isReady).isEmpty()) {
      return startRouters();
    }
    if (fencing.isPresent()) {
      return connect(fencing.get(), processes);
    }
    if (stopped.isEmpty() || pods.hasOldRouters() || RouterSelector.isNarrowed(fetched)) {
      return cutover("the routers of plan " + from.planName() + " to stop");
    }
    String key = move + "/" + stopped.get();
    Step delta = cutover("the last changes to reach plan " + to.planName());
    if (tasks.isBusy(move)) {
      return delta;
    }
    return tasks.hasSucceededRecently(key)
        ? new MigrationProgress.Transferred(false)
        : delta.withTask(_ ->
            tasks.startUnlessRecent(
                protocol(), move, key, () -> tasks.transfer().transferDelta(to)));
  }

  /** Prepares the cutover in the background, while clients are served. */
  private MigrationProgress connect(Fencing cutover, String processes) {
    String key = move + "/" + processes + "/connected";
    Step step =
        new Step(
            MigrationStage.ROUTERS,
            oldRevision(),
            "copying the latest changes to plan " + to.planName(),
            status(Stage.StartingRouters, false));
    if (tasks.isBusy(move)) {
      return step;
    }
    return tasks.hasSucceededRecently(key) && fetched.protocol().getStatus().migration() != null
        ? new MigrationProgress.Transferred(true)
        : step.withTask(client ->
            tasks.startAgain(protocol(), move, key, () -> cutover.connect(client, from, to)));
  }

  /** The step that removes the new nodes instead of letting them crash in a loop. */
  private Optional<Step> rejectedImage(MigrationPods pods, Optional<ConfigMap> targetPlan) {
    String image = to.plan().nodeImage();
    MigrationStatus before = fetched.protocol().getStatus().migration();
    boolean isKnown =
        before != null
            && before.targetPlan().equals(to.planName())
            && image.equals(before.rejectedImage());
    if (isKnown ? hasLasted(Stage.WaitingForImage, IMAGE_RETRY) : !pods.rejectThePlan()) {
      return Optional.empty();
    }
    String message =
        ("the node image %s cannot read plan %s, most likely because the image is older than the"
                    + " operator and lacks a feature such as shards. Install the operator with the node"
                    + " image of its own version, or revert the change")
                .formatted(image, to.planName())
            + targetPlan.map(PlanFeatures::hint).orElse("");
    return Optional.of(
        new Step(
            MigrationStage.WITHDRAWN,
            RouterSelector.retainedRevision(fetched, from.routerSet()),
            message,
            status(Stage.WaitingForImage, true)));
  }

  /** The step after a failure, or while an old router makes a safe cutover impossible. */
  private Optional<Step> failure(MigrationPods pods) {
    Optional<String> stuck = pods.stuckOldRouter(now);
    if (stuck.isPresent() && fencing.isEmpty()) {
      String message =
          "router pod "
              + stuck.get()
              + " does not terminate, and a cutover is unsafe while it may still acknowledge"
              + " writes; if you are sure that its host is down, run kubectl delete pod --force "
              + stuck.get();
      return Optional.of(serving(Stage.WaitingForOldPods, message, true));
    }
    if (hasLasted(Stage.Cutover, CUTOVER_MAX)) {
      tasks.fail(move, "the cutover took more than " + CUTOVER_MAX.toSeconds() + " s");
    }
    return tasks
        .failure(move)
        .map(cause ->
            "the migration to plan "
                + to.planName()
                + " failed and is retried in a minute ("
                + cause
                + ")")
        .map(message -> serving(Stage.WaitingToRetry, message, true));
  }

  /** The step while a pod that the copy or the cutover needs is not available. */
  private Optional<Step> missingPods(MigrationPods pods) {
    if (pods.processes().isEmpty()) {
      return Optional.of(
          waiting(
              Stage.StartingNodes, "waiting for the nodes of plan " + to.planName() + " to start"));
    }
    List<StatefulSet> nodes =
        fetched.ownSets().stream()
            .filter(
                set -> from.planName().equals(set.getMetadata().getLabels().get(ObjectLabels.PLAN)))
            .filter(set -> !set.getMetadata().getName().equals(from.routerSet()))
            .toList();
    // The migration may be the repair. The copy itself checks that the state is complete.
    boolean nodesAreReady =
        nodes.stream().allMatch(Migration::isReady) || fetched.areBlocked(nodes);
    boolean routersCanEnd =
        isCuttingOver()
            || (!oldRevision().isEmpty() && (fencing.isPresent() || !pods.hasUnstableOldRouter()));
    return nodesAreReady && routersCanEnd
        ? Optional.empty()
        : Optional.of(
            waiting(
                Stage.WaitingForOldPods,
                "the migration to plan " + to.planName() + " needs all current pods to be ready"));
  }

  /** Starts the bulk copy. After an operator restart in the cutover, this is also a rollback. */
  private Step copy(String processes) {
    String progress =
        tasks
            .transfer()
            .progress(to)
            .filter(copy -> copy.totalBytes() > 0)
            .map(copy -> " (" + 100 * copy.copiedBytes() / copy.totalBytes() + " %)")
            .orElse("");
    Step step =
        serving(
            Stage.Copying, "copying the durable state to plan " + to.planName() + progress, false);
    return tasks.isBusy(move)
        ? step
        : step.withTask(client ->
            tasks.startAgain(
                protocol(),
                move,
                move + "/" + processes,
                () -> tasks.transfer().prepare(client, from, to, processes)));
  }

  private Step startRouters() {
    Step waiting =
        waiting(
            Stage.StartingRouters,
            "waiting for the routers of plan " + to.planName() + " to start");
    if (isCuttingOver()
        || set(to.routerSet()).filter(StatefulSet::isMarkedForDeletion).isPresent()) {
      return waiting;
    }
    return new Step(MigrationStage.ROUTERS, oldRevision(), waiting.message(), waiting.status());
  }

  private Step cutover(String awaited) {
    return new Step(
        MigrationStage.CUTOVER,
        "",
        "cutover: requests wait for "
            + awaited
            + (tasks.transfer().fencing().isPresent()
                ? "; client connections close, because keeping them open needs a newer node image in both plans"
                : ""),
        status(Stage.Cutover, false));
  }

  private Step waiting(Stage stage, String message) {
    return serving(stage, message, hasLasted(stage, BLOCKED_AFTER));
  }

  /** A step in which the old plan has its routers and the new plan has none. */
  private Step serving(Stage stage, String message, boolean blocked) {
    String revision = RouterSelector.retainedRevision(fetched, from.routerSet());
    return new Step(
        MigrationStage.NODES,
        revision,
        message
            + RecordedState.split(from.plan(), to.plan()).map("; the migration "::concat).orElse("")
            + "; plan "
            + from.planName()
            + " stays active",
        status(stage, blocked));
  }

  private MigrationStatus status(Stage stage, boolean blocked) {
    MigrationStatus before = fetched.protocol().getStatus().migration();
    Map<String, Long> earlier = Map.of();
    if (before != null && before.targetPlan().equals(to.planName())) {
      earlier =
          before.hasStage(stage) ? before.stageMillis() : StageTimes.after(before, since(stage));
    }
    Optional<Progress> copy = tasks.transfer().progress(to);
    return new MigrationStatus(
        to.planName(),
        stage.name(),
        since(stage).toString(),
        blocked,
        stage == Stage.WaitingForImage ? to.plan().nodeImage() : null,
        earlier,
        copy.map(Progress::copiedBytes).orElse(null),
        copy.map(Progress::totalBytes).orElse(null));
  }

  private boolean hasLasted(Stage stage, Duration time) {
    return now.isAfter(since(stage).plus(time));
  }

  /** When a stage began, which is now unless the status already reports it. */
  private Instant since(Stage stage) {
    MigrationStatus before = fetched.protocol().getStatus().migration();
    return before != null && before.hasStage(stage) && before.targetPlan().equals(to.planName())
        ? Instant.parse(before.since())
        : now.truncatedTo(ChronoUnit.SECONDS);
  }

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

  /** Identifies the current stop of the old routers; empty if their StatefulSet may create pods. */
  private Optional<String> stop(List<StatefulSet> stoppedSets) {
    return stoppedSets.stream()
        .filter(set -> set.getMetadata().getName().equals(from.routerSet()))
        .findFirst()
        .filter(set -> StatefulSetState.of(set).wanted() == 0 && StatefulSetState.of(set).isSeen())
        .map(set -> set.getMetadata().getUid() + "/" + set.getMetadata().getGeneration());
  }

  /** Whether the old routers have been scaled to zero. */
  private boolean isCuttingOver() {
    return set(from.routerSet()).filter(set -> StatefulSetState.of(set).wanted() == 0).isPresent();
  }

  private String oldRevision() {
    return RouterSelector.revision(fetched, from.routerSet());
  }

  private static boolean isReady(StatefulSet set) {
    return !set.isMarkedForDeletion() && StatefulSetState.of(set).isSettled();
  }

  private Optional<StatefulSet> set(String name) {
    return fetched.ownSets().stream()
        .filter(set -> set.getMetadata().getName().equals(name))
        .findFirst();
  }

  private ResourceID protocol() {
    return ResourceID.fromResource(fetched.protocol());
  }
}
