package dev.dedalus.cli.running;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.transfer.BackupFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes the planner respect the number of shards of existing data, which never falls. An unreadable
 * file sets no bound: the command reports it when it uses the data, and checks the shards again.
 */
public final class StoredShards {
  private interface Count {
    int read() throws IOException;
  }

  private StoredShards() {}

  /** Returns the inputs for a plan that follows the plan in a file, which need not exist. */
  public static Inputs afterPlan(Inputs inputs, Path plan) {
    return atLeast(inputs, () -> PlanFile.read(plan).placement().shards());
  }

  /** Returns the inputs for a plan into which a backup is restored. */
  public static Inputs afterBackup(Inputs inputs, BackupSource source) {
    return atLeast(
        inputs,
        () -> {
          try (BackupFile backup = source.open()) {
            return backup.contents().sharding().count();
          }
        });
  }

  private static Inputs atLeast(Inputs inputs, Count stored) {
    if (!inputs.program().sharding().isDeclared()) {
      return inputs;
    }
    try {
      return inputs.withShards(new ShardBounds(stored.read(), inputs.goals().shards().max()));
    } catch (IOException unreadable) {
      return inputs;
    }
  }
}
