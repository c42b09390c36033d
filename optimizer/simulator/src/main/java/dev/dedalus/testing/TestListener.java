package dev.dedalus.testing;

import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.syntax.ScriptEvent;
import java.util.List;
import java.util.Optional;

/** Receives the events of one run of a test. By default it ignores them. */
interface TestListener {
  /** Ignores all events. */
  TestListener NONE = new TestListener() {};

  /** Returns the listener for the steps and lost messages of one shard. */
  default NetworkListener inShard(Shard shard) {
    return NetworkListener.NONE;
  }

  /**
   * A statement of the script is about to take effect.
   *
   * @param only the shard, if there are several and the statement concerns only one
   */
  default void happens(ScriptEvent event, Optional<Shard> only) {}

  /**
   * All shards are about to split.
   *
   * @param next the statements that follow; empty at the end of the script
   */
  default void splits(int count, List<ScriptEvent> next) {}
}
