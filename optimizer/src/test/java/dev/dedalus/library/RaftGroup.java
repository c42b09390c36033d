package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.NetworkListener;
import dev.dedalus.evaluate.sim.ShardedNetwork;
import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.evaluate.sim.SimulationSettings;
import dev.dedalus.evaluate.sim.StepFunctionCache;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The simulated servers of {@code raft}. Time passes in rounds, in which each timer fires once. */
final class RaftGroup {
  private static final int ROUNDS_MAX = 60;

  private final ShardedNetwork shards;
  private final List<Message> sent = new ArrayList<>();
  private int lastClient = 1_000;

  /** Starts the servers, and waits until all are ready. */
  RaftGroup(Placement placement, long seed) {
    NetworkListener listener =
        new NetworkListener() {
          @Override
          public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
            sent.addAll(sends);
          }

          @Override
          public void lost(Message message) {}
        };
    SimulationSettings settings = SimulationSettings.of(seed).withManualTimers();
    this.shards =
        new ShardedNetwork(new StepFunctionCache(placement), 1, settings, any -> listener);
    awaitReady();
  }

  static NodeValue server(int number) {
    return new NodeValue("server", number);
  }

  ShardedNetwork shards() {
    return shards;
  }

  /** The first shard. */
  SimulatedNetwork network() {
    return shards.networks().getFirst();
  }

  /** Delivers all messages, without firing a timer. */
  void deliver() {
    assertTrue(shards.run(10_000_000, () -> {}));
  }

  void rounds(int count) {
    for (int round = 0; round < count; round++) {
      shards.armAll();
      deliver();
    }
  }

  void await(BooleanSupplier condition) {
    for (int round = 0; !condition.getAsBoolean(); round++) {
      assertTrue(round < ROUNDS_MAX, "no progress");
      rounds(1);
    }
  }

  void awaitReady() {
    await(() -> shards.networks().stream().allMatch(SimulatedNetwork::isReady));
  }

  /** Returns the running servers of a shard that consider themselves its leader. */
  static List<Integer> leaders(SimulatedNetwork shard) {
    return IntStream.range(0, 3)
        .filter(i -> !shard.isDown(server(i)) && !shard.state(process(i)).rows("leading").isEmpty())
        .boxed()
        .toList();
  }

  int leader() {
    await(() -> leaders(network()).size() == 1);
    return leaders(network()).getFirst();
  }

  /** Cuts or restores all links of a server. */
  void isolate(int number, boolean cut) {
    for (int other : List.of((number + 1) % 3, (number + 2) % 3)) {
      if (cut) {
        network().lose(server(number), server(other));
        network().lose(server(other), server(number));
      } else {
        network().heal(server(number), server(other));
        network().heal(server(other), server(number));
      }
    }
  }

  /** Sends a request, whose columns begin with {@code id} and {@code low}. */
  void submit(int to, int client, String request, Object... columns) {
    shards.submit(
        new ClientValue(0, client), request, SimulatedService.values(columns), server(to));
  }

  /** Sends the only request of a new client, whose number it returns. */
  int submitOnce(int to, String request, Object... fields) {
    List<Object> columns = new ArrayList<>(List.of(1, 1));
    columns.addAll(List.of(fields));
    submit(to, ++lastClient, request, columns.toArray());
    return lastClient;
  }

  /** Sends a request to the leader, and returns the reply. */
  String call(String request, Object... fields) {
    int client = submitOnce(leader(), request, fields);
    deliver();
    await(() -> !replies(client).isEmpty());
    return replies(client).getFirst();
  }

  List<String> replies(int client) {
    return shards.replies().stream()
        .filter(reply -> reply.location().equals(new ClientValue(0, client)))
        .map(reply -> reply.relation() + reply.row())
        .toList();
  }

  /** Returns the messages that the servers have sent on a channel. */
  List<Message> sent(String channel) {
    return sent.stream().filter(message -> message.relation().equals(channel)).toList();
  }

  NavigableSet<Row> rows(int number, String relation) {
    return rows(network(), number, relation);
  }

  static NavigableSet<Row> rows(SimulatedNetwork shard, int number, String relation) {
    return shard.state(process(number)).carried().getOrDefault(relation, new TreeSet<>());
  }

  /** Returns the value of a register with one number. */
  long number(int number, String relation) {
    return ((Value.IntValue) rows(number, relation).getFirst().get(0)).value();
  }

  /** Lets the followers catch up, and asserts that all servers then store the same. */
  void assertAgreement() {
    awaitReady();
    rounds(3);
    for (String relation : List.of("data", "replies", "session")) {
      assertEquals(rows(0, relation), rows(1, relation), relation);
      assertEquals(rows(0, relation), rows(2, relation), relation);
    }
  }

  private static PhysicalNode process(int number) {
    return new PhysicalNode("server", "server", number, 0);
  }
}
