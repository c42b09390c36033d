package dev.dedalus.cost;

import dev.dedalus.cost.SimulatedClients.Sent;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.SimulatedCourier;
import dev.dedalus.simulation.network.Cardinalities;
import dev.dedalus.simulation.network.NetworkListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Counts the work of a warm, healthy placement under traffic. Requests come in waves, each once the
 * network is quiet. The requests of a wave share steps, as on a busy node, so work that a step does
 * only once hardly counts.
 */
final class TrafficRun {
  static final int WAVES = 2;
  static final int WAVE = 128;

  private static final int FIRST_WAVE = 16;

  /** The requests that run one at a time if whole waves exceed the budget. */
  private static final int SINGLE_REQUESTS = 8;

  /** A step with this many arrivals from a single request shows that messages multiply. */
  private static final int MULTIPLIED_ARRIVALS = 16;

  /** The limits of a wait for an election or for replies. */
  private static final long LONG_WAIT_MILLIS = 60_000;

  private static final int LONG_WAIT_INSTANTS = 24;

  /** The limits of a wait for heartbeats, and for the work that requests leave to timers. */
  private static final long SHORT_WAIT_MILLIS = 2_000;

  private static final int SHORT_WAIT_INSTANTS = 12;

  /** How often the first wave is sent while it gets no reply. */
  private static final int ATTEMPTS_MAX = 6;

  /** The exchanges of the courier after a wave. A cycle of messages would never end. */
  private static final int COURIER_ROUNDS = 24;

  private static final long ARRIVALS_ENOUGH = 20_000;

  private final SimulationBudget budget;
  private final HealthyCluster cluster;
  private final SimulatedClients clients;
  private final Optional<SimulatedCourier> courier;
  private final List<Call> counted = new ArrayList<>();
  private long courierMillis;
  private boolean inBackground;

  /**
   * The result of a run.
   *
   * @param calls the counted requests
   * @param truncated whether the budget has ended the run in the middle of a request
   */
  record Result(HealthyCluster.Counts counts, List<Call> calls, boolean truncated) {}

  private TrafficRun(
      Placement placement,
      Traffic traffic,
      Runnable cancellation,
      NetworkListener listener,
      long stepBytes) {
    CheckedProgram program = placement.program();
    this.budget = new SimulationBudget(listener);
    this.cluster =
        new HealthyCluster(
            placement,
            budget,
            stepBytes,
            () -> {
              cancellation.run();
              budget.check();
            });
    this.clients = new SimulatedClients(program, traffic, cluster, budget);
    this.courier = SimulatedCourier.of(program, cluster.execution, () -> courierMillis);
  }

  /**
   * Counts {@code WAVES * WAVE} requests, or fewer if the network does not become quiet or each
   * request causes very many messages. The start is not counted: elections, the first wave or the
   * setup, and the heartbeats after it.
   *
   * <p>If that exceeds the {@link SimulationBudget} or the limits of a step, a new run sends single
   * requests, without a setup.
   *
   * @param beforeStep runs before every step, and can end the run with an exception
   * @throws dev.dedalus.evaluate.StepException if a single request makes a step exceed a limit
   * @throws IllegalArgumentException if the program has no such request
   */
  static Result count(
      Placement placement, Traffic traffic, Runnable beforeStep, NetworkListener listener) {
    try {
      return new TrafficRun(placement, traffic, beforeStep, listener, SimulationBudget.BYTES_MAX)
          .waves(WAVES, WAVE);
    } catch (SimulationBudget.ExhaustedException | StepException _) {
      return countSingly(stepBytes ->
          new TrafficRun(placement, traffic.withoutSetup(), beforeStep, listener, stepBytes));
    }
  }

  private static Result countSingly(LongFunction<TrafficRun> start) {
    try {
      return start.apply(SimulationBudget.BYTES_MAX).singly();
    } catch (StepException failure) {
      if (failure.limit() != StepException.Limit.MEMORY) {
        throw failure;
      }
      // This step cannot be divided, so it gets as much of the heap as it would on a node.
      return start.apply(StepLimits.STANDARD.heapBytes()).singly();
    }
  }

  private Result singly() {
    try {
      return waves(SINGLE_REQUESTS, 1);
    } catch (SimulationBudget.ExhaustedException _) {
      return truncated();
    } catch (StepException failure) {
      if (inBackground || budget.lastArrivals() >= MULTIPLIED_ARRIVALS) {
        return truncated();
      }
      throw failure;
    }
  }

  private Result truncated() {
    return new Result(
        new HealthyCluster.Counts(cluster.rawCounts(), new TreeMap<>()), List.of(), true);
  }

  private Result waves(int waves, int size) {
    warmUp(size);
    if (cluster.isQuiet()) {
      budget.check();
      cluster.beginCounting();
    }
    for (int wave = 0;
        wave < waves && cluster.isQuiet() && (wave == 0 || arrivals() < ARRIVALS_ENOUGH);
        wave++) {
      List<Sent> sent = clients.send(size);
      sent.forEach(request -> counted.add(request.call()));
      complete(sent, 1);
    }
    cluster.await(() -> false, SHORT_WAIT_MILLIS, SHORT_WAIT_INSTANTS);
    return new Result(cluster.finish(), counted, false);
  }

  private void warmUp(int size) {
    cluster.drain();
    cluster.await(() -> false, LONG_WAIT_MILLIS, LONG_WAIT_INSTANTS);
    List<Sent> setup = clients.sendSetup(Math.min(size, FIRST_WAVE));
    complete(setup.isEmpty() ? clients.send(Math.min(size, FIRST_WAVE)) : setup, ATTEMPTS_MAX);
    while (!setup.isEmpty() && cluster.isQuiet()) {
      setup = clients.sendSetup(size);
      complete(setup, 1);
    }
    if (clients.needsReplies() && cluster.isQuiet()) {
      complete(clients.send(size), 1);
    }
    cluster.await(() -> false, SHORT_WAIT_MILLIS, SHORT_WAIT_INSTANTS);
  }

  /** Runs until requests have their replies, and a service has executed their messages. */
  private void complete(List<Sent> requests, int attempts) {
    BooleanSupplier areAnswered = () -> requests.stream().noneMatch(one -> one.call().isOpen());
    for (int attempt = 1; !requests.isEmpty(); attempt++) {
      cluster.drain();
      cluster.await(areAnswered, LONG_WAIT_MILLIS, LONG_WAIT_INSTANTS);
      if (attempt == attempts
          || !cluster.isQuiet()
          || !requests.stream().allMatch(one -> one.call().isOpen())) {
        clients.learn(requests);
        courier.ifPresent(this::deliverMessages);
        return;
      }
      requests.forEach(clients::repeat);
    }
  }

  private void deliverMessages(SimulatedCourier router) {
    courierMillis += 1_000;
    inBackground = true;
    budget.beginBackground();
    for (int round = 0; round < COURIER_ROUNDS && cluster.isQuiet(); round++) {
      router.advance();
      cluster.drain();
    }
    budget.endBackground();
    inBackground = false;
  }

  private long arrivals() {
    return cluster.rawCounts().nodes().values().stream()
        .mapToLong(Cardinalities.NodeCounts::receivedAll)
        .sum();
  }
}
