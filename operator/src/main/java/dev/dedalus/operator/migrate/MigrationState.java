package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer.Progress;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.MigrationStage;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.migrate.MigrationProgress.Step;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A live migration as one reconcile sees it. It builds the steps and their status. */
public record MigrationState(
    Fetched fetched, MigrationTasks tasks, Blueprint from, Blueprint to, Instant now) {
  /** How long a migration may wait for pods before it is reported as blocked. */
  private static final Duration BLOCKED_AFTER = Duration.ofMinutes(1);

  /** Creates the state at the current time. */
  public MigrationState(Fetched fetched, MigrationTasks tasks, Blueprint from, Blueprint to) {
    this(fetched, tasks, from, to, tasks.now());
  }

  /**
   * Returns the group of a migration's tasks. A change that is reverted and applied again has the
   * same id, but other StatefulSets, so earlier failures do not delay it.
   */
  public static String group(Fetched fetched, Blueprint to) {
    return to.move()
        + "/"
        + nodeSets(fetched, to).stream()
            .filter(set -> !set.isMarkedForDeletion())
            .map(set -> set.getMetadata().getUid())
            .sorted()
            .findFirst()
            .orElse("");
  }

  /** Returns the group of this migration's tasks. */
  String group() {
    return group(fetched, to);
  }

  static List<StatefulSet> nodeSets(Fetched fetched, Blueprint plan) {
    return fetched.ownSets().stream()
        .filter(set -> plan.planName().equals(set.getMetadata().getLabels().get(ObjectLabels.PLAN)))
        .filter(set -> !set.getMetadata().getName().equals(plan.routerSet()))
        .toList();
  }

  /** The step while a pod of the old plan is unavailable. */
  Step waitingForOldPods() {
    return waiting(
        Stage.WaitingForOldPods,
        "the migration to plan " + to.planName() + " needs all current pods to be ready");
  }

  Step waiting(Stage stage, String message) {
    return serving(stage, message, hasLasted(stage, BLOCKED_AFTER));
  }

  /** A step in which the old plan has its routers and the new plan has none. */
  Step serving(Stage stage, String message, boolean blocked) {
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

  /** The status in a stage. */
  MigrationStatus status(Stage stage, boolean blocked) {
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
        earlier,
        copy.map(Progress::copiedBytes).orElse(null),
        copy.map(Progress::totalBytes).orElse(null));
  }

  /** Whether the status has reported a stage for so long. */
  boolean hasLasted(Stage stage, Duration time) {
    return now.isAfter(since(stage).plus(time));
  }

  /** When a stage began, which is now unless the status already reports it. */
  private Instant since(Stage stage) {
    MigrationStatus before = fetched.protocol().getStatus().migration();
    return before != null && before.hasStage(stage) && before.targetPlan().equals(to.planName())
        ? Instant.parse(before.since())
        : now.truncatedTo(ChronoUnit.SECONDS);
  }

  /** The revision of all old routers; empty if they have several, or are stopped. */
  String oldRevision() {
    return RouterSelector.revision(fetched, from.routerSet());
  }

  /** The StatefulSet of a plan's routers. */
  Optional<StatefulSet> routers(Blueprint plan) {
    return fetched.ownSets().stream()
        .filter(set -> set.getMetadata().getName().equals(plan.routerSet()))
        .findFirst();
  }

  /** The protocol, for which tasks run. */
  ResourceID protocol() {
    return ResourceID.fromResource(fetched.protocol());
  }
}
