package dev.dedalus.operator.migrate;

import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.operator.build.MigrationStage;
import dev.dedalus.operator.migrate.MigrationProgress.Step;
import java.util.Optional;

/** Prepares {@link Fencing#cutOver} in the background, while clients are served. */
public record FencedCutover(MigrationState state) implements Cutover {
  @Override
  public Optional<Step> obstacle() {
    return state.oldRevision().isEmpty()
        ? Optional.of(state.waitingForOldPods())
        : Optional.empty();
  }

  @Override
  public MigrationProgress next(String processes) {
    MigrationTasks tasks = state.tasks();
    String key = "connect/" + processes;
    Step step =
        new Step(
            MigrationStage.ROUTERS,
            state.oldRevision(),
            "copying the latest changes to plan " + state.to().planName(),
            state.status(Stage.StartingRouters, false));
    if (tasks.isBusy(state.group())) {
      return step;
    }
    return tasks.hasSucceededRecently(key)
            && state.fetched().protocol().getStatus().migration() != null
        ? new MigrationProgress.Transferred(true)
        : step.withTask(client ->
            tasks.startAgain(
                state.protocol(),
                state.group(),
                key,
                () -> tasks.transfer().fencing().connect(client, state.from(), state.to())));
  }
}
