package dev.dedalus.cost;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The work of the periodic timers with one period. It takes a fixed share of a core, whatever the
 * rate of requests.
 *
 * @param instances by part, the work of each logical instance
 */
public record TimerWork(long periodMillis, SortedMap<String, List<OfNode>> instances) {
  /**
   * The work of one node.
   *
   * @param firing what one firing causes
   * @param simulated what each of the simulation's own firings has added to the work of a request
   */
  public record OfNode(NodeWork firing, List<NodeWork> simulated) {}

  /** Smaller corrections are below the model's accuracy. */
  private static final double NOTICEABLE = 0.01;

  /** A node that cannot keep up fires late, and still takes some requests. */
  private static final double SHARE_MAX = 0.9;

  private static final double MICROS_PER_MILLI = 1_000;

  /**
   * Returns the work of a request on a saturated node, with its share of the timers at their real
   * periods.
   */
  static NodeWork charge(
      List<TimerWork> timers,
      String part,
      int instance,
      NodeWork measured,
      MachineProfile profile) {
    NodeWork own = measured;
    double share = 0;
    for (TimerWork timer : timers) {
      OfNode work = Objects.requireNonNull(timer.instances.get(part)).get(instance);
      for (NodeWork counted : work.simulated()) {
        own = own.minus(counted);
      }
      share += micros(work.firing(), profile) / (MICROS_PER_MILLI * timer.periodMillis);
    }
    NodeWork charged = own.times(1 / (1 - Math.min(share, SHARE_MAX)));
    double before = micros(measured, profile);
    return Math.abs(micros(charged, profile) - before) > NOTICEABLE * before ? charged : measured;
  }

  /** On a busy node, a firing shares its step and its socket operations with requests. */
  private static double micros(NodeWork work, MachineProfile profile) {
    return CostTerm.micros(work.in(0), profile);
  }
}
