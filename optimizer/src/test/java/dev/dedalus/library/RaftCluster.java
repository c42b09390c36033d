package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.evaluate.sim.SimulationSettings;
import dev.dedalus.evaluate.sim.StepFunctionCache;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.stream.IntStream;

/** A cluster that runs {@code raft}. It is created with all servers ready. */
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
  static List<Integer> leaders(SimulatedNetwork shard) {
    return IntStream.range(0, 3)
        .filter(i ->
            !shard.isDown(server(i)) && !shard.state(process(server(i))).rows("leading").isEmpty())
        .boxed()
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
    for (String relation : List.of("data", "replies", "session")) {
      assertEquals(retained(server(0), relation), retained(server(1), relation), relation);
      assertEquals(retained(server(0), relation), retained(server(2), relation), relation);
    }
  }
}
