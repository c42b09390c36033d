package dev.dedalus.cost;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.LinkLevels;
import dev.dedalus.placement.Placement;
import dev.dedalus.simulation.network.Cardinalities;
import java.util.TreeMap;

/**
 * How often one logical node takes a joint step, and for how long its partitions then wait
 * (docs/internals/planner.md#cost-of-gates).
 *
 * @param perSecond the steps of periodic timers, whatever the load
 */
public record JointSteps(double perRequest, double perSecond, double pauseMicros) {
  /** The prepared file, its directory and the coordinator's WAL. */
  private static final int FSYNCS = 3;

  private static final int HOPS = 2;

  /** The ticks of a typical step. With links up, each of their levels takes a round trip. */
  private static final int TICKS = 3;

  private static final double PAUSED_SHARE_MAX = 0.9;

  /** Estimates the joint steps at a gate, which has none unless it is a joint gate. */
  public static JointSteps of(Placement placement, Gate gate, Loads loads) {
    if (!gate.isJoint()) {
      return new JointSteps(0, 0, 0);
    }
    Measurement measured = loads.measured();
    PartLoad coordinator = loads.part(gate.from());
    double perRequest =
        measured
            .derived()
            .getOrDefault(gate.from(), new TreeMap<>())
            .getOrDefault(Cardinalities.JOINT_STEP, 0.0);
    double perSecond = measured.derivedPerSecond(gate.from(), Cardinalities.JOINT_STEP);
    int rounds =
        gate.hasLinksUp() ? TICKS * LinkLevels.of(placement, gate).orElseThrow().count() : 0;
    boolean hasWal = KeptRelations.hasWal(placement, placement.part(gate.from()));
    return new JointSteps(
        perRequest * coordinator.busiestPart(),
        perSecond / coordinator.instances(),
        (1 + rounds) * HOPS * Waits.HOP_MICROS + (hasWal ? FSYNCS * Waits.FSYNC_MICROS : 0));
  }

  /** Returns the share of their time that the partitions wait for the steps of timers. */
  public double pausedShare() {
    return Math.min(PAUSED_SHARE_MAX, perSecond * pauseMicros / 1e6);
  }

  /** Returns the time that a partition loses for each request, given its CPU time for one. */
  public double lostMicros(double cpuMicros, Batching batching) {
    double ofRequests = batching.chance(perRequest) * pauseMicros / batching.requests();
    return ofRequests + (cpuMicros + ofRequests) * pausedShare() / (1 - pausedShare());
  }
}
