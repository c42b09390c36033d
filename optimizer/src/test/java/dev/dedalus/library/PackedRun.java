package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RandomFaults;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.ShardedService;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Bursts of requests to the service {@code tally}, whose leaders pack them into entries. Commands
 * that exceed the budget of some servers, and faults, make the servers stop inside these entries.
 */
final class PackedRun {
  static final RequestBudget TIGHT = new RequestBudget(1_000, 0, 0);
  static final int TURNS = 1_000;

  private static final int BURSTS = 8;
  private static final int BURST_MAX = 9;
  private static final int FAULT_ONE_IN = 60;
  private static final int CALM_ROUNDS_MAX = 100;
  private static final List<Value> KEYS = ShardedService.keys().subList(0, 2);

  /** A failed step and a lost disk together can block a service, so a run has only one of them. */
  enum Faults {
    LOST_DISKS,
    FAILED_STEPS,
    SPLIT
  }

  /** What has happened while a server had applied only a part of an entry. */
  enum Cut {
    CRASH,
    READ,
    SNAPSHOT,
    SKIP,
    SPLIT
  }

  /**
   * The only request of a client.
   *
   * @param least the greatest number that was taken for the key before the request was sent
   */
  private record Call(RetryingClient client, String request, Value key, long least) {
    void send(NodeValue to) {
      client
          .via(to)
          .submit(
              1, request, request.equals("spin") ? new Object[] {key, TURNS} : new Object[] {key});
    }

    /** Returns the number in the reply, if that has this name. */
    LongStream number(String reply) {
      return client.replies().stream()
          .distinct()
          .filter(text -> text.startsWith(reply + "(1, "))
          .mapToLong(text -> Long.parseLong(text.substring(reply.length() + 4, text.length() - 1)));
    }
  }

  private final FaultyCluster cluster;
  private final Faults kind;
  private final SplittableRandom random;
  private final RandomFaults faults;
  private final Set<Cut> cuts;
  private final List<Call> calls = new ArrayList<>();
  private boolean isCalm;

  /** Prepares a run, which adds the situations that it reaches to a set. */
  PackedRun(StepFunctionCache functions, long seed, Set<Cut> cuts) {
    this.cluster =
        new FaultyCluster(
            functions,
            1,
            SimulationSettings.of(seed).withManualTimers().withMaxEvents(20_000),
            CALM_ROUNDS_MAX);
    this.kind = Faults.values()[(int) (seed % Faults.values().length)];
    this.random = new SplittableRandom(seed);
    this.faults = new RandomFaults(cluster, RandomFaults.Limit.UNTIL_READY, random).withFreezes();
    this.cuts = cuts;
  }

  /** Whether a server has applied some, but not all, commands of an entry. */
  static boolean isInsideAnEntry(SimulatedNetwork shard, NodeValue server) {
    NodeState state = shard.state(FaultyCluster.process(server));
    Value applied =
        Objects.requireNonNull(state.carried().get("raft::last_applied")).first().get(0);
    return !shard.isDown(server)
        && state.rows("raft::packed").stream()
            .anyMatch(entry ->
                entry.get(0).compareTo(applied) <= 0 && applied.compareTo(entry.get(1)) < 0);
  }

  /** Runs, and fails unless every request has one outcome that one machine could have given. */
  void check() {
    cluster.awaitReady();
    servers().stream()
        .filter(_ -> random.nextInt(3) > 0)
        .forEach(server -> cluster.network().setBudget(server, TIGHT));
    if (kind == Faults.FAILED_STEPS) {
      cluster.failSteps(
          "server",
          (_, sent) -> !isCalm && sent.relation().equals("taken") && random.nextInt(12) == 0);
    }
    cluster.onSend(this::note);
    for (int burst = 0; burst < BURSTS; burst++) {
      sendBurst();
      cluster.deliver(this::injectFault);
      cluster.rounds(random.nextInt(3), this::injectFault);
      faults.repairSome();
    }
    isCalm = true;
    faults.repairAll();
    cluster.await(this::resendUnanswered, "all requests are answered");
    cluster.awaitReady();
    cluster.rounds(3);
    calls.stream()
        .filter(call -> !call.request().equals("peek"))
        .forEach(call ->
            assertEquals(
                1,
                call.client().replies().stream().distinct().count(),
                call.client().replies()::toString));
    KEYS.forEach(this::checkNumbers);
  }

  private List<NodeValue> servers() {
    return cluster.nodes("server");
  }

  /** Returns a server that leads the key's shard, or else any. */
  private NodeValue leaderOf(Value key) {
    SimulatedNetwork shard = shardOf(key);
    return servers().stream()
        .filter(server ->
            !shard.isDown(server)
                && !shard.state(FaultyCluster.process(server)).rows("raft::leading").isEmpty())
        .findFirst()
        .orElse(servers().get(random.nextInt(servers().size())));
  }

  private SimulatedNetwork shardOf(Value key) {
    return cluster.shards().network(Shard.ofKey(key, cluster.shards().shards().size()));
  }

  private void sendBurst() {
    for (int left = 2 + random.nextInt(BURST_MAX - 1); left > 0; left--) {
      send(random.nextInt(5) == 0 ? "spin" : "take");
    }
  }

  private void send(String request) {
    Value key = KEYS.get(random.nextInt(KEYS.size()));
    Call call =
        new Call(cluster.client(calls.size() + 1), request, key, taken(key).max().orElse(0));
    calls.add(call);
    call.send(leaderOf(key));
  }

  private LongStream taken(Value key) {
    return calls.stream()
        .filter(call -> call.key().equals(key))
        .flatMapToLong(call -> call.number("taken"));
  }

  private void injectFault() {
    boolean isInside =
        cluster.networks().stream()
            .anyMatch(
                shard -> servers().stream().anyMatch(server -> isInsideAnEntry(shard, server)));
    if (random.nextInt(isInside ? FAULT_ONE_IN / 10 : FAULT_ONE_IN) > 0) {
      return;
    }
    int crashes = faults.crashes();
    switch (random.nextInt(5)) {
      case 0 -> faults.restart();
      case 1 -> faults.inject();
      case 2 -> {
        if (calls.size() < BURSTS * BURST_MAX) {
          send("peek");
        }
      }
      default -> {
        if (kind == Faults.LOST_DISKS) {
          faults.loseDisk(SimulatedNetwork::isHealthy).ifPresent(cluster.network()::start);
        } else if (kind == Faults.SPLIT && isInside && cluster.networks().size() == 1) {
          faults.repairAll();
          cluster.shards().split(2);
          cuts.add(Cut.SPLIT);
        }
      }
    }
    if (isInside && faults.crashes() > crashes) {
      cuts.add(Cut.CRASH);
    }
  }

  private void note(Shard shard, Message sent) {
    Cut cut =
        switch (sent.relation()) {
          case "counted" -> Cut.READ;
          case "raft::chunk" -> Cut.SNAPSHOT;
          case "raft::inquiry", "raft::refusal" -> Cut.SKIP;
          default -> null;
        };
    if (cut != null && !cuts.contains(cut)) {
      SimulatedNetwork network = cluster.shards().network(shard);
      if (servers().stream()
          .filter(server ->
              !network.isDown(server)
                  && !network.state(FaultyCluster.process(server)).rows("raft::leading").isEmpty())
          .anyMatch(leader -> isInsideAnEntry(network, leader))) {
        cuts.add(cut);
      }
    }
  }

  private boolean resendUnanswered() {
    List<Call> open = calls.stream().filter(call -> call.client().replies().isEmpty()).toList();
    if (random.nextInt(4) == 0) {
      open.forEach(call -> call.send(leaderOf(call.key())));
    }
    return open.isEmpty();
  }

  private void checkNumbers(Value key) {
    List<Long> numbers = taken(key).sorted().boxed().toList();
    assertEquals(LongStream.rangeClosed(1, numbers.size()).boxed().toList(), numbers);
    for (Call call : calls) {
      if (call.key().equals(key)) {
        assertTrue(
            call.number("taken").allMatch(number -> number > call.least()), "a number is stale");
        assertTrue(
            call.number("counted")
                .allMatch(count -> count >= call.least() && count <= numbers.size()),
            "a read is stale");
      }
    }
    List<List<Row>> tickets =
        servers().stream()
            .map(server ->
                shardOf(key).state(FaultyCluster.process(server)).rows("tickets").stream()
                    .filter(row -> row.get(0).equals(key))
                    .sorted()
                    .toList())
            .distinct()
            .toList();
    assertEquals(List.of(numbers.size()), tickets.stream().map(List::size).toList());
  }
}
