package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.history.Clients;
import dev.dedalus.history.Operation;
import dev.dedalus.history.Service;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.Placement;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.wal.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/**
 * Clients send requests while a program migrates from plan to plan and nodes lose power. Then the
 * faults end, every request that was not abandoned is answered, and one more client reads the final
 * state. The seed determines the whole run.
 */
final class MigrationScenario {
  private static final int CLIENTS = 3;
  private static final int REQUESTS = 8;
  private static final int MOVES = 3;
  private static final int TRIES = 6;
  private static final int ROUNDS_MAX = 3_000;
  private static final int CALM_ROUNDS_MAX = 20_000;
  private static final int CALM_CLIENT_ONE_IN = 4;

  private final SplittableRandom random;
  private final List<Placement> placements;
  private final SimulatedMigration.Mistake mistake;
  private final MigrationEvents events;
  private final boolean compiled;
  private final boolean losesDisks;
  private final int clientOneIn;
  private final int troubleOneIn;
  private final int stepOneIn;
  private final Clients clients;
  private final RequestOutcomes outcomes;
  private final List<SimulatedPlan> plans = new ArrayList<>();
  private Optional<SimulatedMigration> move = Optional.empty();
  private int begun;

  private MigrationScenario(
      Service service,
      PlacementPool placements,
      SimulatedMigration.Mistake mistake,
      MigrationEvents events,
      long seed)
      throws IOException {
    this.events = events;
    this.random = new SplittableRandom(seed);
    this.placements = placements.sequence(service, random);
    this.mistake = mistake;
    this.losesDisks = service instanceof ChangingStore || service instanceof EvolvingStore;
    this.compiled = random.nextInt(4) == 0;
    this.clientOneIn = 8 << random.nextInt(4);
    this.troubleOneIn = 64 << random.nextInt(4);
    this.stepOneIn = 1 << random.nextInt(4);
    this.clients = new Clients(service, CLIENTS, REQUESTS, random, this::send);
    this.outcomes = new RequestOutcomes(clients);
    Placement first = this.placements.getFirst();
    plans.add(
        new SimulatedPlan(
            first, nodes(first), new SimulatedRouters.Setting(outcomes, mistake), random));
  }

  private MemoryNetwork nodes(Placement placement) throws IOException {
    return MemoryNetwork.onDisks(
        placement, node -> new SimulatedDisk(512, random.nextLong()), compiled, 0);
  }

  /**
   * Runs a scenario, and returns the clients' history.
   *
   * @param events counts the situations that occur
   * @throws WrongAnswerException if a request gets two different answers, or progress stops
   */
  static List<Operation> history(
      Service service,
      PlacementPool placements,
      SimulatedMigration.Mistake mistake,
      MigrationEvents events,
      long seed)
      throws IOException {
    MigrationScenario scenario = new MigrationScenario(service, placements, mistake, events, seed);
    FutureTask<List<Operation>> run =
        new FutureTask<>(() -> {
          try {
            scenario.run();
            return scenario.clients.history();
          } finally {
            scenario.move.ifPresent(SimulatedMigration::close);
          }
        });
    // Switching between virtual threads is much cheaper than waking a platform thread.
    Thread.ofVirtual().start(run);
    try {
      return run.get();
    } catch (ExecutionException | InterruptedException failed) {
      if (failed.getCause() instanceof WrongAnswerException wrong) {
        throw wrong;
      }
      throw new AssertionError(failed);
    }
  }

  private void run() throws IOException, MalformedFrameException {
    calmly(() -> plans.getFirst().isReady(), () -> {});
    for (int round = 0; round < ROUNDS_MAX && !isOver(); round++) {
      if (random.nextInt(clientOneIn) == 0) {
        clients.actOne();
      }
      if (random.nextInt(troubleOneIn) == 0) {
        plans.getLast().trouble();
        plans.stream()
            .limit(plans.size() - 1L)
            .filter(old -> old.routers().areThere())
            .forEach(SimulatedPlan::trouble);
      }
      if (random.nextInt(stepOneIn) == 0) {
        step(false);
      }
      round();
    }
    calmly(() -> move.isEmpty(), () -> step(true));
    plans.subList(0, plans.size() - 1).forEach(old -> old.routers().set(false));
    clients.insist();
    calmly(clients::areAnswered, this::askOn);
    clients.look();
    calmly(clients::areAnswered, this::askOn);
    compareReplicas();
    plans.getLast().routers().set(false);
    outcomes.report();
  }

  /** Compares the replicas while the clients continue. */
  private void compareReplicas() throws IOException, MalformedFrameException {
    if (!ReplicatedLog.of(plans.getLast().placement().program()).isEmpty()) {
      calmly(plans.getLast()::isReady, () -> {});
      try (SimulatedComparison comparison =
          new SimulatedComparison(plans.getLast(), events, random)) {
        calmly(
            comparison::isOver,
            () -> {
              comparison.advance();
              if (random.nextInt(clientOneIn) == 0) {
                clients.actOne();
              }
            });
      }
    }
  }

  private void afterCommit(SimulatedPlan plan) throws IOException, MalformedFrameException {
    List<ReplicatedLog> logs = ReplicatedLog.of(plan.placement().program());
    boolean survives = plan.placement().program().components().getFirst().survives() > 0;
    if (losesDisks && survives && random.nextInt(3) == 0) {
      plan.loseDisk(logs.getFirst());
      events.add(MigrationEvents.Event.DISK_LOST, MigrationEvents.Phase.RELEASED);
    } else if (!logs.isEmpty() && random.nextBoolean()) {
      compareReplicas();
    }
  }

  /** Something that is done in each round. */
  @FunctionalInterface
  private interface Doing {
    void once() throws IOException, MalformedFrameException;
  }

  /** Runs without faults until a condition holds, which it must. */
  private void calmly(BooleanSupplier isDone, Doing meanwhile)
      throws IOException, MalformedFrameException {
    for (int round = 0; !isDone.getAsBoolean(); round++) {
      if (round == CALM_ROUNDS_MAX) {
        throw new WrongAnswerException(
            "no progress: %s%nMigration: %s%nRows: %s"
                .formatted(clients, move, plans.getLast().rows()));
      }
      plans.getLast().calm();
      meanwhile.once();
      round();
    }
  }

  private void askOn() {
    if (random.nextInt(CALM_CLIENT_ONE_IN) == 0) {
      clients.actOne();
    }
  }

  private boolean isOver() {
    return clients.areAnswered() && !isToMove() && move.isEmpty();
  }

  private boolean isToMove() {
    return plans.size() <= MOVES && begun < TRIES;
  }

  private void step(boolean calm) throws IOException, MalformedFrameException {
    if (move.isEmpty()) {
      if (isToMove()) {
        begun++;
        Placement next = placements.get(plans.size() % placements.size());
        move =
            Optional.of(
                new SimulatedMigration(plans.getLast(), next, compiled, mistake, events, random));
      }
      return;
    }
    move.get().advance(calm);
    move.get().after().filter(plan -> plan != plans.getLast()).ifPresent(this::add);
    if (move.get().isOver()) {
      Optional<SimulatedPlan> committed = move.get().after();
      move.get().close();
      move = Optional.empty();
      if (committed.isPresent()) {
        afterCommit(committed.get());
      }
    }
  }

  /** The routers of the previous plan may stay, but not those of earlier ones. */
  private void add(SimulatedPlan committed) {
    plans.subList(0, plans.size() - 1).forEach(old -> old.routers().set(false));
    plans.add(committed);
  }

  private void round() throws MalformedFrameException {
    for (SimulatedPlan plan : plans) {
      if (plan.routers().areThere() || plan == plans.getLast()) {
        plan.round();
        plan.routers().round();
        outcomes.report();
      }
    }
  }

  /** Sends a request to a router, if there is any. */
  private void send(Operation asked) {
    List<SimulatedRouters> served =
        plans.stream().map(SimulatedPlan::routers).filter(SimulatedRouters::areThere).toList();
    boolean isHeld = move.isPresent() && move.get().hasRouters();
    if (isHeld && (served.isEmpty() || random.nextBoolean())) {
      move.get().hold(asked);
    } else if (!served.isEmpty()) {
      served.get(random.nextInt(served.size())).ask(asked);
    }
  }
}
