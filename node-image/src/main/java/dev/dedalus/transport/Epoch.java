package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import java.util.Comparator;
import java.util.random.RandomGenerator;

/**
 * Identifies one incarnation of a process. A later incarnation has a greater epoch. A process
 * without a disk uses its start time and breaks ties at random.
 *
 * @param startMillis milliseconds since 1970
 * @param random a number chosen at startup; its high bits announce the protocol level
 */
public record Epoch(long startMillis, long random) implements Comparable<Epoch> {
  /** The epoch of a peer that has never been seen. It is less than the epoch of any process. */
  public static final Epoch NONE = new Epoch(Long.MIN_VALUE, Long.MIN_VALUE);

  private static final Comparator<Epoch> ORDER =
      Comparator.comparingLong(Epoch::startMillis).thenComparingLong(Epoch::random);

  private static final long MARK = 0xded4_1e7eL;
  private static final int MARK_SHIFT = 32;
  private static final long LEVEL = 3;
  private static final int LEVEL_SHIFT = 28;
  private static final long LEVEL_MASK = 0xf;

  /** Creates the epoch of a starting process, which announces its protocol level. */
  public static Epoch starting(long startMillis, RandomGenerator random) {
    long announced = MARK << MARK_SHIFT | LEVEL << LEVEL_SHIFT;
    return new Epoch(startMillis, announced | random.nextLong(1L << LEVEL_SHIFT));
  }

  /** Whether the process understands all frames of this one, as version 0.6.0 and later do. */
  boolean isSupported() {
    return random >>> MARK_SHIFT == MARK && (random >>> LEVEL_SHIFT & LEVEL_MASK) >= LEVEL;
  }

  /** An epoch later than the given one, for this process to continue without its volatile state. */
  Epoch after(Epoch earlier) {
    return new Epoch(earlier.startMillis + 1, random);
  }

  void write(ByteBuf out) {
    out.writeLongLE(startMillis);
    out.writeLongLE(random);
  }

  static Epoch read(ByteBuf in) throws MalformedFrameException {
    long startMillis = in.readLongLE();
    if (startMillis == Long.MAX_VALUE) {
      throw new MalformedFrameException(
          "an epoch has the maximum start time, so no later epoch could follow it");
    }
    return new Epoch(startMillis, in.readLongLE());
  }

  @Override
  public int compareTo(Epoch other) {
    return ORDER.compare(this, other);
  }
}
