package dev.dedalus.cost;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;

/**
 * How often one logical node takes a joint step, at most, and for how long its partitions then wait
 * (docs/internals/planner.md#cost-of-gates). Each crossing row of the busiest channel counts as a
 * step.
 *
 * @param perSecond the steps of periodic timers, whatever the load
 */
public record JointSteps(double perRequest, double perSecond, double pauseMicros) {
  /** The prepared file, its directory and the coordinator's WAL. */
  private static final int FSYNCS = 3;

  private static final int HOPS = 2;
  private static final double PAUSED_SHARE_MAX = 0.9;

  /** Estimates the joint steps at a gate, which has none unless it is a joint gate. */
  public static JointSteps of(Placement placement, Gate gate, Loads loads) {
    if (!gate.isJoint()) {
      return new JointSteps(0, 0, 0);
    }
    Measurement measured = loads.measured();
    PartLoad coordinator = loads.part(gate.from());
    double perRequest = 0;
    double perSecond = 0;
    for (String channel : gate.channels()) {
      perRequest = Math.max(perRequest, measured.messages(gate.from(), channel));
      perSecond = Math.max(perSecond, measured.messagesPerSecond(gate.from(), channel));
    }
    boolean hasWal = KeptRelations.hasWal(placement, placement.part(gate.from()));
    return new JointSteps(
        perRequest * coordinator.busiestPart(),
        perSecond / coordinator.instances(),
        HOPS * Waits.HOP_MICROS + (hasWal ? FSYNCS * Waits.FSYNC_MICROS : 0));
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
