package dev.dedalus.node;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leaders of a sharded {@code kv}, with compiled rules, sockets and real timers. */
@Tag("slow-kills")
@Timeout(300)
class ShardLeadersIT {
  private static final PhysicalNode FIRST = new PhysicalNode("proposer", "proposer", 0, 0);
  private static final PhysicalNode SECOND = new PhysicalNode("proposer", "proposer", 1, 0);

  /** A proposer has one row for each shard that it leads. */
  private static final String LEADS = "paxos::won";

  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void close() throws Exception {
    nodes.close();
  }

  @Test
  void leadersSpreadAgainAfterARestart() throws Exception {
    Placement placement = Placement.asWritten(LibraryPlans.program("kv")).withShards(4);
    var _ = nodes.run(placement);
    nodes.awaitRows(FIRST, LEADS, 2);
    nodes.awaitRows(SECOND, LEADS, 2);

    nodes.stop(SECOND);
    nodes.awaitRows(FIRST, LEADS, 4);
    nodes.run(nodes.start(placement, SECOND, 2));

    nodes.awaitRows(SECOND, LEADS, 2);
    nodes.awaitRows(FIRST, LEADS, 2);
  }
}
