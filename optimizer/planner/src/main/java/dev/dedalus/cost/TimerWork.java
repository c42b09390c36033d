package dev.dedalus.cost;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The work of the periodic timers with one period. It takes a fixed share of a core, whatever the
 * rate of requests.
 *
 * @param instances by part, what one firing causes on each logical instance
 * @param messages those of one firing, as in {@link Measurement#messages}
 * @param derived the facts of one firing, as in {@link Measurement#derived}
 */
public record TimerWork(
    long periodMillis,
    SortedMap<String, List<NodeWork>> instances,
    SortedMap<String, SortedMap<String, Double>> messages,
    SortedMap<String, SortedMap<String, Double>> derived) {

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
    double share = 0;
    for (TimerWork timer : timers) {
      NodeWork firing = Objects.requireNonNull(timer.instances.get(part)).get(instance);
      // On a busy node, a firing shares its step and its socket operations with requests.
      share += CostTerm.micros(firing, profile) / (MICROS_PER_MILLI * timer.periodMillis);
    }
    return share > NOTICEABLE ? measured.times(1 / (1 - Math.min(share, SHARE_MAX))) : measured;
  }
}
