package dev.dedalus.operator.migrate;

import dev.dedalus.operator.migrate.MigrationProgress.Step;
import java.util.Optional;

/** The end of a live migration, in which the new plan takes over the clients. */
public interface Cutover {
  /** Returns the step to take while the old routers do not allow a cutover. */
  Optional<Step> obstacle();

  /**
   * Advances the cutover, once the bulk copy is complete and the new routers are ready.
   *
   * @param processes identifies the node processes of both plans
   */
  MigrationProgress next(String processes);
}
