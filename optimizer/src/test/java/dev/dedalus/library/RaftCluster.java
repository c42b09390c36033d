package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster whose component {@code server} includes {@code lib/raft}. It is created with all
 * servers ready.
 */
final class RaftCluster extends FaultyCluster {
  private int lastClient = 1_000;

  RaftCluster(Placement placement, long seed) {
    super(new StepFunctionCache(placement), SimulationSettings.of(seed).withManualTimers());
    awaitReady();
  }

  static NodeValue server(int number) {
    return new NodeValue("server", number);
  }

  /** Returns the running servers of a shard that consider themselves its leader. */
  List<Integer> leaders(SimulatedNetwork shard) {
    return nodes("server").stream()
        .filter(node ->
            !shard.isDown(node) && !shard.state(process(node)).rows("raft::leading").isEmpty())
        .map(NodeValue::ordinal)
        .toList();
  }

  int leader() {
    await(() -> leaders(network()).size() == 1, "there is one leader");
    return leaders(network()).getFirst();
  }

  /** Sends the only request of a new client, and returns that client. */
  RetryingClient submitOnce(int to, String request, Object... fields) {
    RetryingClient client = client(++lastClient).via(server(to));
    client.submit(1, request, fields);
    return client;
  }

  /** Sends a request to the leader, and returns the reply, which must come without a retry. */
  String call(String request, Object... fields) {
    RetryingClient client = submitOnce(leader(), request, fields);
    deliver();
    await(() -> !client.replies().isEmpty(), request + " is answered");
    return client.replies().getFirst();
  }

  /** Lets the followers catch up for three rounds. All servers must then store the same. */
  void assertAgreement() {
    awaitReady();
    rounds(3);
    List<String> tables =
        new ArrayList<>(ReplicatedLog.of(placement().program()).getFirst().state());
    tables.addAll(List.of("raft::replies", "raft::unkeyed_replies", "raft::session"));
    for (String table : tables) {
      for (NodeValue node : nodes("server")) {
        assertEquals(retained(server(0), table), retained(node, table), table + " of " + node);
      }
    }
    // The rules delete a session by its client alone.
    List<Value> clients =
        retained(server(0), "raft::session").stream().map(row -> row.get(0)).toList();
    assertEquals(clients.stream().distinct().toList(), clients);
  }
}
