package dev.dedalus.cost;

import dev.dedalus.courier.Courier;
import dev.dedalus.courier.NodeSpace;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.network.Cardinalities;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Counts the work of a placement under traffic. A few sessions send waves of requests, each once
 * the network is quiet. The requests of a wave share steps, as on a busy node, so work that a step
 * does only once hardly counts. Kinds of requests and instances take turns, which keeps chance out
 * of the counts.
 */
final class TrafficRun {
  static final int SESSIONS = 8;
  static final int WAVES = 2;
  static final int WAVE = 128;
  private static final int FIRST_WAVE = 16;
  private static final int FIRST_FIRINGS_MAX = 8;

  /** The requests that run one at a time if whole waves exceed the budget. */
  private static final int SINGLE_REQUESTS = 8;

  /** A step with this many arrivals from a single request shows that messages multiply. */
  private static final int MULTIPLIED_ARRIVALS = 16;

  /** Rounds of heartbeats, after which reads can bypass the log, for example. */
  private static final int SETTLING_FIRINGS = 3;

  private static final long DEFERRAL_MILLIS_MAX = 50;

  /** The exchanges of the courier after a wave. A cycle of messages would never end. */
  private static final int COURIER_ROUNDS = 24;

  private static final long SEED = 20;
  private static final long EVENTS_PER_WAVE = 20_000;
  private static final long ARRIVALS_ENOUGH = 20_000;

  private final CheckedProgram program;
  private final Traffic traffic;
  private final Placement placement;
  private final SimulationBudget budget;
  private final SimulatedNetwork network;
  private final RequestFields fields = new RequestFields(new SplittableRandom(SEED));
  private final double[] behind;
  private final int[] sentOf;
  private final Set<List<Value>> answered = new HashSet<>();
  private final Optional<Courier> courier;
  private long courierMillis;
  private int sent;
  private int repliesSeen;
  private boolean inBackground;
  private final List<Firing> fired = new ArrayList<>();

  /** The counts before and after all periodic timers have fired for unanswered requests. */
  record Firing(Cardinalities before, Cardinalities after) {}

  /**
   * The result of a run.
   *
   * @param firings those during the counted requests
   * @param timers the counts of one more firing, by period in milliseconds
   * @param truncated whether the budget has ended the run in the middle of a request
   */
  record Counts(
      Cardinalities requests,
      List<Firing> firings,
      SortedMap<Long, Cardinalities> timers,
      boolean truncated) {}

  private TrafficRun(
      Placement placement, Traffic traffic, NetworkListener listener, long stepBytes) {
    this.placement = placement;
    this.budget = new SimulationBudget(listener);
    this.program = placement.program();
    this.traffic = traffic;
    this.network =
        new SimulatedNetwork(
            placement,
            SimulationSettings.of(SEED)
                .withoutWaiting()
                .withFixedBudget(stepBytes)
                .withMaxEvents(EVENTS_PER_WAVE),
            budget);
    this.courier =
        Optional.of(ServiceContract.of(program))
            .filter(ServiceContract::needsCourier)
            .map(contract ->
                new Courier(
                    contract,
                    1,
                    Courier.Rank.ONLY,
                    ShardedNetwork.links(program, _ -> network),
                    NodeSpace.UNLIMITED,
                    () -> courierMillis));
    this.behind = new double[traffic.kinds().size()];
    this.sentOf = new int[traffic.kinds().size()];
  }

  /**
   * Sends {@code WAVES * WAVE} requests, or fewer if the network does not become quiet or each
   * request causes very many messages. The start is not counted: the timers before any traffic,
   * such as an election, the first wave, and the heartbeats after it. Later, periodic timers fire
   * only for unanswered requests, and keyed timers never fire.
   *
   * <p>If that exceeds the {@link SimulationBudget} or the limits of a step, a new run sends single
   * requests.
   *
   * @param beforeStep runs before every step, and can end the run with an exception
   * @throws dev.dedalus.evaluate.StepException if a single request makes a step exceed a limit
   * @throws IllegalArgumentException if the program has no such request
   */
  static Counts count(
      Placement placement, Traffic traffic, Runnable beforeStep, NetworkListener listener) {
    LongFunction<TrafficRun> start =
        stepBytes -> new TrafficRun(placement, traffic, listener, stepBytes);
    try {
      return start.apply(SimulationBudget.BYTES_MAX).waves(WAVES, WAVE, beforeStep);
    } catch (SimulationBudget.ExhaustedException | StepException _) {
      return countSingly(start, beforeStep);
    }
  }

  private static Counts countSingly(LongFunction<TrafficRun> start, Runnable beforeStep) {
    try {
      return start.apply(SimulationBudget.BYTES_MAX).singly(beforeStep);
    } catch (StepException failure) {
      if (failure.limit() != StepException.Limit.MEMORY) {
        throw failure;
      }
      // This step cannot be divided, so it gets as much of the heap as it would on a node.
      return start.apply(StepLimits.STANDARD.heapBytes()).singly(beforeStep);
    }
  }

  private Counts singly(Runnable beforeStep) {
    try {
      return waves(SINGLE_REQUESTS, 1, beforeStep);
    } catch (SimulationBudget.ExhaustedException _) {
      return truncated();
    } catch (StepException failure) {
      if (inBackground || budget.lastArrivals() >= MULTIPLIED_ARRIVALS) {
        return truncated();
      }
      throw failure;
    }
  }

  private Counts truncated() {
    return new Counts(network.cardinalities(), fired, new TreeMap<>(), true);
  }

  private Counts waves(int waves, int size, Runnable cancellation) {
    Runnable beforeStep =
        () -> {
          cancellation.run();
          budget.check();
        };
    boolean more = network.run(beforeStep);
    network.resetCounts();
    more = more && wave(Math.min(size, FIRST_WAVE), FIRST_FIRINGS_MAX, beforeStep);
    for (int round = 0; round < SETTLING_FIRINGS && more; round++) {
      network.armTimers(1);
      more = network.runInTurns(beforeStep);
    }
    if (more) {
      budget.check();
      network.resetCounts();
      fired.clear();
    }
    for (int wave = 0; wave < waves && more; wave++) {
      more = wave(size, 1, beforeStep) && arrivals() < ARRIVALS_ENOUGH;
    }
    if (more && defersWork(placement)) {
      var _ = wave(1, 1, beforeStep);
    }
    Cardinalities requests = network.cardinalities();
    return new Counts(
        requests,
        fired,
        network.isQuiet() ? TimerRun.count(placement, network, beforeStep) : new TreeMap<>(),
        false);
  }

  /**
   * A short keyed timer indicates work that waits for the next request, or else for that timer.
   * Raft's followers apply the last wave only then, so one more request ends the run.
   */
  private static boolean defersWork(Placement placement) {
    return placement.parts().stream()
        .flatMap(part -> DeclaredTimers.keyedMillis(placement, part).values().stream())
        .anyMatch(millis -> millis <= DEFERRAL_MILLIS_MAX);
  }

  /**
   * Sends several requests at once, and runs until the network is quiet.
   *
   * @param firings the limit on the firings of timers while some request has no reply
   * @return whether the network became quiet
   */
  private boolean wave(int requests, int firings, Runnable beforeStep) {
    int wanted = answered() + requests;
    for (int i = 0; i < requests && !traffic.kinds().isEmpty(); i++, sent++) {
      submit(next(), new ClientValue(0, 1 + sent % SESSIONS), sent / SESSIONS);
    }
    boolean quiet = network.runInTurns(beforeStep);
    for (int i = 0; i < firings && quiet && answered() < wanted; i++) {
      Cardinalities before = network.cardinalities();
      network.armTimers(1);
      quiet = network.runInTurns(beforeStep);
      fired.add(new Firing(before, network.cardinalities()));
    }
    courierMillis += 1_000;
    inBackground = true;
    budget.beginBackground();
    for (int round = 0; round < COURIER_ROUNDS && quiet && courier.isPresent(); round++) {
      readReplies();
      courier.get().advance();
      quiet = network.runInTurns(beforeStep);
    }
    budget.endBackground();
    inBackground = false;
    return quiet;
  }

  /** Counts the requests that have at least one reply. */
  private int answered() {
    readReplies();
    return answered.size();
  }

  private void readReplies() {
    List<Message> replies = network.replies();
    for (; repliesSeen < replies.size(); repliesSeen++) {
      Message reply = replies.get(repliesSeen);
      if (courier.isPresent() && RouterProtocol.isReply(reply.relation())) {
        courier
            .get()
            .received(
                0, RouterProtocol.read(courier.get().contract(), reply.relation(), reply.row()));
      } else {
        answered.add(List.of(reply.location(), id(reply)));
      }
    }
  }

  /**
   * Returns the id of the request that a reply answers. Without an {@code id} column, each reply
   * counts as distinct.
   */
  private Value id(Message reply) {
    Relation relation = program.globals().get(reply.relation());
    List<String> columns =
        relation == null
            ? List.of()
            : relation.columns().stream().map(Relation.Column::name).toList();
    int column = columns.indexOf("id");
    return column < 0 ? Value.of(repliesSeen) : reply.row().get(column);
  }

  private long arrivals() {
    return network.cardinalities().nodes().values().stream()
        .mapToLong(Cardinalities.NodeCounts::receivedAll)
        .sum();
  }

  /** Returns the kind of request that is furthest behind its share. */
  private int next() {
    int next = 0;
    double shares = 0;
    for (int kind = 0; kind < behind.length; kind++) {
      double share = traffic.kinds().get(kind).share();
      shares += share;
      behind[kind] += share;
      next = behind[kind] > behind[next] ? kind : next;
    }
    behind[next] -= shares;
    return next;
  }

  private void submit(int kind, ClientValue client, long id) {
    Traffic.Kind chosen = traffic.kinds().get(kind);
    Request request = program.request(chosen.request());
    Relation relation = program.globals().get(request.relation());
    if (relation == null) {
      throw new IllegalArgumentException("no relation " + request.relation());
    }
    List<Value> columns = fields.draw(request, relation, id, chosen.payloadBytes());
    budget.addMessage(columns);
    budget.check();
    int instances = program.component(request.component()).instances();
    switch (request.target()) {
      case ANY -> {
        int instance = traffic.entry().orElse(sentOf[kind]) % instances;
        network.submit(
            client, request.relation(), columns, new NodeValue(request.component(), instance));
      }
      case ONLY, ALL -> network.submit(client, request.relation(), columns);
    }
    sentOf[kind]++;
  }
}
