package dev.dedalus.simulation;

/** Chooses the length of each period of a timer. */
@FunctionalInterface
public interface TimerPeriods {
  /** The declared period, with a jitter that depends only on the seed, the process and the time. */
  TimerPeriods DECLARED =
      (process, timer, nowMillis) -> {
        long draw =
            Fingerprint.mix(process.seed + timer.arrival().relation().hashCode(), nowMillis);
        return timer.periodMillis() + Math.floorMod(draw, timer.jitterMillis() + 1);
      };

  /**
   * Returns the time until the next firing of a timer that has just been armed, or has just fired.
   */
  long nextMillis(SimulatedProcess process, NodeTimers.Timer timer, long nowMillis);
}
