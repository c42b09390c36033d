package dev.dedalus.node;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.replicas.ReplicaComparison;
import dev.dedalus.transfer.SimulatedDataNetwork;
import dev.dedalus.transfer.SimulatedPort;
import dev.dedalus.transfer.SimulatedScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the product's {@link ReplicaComparison} on a simulated plan. */
final class SimulatedComparison implements AutoCloseable {
  private static final int SLICES_MAX = 64;

  private final SimulatedScheduler scheduler;
  private final List<SimulatedSource> sources = new ArrayList<>();
  private final Path scratch = Files.createTempDirectory("comparison");
  private final SimulatedPlan plan;
  private boolean hasEnded;

  /** Starts a comparison, whose outcome becomes an event. */
  SimulatedComparison(SimulatedPlan plan, MigrationEvents events, SplittableRandom random)
      throws IOException {
    this.plan = plan;
    this.scheduler = new SimulatedScheduler(random);
    Map<String, Endpoint> ports = new TreeMap<>();
    SimulatedDataNetwork network = new SimulatedDataNetwork(scheduler, random, () -> {});
    for (PhysicalNode node : plan.logged()) {
      SimulatedPort port = new SimulatedPort(scheduler);
      sources.add(new SimulatedSource(scheduler, port, network, plan, node, _ -> {}, random));
      ports.put(node.name(), port);
    }
    int crashes = plan.crashes();
    scheduler
        .process()
        .start(() -> {
          try {
            note(new ReplicaComparison(plan.placement(), ports, scheduler).run(scratch), events);
          } catch (IOException failed) {
            if (plan.crashes() == crashes) {
              throw failed;
            }
          }
          hasEnded = true;
        });
  }

  private static void note(ReplicaComparison.Result result, MigrationEvents events) {
    if (!result.differences().isEmpty()) {
      events.add(MigrationEvents.Event.REPLICAS_DIFFER, MigrationEvents.Phase.RELEASED);
    } else if (result.gaps().isEmpty()) {
      events.add(MigrationEvents.Event.REPLICAS_AGREE, MigrationEvents.Phase.RELEASED);
    }
    if (result.pairs().stream()
        .anyMatch(pair -> pair.first().ignored() != pair.second().ignored())) {
      events.add(MigrationEvents.Event.IGNORED_ROWS_DIFFER, MigrationEvents.Phase.RELEASED);
    }
  }

  boolean isOver() {
    return hasEnded && !plan.isPaused();
  }

  /** Runs the comparison and the nodes' transfer code for a while. */
  void advance() {
    int slices = 0;
    do {
      sources.forEach(SimulatedSource::supervise);
    } while (slices++ < SLICES_MAX && scheduler.step());
  }

  @Override
  public void close() throws IOException {
    scheduler.close();
    try (Stream<Path> files = Files.list(scratch)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(scratch);
  }
}
