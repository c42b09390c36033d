package dev.dedalus.cost;

/** The durations that the cost model assumes for what takes no CPU time. */
public final class Waits {
  /** A message from one pod to another. */
  public static final double HOP_MICROS = 100;

  /** An fsync on a network volume. */
  public static final double FSYNC_MICROS = 1_000;

  private Waits() {}
}
