package dev.dedalus.operator.migrate;

import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.MigrationStage;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.MigrationProgress.Step;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;

/**
 * Advances a live migration (docs/operate/migration.md) by one step per reconcile. Each step is
 * derived from the cluster's state. The last one prepares {@link Fencing#cutOver}.
 */
public final class Migration {

  private final MigrationState state;
  private final Fetched fetched;
  private final MigrationTasks tasks;
  private final Blueprint from;
  private final Blueprint to;

  /** Creates the migration for one reconcile. */
  public Migration(MigrationState state) {
    this.state = state;
    this.fetched = state.fetched();
    this.tasks = state.tasks();
    this.from = state.from();
    this.to = state.to();
  }

  /**
   * Derives the next step, without I/O.
   *
   * @param isTargetDeleted whether a claim of the new plan is being deleted
   */
  public MigrationProgress next(List<Pod> allPods, boolean isTargetDeleted) {
    MigrationPods pods = new MigrationPods(allPods, from, to);
    Optional<Step> obstacle =
        unsettledRouters()
            .or(this::failure)
            .or(() -> isTargetDeleted ? Optional.of(deletedTarget()) : Optional.empty())
            .or(() -> missingNodes(pods));
    if (obstacle.isPresent()) {
      // Abandoning frees the WAL that the old nodes retain for the copy.
      return obstacle.get().status().blocked()
          ? obstacle.get().withTask(_ -> tasks.transfer().abandon(state.protocol()))
          : obstacle.get();
    }
    String processes = pods.processes().orElseThrow();
    if (!tasks.transfer().isPrepared(to, processes)) {
      return copy(processes);
    }

    return state.routers(to).filter(Migration::isReady).isEmpty()
        ? startRouters()
        : connect(processes);
  }

  /** The step while the old routers are in a rolling update or scaled to zero. */
  private Optional<Step> unsettledRouters() {
    return state.oldRevision().isEmpty()
        ? Optional.of(state.waitingForOldPods())
        : Optional.empty();
  }

  /** Removes the new nodes, so that the next attempt starts on volumes that will last. */
  private Step deletedTarget() {
    Step waiting =
        state.waiting(
            Stage.StartingNodes,
            "replacing the nodes of plan " + to.planName() + ", whose claims are being deleted");
    return new Step(
        MigrationStage.WITHDRAWN, waiting.revision(), waiting.message(), waiting.status());
  }

  private Optional<Step> failure() {
    return tasks
        .failure(state.group())
        .map(cause ->
            "the migration to plan "
                + to.planName()
                + " failed and is retried in a minute ("
                + cause
                + ")")
        .map(message -> state.serving(Stage.WaitingToRetry, message, true));
  }

  /** The step while a node that the copy or the cutover needs is not available. */
  private Optional<Step> missingNodes(MigrationPods pods) {
    if (pods.processes().isEmpty()) {
      return Optional.of(
          state.waiting(
              Stage.StartingNodes, "waiting for the nodes of plan " + to.planName() + " to start"));
    }
    List<StatefulSet> nodes = MigrationState.nodeSets(fetched, from);
    // The migration may be the repair. The copy itself checks that the state is complete.
    return (nodes.stream().allMatch(Migration::isReady) && fetched.assessment().canBeCopied())
            || fetched.areBlocked(nodes)
        ? Optional.empty()
        : Optional.of(state.waitingForOldPods());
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
        state.serving(
            Stage.Copying, "copying the durable state to plan " + to.planName() + progress, false);
    return tasks.isBusy(state.group())
        ? step
        : step.withTask(client ->
            tasks.startAgain(
                state.protocol(),
                state.group(),
                "copy/" + processes,
                () -> tasks.transfer().prepare(client, from, to, processes)));
  }

  private Step startRouters() {
    Step waiting =
        state.waiting(
            Stage.StartingRouters,
            "waiting for the routers of plan " + to.planName() + " to start");
    if (state.oldRevision().isEmpty()
        || state.routers(to).filter(StatefulSet::isMarkedForDeletion).isPresent()) {
      return waiting;
    }
    return new Step(
        MigrationStage.ROUTERS, state.oldRevision(), waiting.message(), waiting.status());
  }

  /** Prepares the cutover in the background, while clients are served. */
  private MigrationProgress connect(String processes) {
    String key = "connect/" + processes;
    Step step =
        new Step(
            MigrationStage.ROUTERS,
            state.oldRevision(),
            "copying the latest changes to plan " + to.planName(),
            state.status(Stage.StartingRouters, false));
    if (tasks.isBusy(state.group())) {
      return step;
    }
    return tasks.hasSucceededRecently(key) && fetched.protocol().getStatus().migration() != null
        ? new MigrationProgress.Transferred()
        : step.withTask(client ->
            tasks.startAgain(
                state.protocol(),
                state.group(),
                key,
                () -> tasks.transfer().fencing().connect(client, from, to)));
  }

  private static boolean isReady(StatefulSet set) {
    return !set.isMarkedForDeletion() && StatefulSetState.of(set).isSettled();
  }
}
