package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Deliberate errors in the sharding of {@code kv}, which show that the checks can fail. */
enum SplitMutant {
  NONE,
  /** Clients also get the replies of shards that do not own the request's key. */
  ACCEPTS_FOREIGN_REPLIES,
  /** Children start without the rows by which replicas recognize a duplicate request. */
  DROPS_SESSIONS,
  /** A split divides {@code data} by its value instead of its key. */
  DIVIDES_BY_WRONG_KEY;

  private static final int REPLICAS = 2;
  private static final int KEY_COLUMN = 0;
  private static final int VALUE_COLUMN = 2;
  private static final Set<String> SESSIONS =
      Set.of("paxos::answered", "paxos::session", "paxos::outcome");

  /** Splits a network, and then replaces the state of each replica with this mutant's version. */
  void split(ShardedNetwork network, int count) {
    if (this == NONE || this == ACCEPTS_FOREIGN_REPLIES) {
      network.split(count);
      return;
    }
    List<SimulatedNetwork> ancestors = network.networks();
    network.split(count);
    for (Shard child : network.shards()) {
      SimulatedNetwork ancestor = ancestors.get(child.index() * ancestors.size() / count);
      for (int replica = 0; replica < REPLICAS; replica++) {
        PhysicalNode node = process(PaxosCluster.replica(replica));
        List<Fact> rows = new ArrayList<>(ancestor.state(node).facts());
        rows.removeIf(row -> !GeneratedNames.isWritten(row.relation()) || !inherits(child, row));
        SimulatedNetwork shard = network.network(child);
        boolean runs = !shard.isDown(node.logical());
        shard.rollBack(node, rows);
        if (runs) {
          shard.start(node.logical());
        }
      }
    }
  }

  private boolean inherits(Shard child, Fact row) {
    if (row.relation().equals("data")) {
      return child.owns(row.row().get(this == DIVIDES_BY_WRONG_KEY ? VALUE_COLUMN : KEY_COLUMN));
    }
    return this != DROPS_SESSIONS || !SESSIONS.contains(row.relation());
  }
}
