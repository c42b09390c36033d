package dev.dedalus.testing.service;

/**
 * The values of {@code now} and {@code revision} with which a request is executed.
 *
 * @param now in milliseconds since 1970
 * @param revision 0 for a read
 */
public record Stamp(long now, long revision) {

  /** The stamp of every request to a service that does not depend on the time. */
  public static final Stamp NONE = new Stamp(0, 0);

  /** The revision of a command is at least its time multiplied by this number. */
  public static final long REVISIONS_PER_MILLI = 1000;

  /** Revisions are below this number, so that JavaScript represents them exactly. */
  public static final long REVISION_LIMIT = 1L << 53;

  /** Returns the stamp with the least revision that a later command can have at a time. */
  public Stamp next(long laterNow) {
    return new Stamp(laterNow, Math.max(revision + 1, REVISIONS_PER_MILLI * laterNow));
  }
}
