package dev.dedalus.client;

/**
 * A client's wish to wait, which takes the place of a request's {@code low}
 * (docs/reference/client-api.md).
 *
 * @param lane differs between the waiting requests of a session. A request lets the service forget
 *     the reply to the previous one in its lane.
 */
public record Wait(int lane, long millis) {
  /** The longest wait. */
  public static final long MILLIS_MAX = 300_000;

  private static final long MARK = 0xA0L << 56;
  private static final int LANE_MASK = 0xFFFFFF;

  /** Whether a {@code low} stands for a wait. */
  public static boolean is(long low) {
    return (low & (0xFFL << 56)) == MARK;
  }

  /** Decodes such a {@code low}. */
  public static Wait of(long low) {
    return new Wait(
        (int) (low >>> Integer.SIZE) & LANE_MASK, Math.min(low & 0xFFFFFFFFL, MILLIS_MAX));
  }

  long low() {
    return MARK | ((long) lane << Integer.SIZE) | millis;
  }
}
