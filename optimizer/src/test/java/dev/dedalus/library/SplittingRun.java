package dev.dedalus.library;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.ShardedNetwork;
import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.evaluate.sim.SimulationSettings;
import dev.dedalus.evaluate.sim.StepFunctionCache;
import dev.dedalus.history.Clients;
import dev.dedalus.history.Operation;
import dev.dedalus.history.ShardedService;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Three clients use a sharded program while it splits twice and its shards fail independently.
 * Replies are lost, clients retry or abandon requests, and old requests arrive again. Then the
 * faults end, every request that was not abandoned is answered, and one more client reads all keys.
 */
final class SplittingRun {
  private static final int CLIENTS = 3;
  private static final int REQUESTS = 10;
  private static final int SPLITS = 2;
  private static final int FAULTY_ROUNDS_MAX = 60;
  private static final int CALM_ROUNDS_MAX = 200;
  private static final long EVENTS_MAX = 100_000;

  // Frequencies, per event of one shard.
  private static final int CLIENT_ONE_IN = 6;
  private static final int WAITING_CLIENT_ONE_IN = 60;
  private static final int DUPLICATE_ONE_IN = 100;
  private static final int SPLIT_ONE_IN = 8;

  private static final int LOST_REPLY_ONE_IN = 4;

  private final Placement placement;
  private final SplitMutant mutant;
  private final Consumer<String> events;
  private final SplittableRandom random;
  private final ShardedNetwork network;
  private final ShardFaults faults;
  private final Clients clients;
  private final List<Operation> sent = new ArrayList<>();
  private final List<Message> foreign = new ArrayList<>();
  private final int faultOneIn;
  private int requestsBeforeSplit;
  private int splits;
  private int heard;
  private boolean calm;

  private SplittingRun(
      StepFunctionCache functions,
      ShardedService service,
      SplitMutant mutant,
      Consumer<String> events,
      long seed) {
    this.placement = functions.placement();
    this.mutant = mutant;
    this.events = events;
    this.random = new SplittableRandom(seed * 4 + service.program().length());
    SimulationSettings settings = SimulationSettings.of(random.nextLong()).withManualTimers();
    this.network =
        new ShardedNetwork(
            functions,
            random.nextInt(4) == 0 ? 2 : 1,
            settings,
            shard -> new ForeignReplies(shard, sent, foreign::add));
    this.faults = new ShardFaults(placement, network, random, events);
    this.clients = new Clients(service, CLIENTS, REQUESTS, random, this::send);
    this.faultOneIn = 20 << random.nextInt(4);
    this.requestsBeforeSplit = 4 + random.nextInt(REQUESTS);
  }

  /**
   * Runs one seed, and returns the clients' history.
   *
   * @param events receives the name of each notable situation, for coverage
   * @throws WrongAnswerException if a request gets two different answers, or none after the faults
   */
  static List<Operation> history(
      StepFunctionCache functions,
      ShardedService service,
      SplitMutant mutant,
      Consumer<String> events,
      long seed) {
    SplittingRun run = new SplittingRun(functions, service, mutant, events, seed);
    run.run();
    return run.clients.history();
  }

  private void run() {
    for (int round = 0; !isReady(); round++) {
      requireProgress(round);
      round(() -> {});
    }
    for (int round = 0; round < FAULTY_ROUNDS_MAX && !clients.areAnswered(); round++) {
      round(this::loadAndFaults);
      faults.repairSome();
    }
    while (splits < SPLITS) {
      split();
      round(this::loadAndFaults);
    }
    calm = true;
    faults.repairAll();
    clients.insist();
    finishRequests();
    clients.look();
    finishRequests();
  }

  private boolean isReady() {
    return faults.shardsInUse().stream().allMatch(SimulatedNetwork::isReady);
  }

  /** Fires all timers once. Shards that own none of the keys stay idle, to save time. */
  private void round(Runnable beforeEvent) {
    faults.shardsInUse().forEach(SimulatedNetwork::armAll);
    if (!network.run(EVENTS_MAX, beforeEvent)) {
      throw new WrongAnswerException("never quiet");
    }
    listen();
  }

  private void finishRequests() {
    for (int round = 0; !clients.areAnswered(); round++) {
      requireProgress(round);
      clients.actAll();
      round(this::load);
    }
  }

  private void requireProgress(int round) {
    if (round == CALM_ROUNDS_MAX) {
      throw new WrongAnswerException("no progress without faults: " + clients);
    }
  }

  private boolean happens(int oneIn) {
    return random.nextInt(oneIn * Math.min(network.shards().size(), CLIENTS)) == 0;
  }

  /** Clients slow down while a shard is unavailable, or they would abandon all their requests. */
  private void load() {
    listen();
    if (happens(WAITING_CLIENT_ONE_IN) || (happens(CLIENT_ONE_IN) && faults.areAllServing())) {
      clients.actOne();
    }
    if (!sent.isEmpty() && happens(DUPLICATE_ONE_IN)) {
      submit(sent.get(random.nextInt(sent.size())));
    }
  }

  private void loadAndFaults() {
    load();
    if (happens(faultOneIn)) {
      faults.inject();
    }
    if (splits < SPLITS && sent.size() >= requestsBeforeSplit && happens(SPLIT_ONE_IN)) {
      split();
    }
  }

  private void split() {
    clients.history().stream()
        .filter(operation -> operation.reply().isEmpty())
        .forEach(operation -> events.accept(operation.request() + " in flight at a split"));
    if (faults.isRecovering()) {
      events.accept("split during a recovery");
    }
    mutant.split(network, network.shards().size() * 2);
    splits++;
    // Sometimes the second split comes before the children have finished the first one's commands.
    requestsBeforeSplit = sent.size() + random.nextInt(REQUESTS);
  }

  private void send(Operation operation) {
    if (sent.contains(operation)) {
      events.accept("retry");
    } else {
      sent.add(operation);
    }
    submit(operation);
  }

  private void submit(Operation operation) {
    List<Value> columns = new ArrayList<>(operation.columns());
    if (placement.program().global(operation.request()).arity() == columns.size()) {
      columns.remove(1); // The request has no `low`, and its relation begins with the client.
    }
    network.submit(operation.client(), operation.request(), columns);
  }

  private void listen() {
    foreign.forEach(reply -> events.accept("foreign reply"));
    if (mutant == SplitMutant.ACCEPTS_FOREIGN_REPLIES) {
      foreign.forEach(this::hear);
    }
    foreign.clear();
    List<Message> replies = network.replies();
    for (; heard < replies.size(); heard++) {
      if (calm || random.nextInt(LOST_REPLY_ONE_IN) > 0) {
        hear(replies.get(heard));
      }
    }
  }

  private void hear(Message reply) {
    events.accept(reply.relation());
    clients.hear((ClientValue) reply.location(), new Fact(reply.relation(), reply.row()));
  }
}
