package dev.dedalus.faults;

import dev.dedalus.faults.RandomFaults.Limit;
import dev.dedalus.history.Operation;
import dev.dedalus.history.Service;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The result of a random workload on a service whose nodes crash and freeze, as far as their
 * components survive that, while links lose messages. Then the faults end, and every request that
 * was not abandoned is answered.
 *
 * @param history the input of {@link Service#canAnswerSo}
 */
public record HistoryRun(List<Operation> history, int crashes) {
  private static final int REQUESTS = 5;
  private static final int ROUNDS_MAX = 60;
  private static final long EVENTS_MAX = 100_000;
  private static final int FIRINGS = 3;
  private static final int CLIENT_ONE_IN = 20;
  private static final int FAULT_ONE_IN_MIN = 8;
  private static final int FAULT_BITS = 4;

  public HistoryRun {
    history = List.copyOf(history);
  }

  /**
   * Runs one seed.
   *
   * @throws WrongAnswerException if a request gets two different replies, or none after the faults
   */
  public static HistoryRun of(StepFunctionCache functions, Service service, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    SimulationSettings settings =
        SimulationSettings.of(random.nextLong())
            .withTimerFirings(FIRINGS)
            .withMaxEvents(EVENTS_MAX);
    FaultyCluster cluster = new FaultyCluster(functions, settings);
    int faultOneIn = FAULT_ONE_IN_MIN << random.nextInt(FAULT_BITS);
    RandomFaults faults = new RandomFaults(cluster, Limit.UNTIL_READY, random).withFreezes();
    RandomWorkload workload = new RandomWorkload(cluster, service, REQUESTS, random);
    cluster.awaitFirstStart();
    for (int round = 0; round < ROUNDS_MAX && !workload.isDone(); round++) {
      // A whole round would also fire keyed timers, which let stored answers expire too early.
      cluster.network().armTimers(1);
      cluster.deliver(() -> {
        workload.step(CLIENT_ONE_IN);
        if (random.nextInt(faultOneIn) == 0) {
          faults.step();
        }
      });
      workload.step(1);
    }
    faults.repairAll();
    workload.finish(() -> {
      cluster.network().armTimers(FIRINGS);
      cluster.rounds(1, () -> workload.step(CLIENT_ONE_IN));
    });
    return new HistoryRun(workload.history(), faults.crashes());
  }
}
