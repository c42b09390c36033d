package dev.dedalus.admin.cutover;

import java.io.IOException;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a fence. A node obeys only the highest fence that it has heard of.
 *
 * @param attempt the number of the cutover, which is higher than that of all earlier ones
 * @param round counts the fences of an attempt that waits for its replicas to agree
 */
public record FenceId(long attempt, int round) implements Comparable<FenceId> {
  /** Precedes the fences of all attempts. */
  public static final FenceId NONE = new FenceId(0, 0);

  private static final int ROUND_MAX = 999_999_999;
  private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,9})");
  private static final Comparator<FenceId> ORDER =
      Comparator.comparingLong(FenceId::attempt).thenComparingInt(FenceId::round);

  /** Returns the ID that follows all fences of an attempt. */
  public static FenceId endOf(long attempt) {
    return new FenceId(attempt, ROUND_MAX);
  }

  /**
   * Reads the result of {@link #text}.
   *
   * @throws IOException if the text is anything else
   */
  public static FenceId parse(String text) throws IOException {
    Matcher numbers = TEXT.matcher(text);
    if (!numbers.matches()) {
      throw new IOException("expected the attempt and the round of a fence");
    }
    return new FenceId(Long.parseLong(numbers.group(1)), Integer.parseInt(numbers.group(2)));
  }

  /** Returns the two numbers, separated by a space. */
  public String text() {
    return attempt + " " + round;
  }

  @Override
  public int compareTo(FenceId other) {
    return ORDER.compare(this, other);
  }
}
