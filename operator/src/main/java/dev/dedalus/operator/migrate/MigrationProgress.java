package dev.dedalus.operator.migrate;

import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.build.MigrationStage;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Consumer;

/** How far a live migration has come. */
public sealed interface MigrationProgress {
  /** The migration has not begun, because the change to the active plan is unfinished. */
  record Queued() implements MigrationProgress {}

  /** The old plan still serves, and {@link Fencing#cutOver} can commit the migration. */
  record Transferred() implements MigrationProgress {}

  /**
   * One step of a migration that cannot be committed yet.
   *
   * @param stage determines the objects of both plans
   * @param revision the client Service selects only routers of this revision; empty selects all
   * @param message what the migration waits for
   * @param task starts or abandons the background transfer when the step is applied
   */
  record Step(
      MigrationStage stage,
      String revision,
      String message,
      MigrationStatus status,
      Consumer<KubernetesClient> task)
      implements MigrationProgress {
    /** Creates a step without a task. */
    public Step(MigrationStage stage, String revision, String message, MigrationStatus status) {
      this(stage, revision, message, status, _ -> {});
    }

    /** Returns this step with another task. */
    public Step withTask(Consumer<KubernetesClient> other) {
      return new Step(stage, revision, message, status, other);
    }
  }
}
