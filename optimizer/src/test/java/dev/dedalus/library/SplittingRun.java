package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RandomFaults;
import dev.dedalus.faults.RandomFaults.Limit;
import dev.dedalus.faults.RandomWorkload;
import dev.dedalus.history.Operation;
import dev.dedalus.history.ShardedService;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Three clients use a sharded program while it splits twice and its shards fail independently.
 * Replies are lost, clients retry or abandon requests, and old requests arrive again. Then the
 * faults end, every request that was not abandoned is answered, and one more client reads all keys.
 */
final class SplittingRun {
  private static final int REQUESTS = 10;
  private static final int SPLITS = 2;
  private static final int FAULTY_ROUNDS_MAX = 60;
  private static final int CALM_ROUNDS_MAX = 200;
  private static final long EVENTS_MAX = 100_000;
  private static final int KEY_COLUMN = 2;

  // Frequencies, per event of one shard.
  private static final int CLIENT_ONE_IN = 6;
  private static final int WAITING_CLIENT_ONE_IN = 60;
  private static final int DUPLICATE_ONE_IN = 100;
  private static final int SPLIT_ONE_IN = 8;
  private static final int LOST_REPLY_ONE_IN = 4;

  private final SplitMutant mutant;
  private final Consumer<String> events;
  private final SplittableRandom random;
  private final FaultyCluster cluster;
  private final RandomFaults faults;
  private final RandomWorkload workload;
  private final List<NodeValue> nodes;
  private final List<NodeValue> replicas;
  private final int faultOneIn;
  private int requestsBeforeSplit;
  private int splits;

  /**
   * Prepares the run of one seed.
   *
   * @param events receives the name of each notable situation, for coverage
   */
  SplittingRun(
      StepFunctionCache functions,
      ShardedService service,
      SplitMutant mutant,
      Consumer<String> events,
      long seed) {
    this.mutant = mutant;
    this.events = events;
    this.random = new SplittableRandom(seed * 4 + service.program().length());
    SimulationSettings settings =
        SimulationSettings.of(random.nextLong()).withManualTimers().withMaxEvents(EVENTS_MAX);
    this.cluster =
        new FaultyCluster(functions, random.nextInt(4) == 0 ? 2 : 1, settings, CALM_ROUNDS_MAX);
    this.faults = new RandomFaults(cluster, Limit.NONE, random);
    this.workload = new RandomWorkload(cluster, service, REQUESTS, random);
    this.nodes = functions.placement().nodes().stream().map(PhysicalNode::logical).toList();
    this.replicas = nodes.stream().filter(node -> node.component().equals("replica")).toList();
    this.faultOneIn = 20 << random.nextInt(4);
    this.requestsBeforeSplit = 4 + random.nextInt(REQUESTS);
  }

  /**
   * Runs, and returns the clients' history.
   *
   * @throws WrongAnswerException if a request gets two different answers, or none after the faults
   */
  List<Operation> run() {
    cluster.useKeys(ShardedService.keys());
    cluster.onSend(this::noteForeignReply);
    cluster.awaitReady();
    workload.loseReplies(LOST_REPLY_ONE_IN);
    for (int round = 0; round < FAULTY_ROUNDS_MAX && !workload.isDone(); round++) {
      cluster.rounds(1, this::loadAndFaults);
      faults.repairSome();
    }
    while (splits < SPLITS) {
      split();
      cluster.rounds(1, this::loadAndFaults);
    }
    faults.repairAll();
    workload.finishAndRead(() -> cluster.rounds(1, this::load));
    note("crash", faults.crashes() > 0);
    note("lost disk", faults.lostDisks() > 0);
    note("retry", workload.retries() > 0);
    List<Operation> history = workload.history();
    history.forEach(each -> each.reply().map(Fact::relation).ifPresent(events));
    return history;
  }

  private void note(String event, boolean hasOccurred) {
    if (hasOccurred) {
      events.accept(event);
    }
  }

  private int perShard(int oneIn) {
    return oneIn * Math.min(cluster.shards().shards().size(), RandomWorkload.CLIENTS);
  }

  private boolean happens(int oneIn) {
    return random.nextInt(perShard(oneIn)) == 0;
  }

  /** Clients slow down while a shard is unavailable, or they would abandon all their requests. */
  private void load() {
    workload.step(perShard(WAITING_CLIENT_ONE_IN));
    if (happens(CLIENT_ONE_IN) && areAllServing()) {
      workload.step(1);
    }
    if (happens(DUPLICATE_ONE_IN)) {
      workload.duplicate();
    }
  }

  private boolean areAllServing() {
    List<NodeValue> serving = replicas.isEmpty() ? nodes : replicas;
    return cluster.networks().stream().allMatch(shard -> serving.stream().anyMatch(shard::isReady));
  }

  private void loadAndFaults() {
    load();
    if (happens(faultOneIn)) {
      switch (random.nextInt(6)) {
        case 0, 1 -> faults.loseDisk(this::areReplicasCurrent);
        case 2 -> faults.restart();
        default -> faults.inject();
      }
    }
    if (splits < SPLITS
        && workload.requests().size() >= requestsBeforeSplit
        && happens(SPLIT_ONE_IN)) {
      split();
    }
  }

  /** Simulated timeouts fire at once, so a Paxos replica may be abandoned and not know it yet. */
  private boolean areReplicasCurrent(SimulatedNetwork shard) {
    Function<String, Stream<Row>> rows =
        name -> replicas.stream().flatMap(node -> shard.state(process(node)).rows(name).stream());
    return rows.apply("paxos::trimmed")
        .allMatch(trimmed -> rows.apply("paxos::at").allMatch(at -> at.compareTo(trimmed) >= 0));
  }

  private void split() {
    for (Operation operation : workload.history()) {
      note(operation.request() + " in flight at a split", operation.reply().isEmpty());
    }
    note("split during a recovery", faults.isRecovering());
    mutant.split(cluster.shards(), cluster.shards().shards().size() * 2);
    splits++;
    // Sometimes the second split comes before the children have finished the first one's commands.
    requestsBeforeSplit = workload.requests().size() + random.nextInt(REQUESTS);
  }

  /** A foreign reply answers a request for a key of another shard. */
  private void noteForeignReply(Shard shard, Message reply) {
    boolean isForeign =
        workload.requests().stream()
            .anyMatch(request ->
                request.client().equals(reply.location())
                    && request.columns().getFirst().equals(reply.row().get(0))
                    && !shard.owns(request.columns().get(KEY_COLUMN)));
    note("foreign reply", isForeign);
    if (isForeign && mutant == SplitMutant.ACCEPTS_FOREIGN_REPLIES) {
      workload.hear(reply);
    }
  }
}
