package dev.dedalus.history;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Properties;
import java.util.stream.LongStream;

/**
 * Chooses the seeds of a randomized test for each test tier.
 *
 * <p>A test class declares one constant, such as {@code TestSeeds.of("rewrite", 0,
 * 200).withQuickCount(5)}. A quick test, in tier 1 or 2, runs {@link #quick()}, and a method tagged
 * with a slow group runs each element of {@link #slow()} through the same code.
 *
 * <p>The system properties {@code NAME.first} and {@code NAME.seeds} select another range for the
 * quick test. The slow test is then skipped, so that no range runs twice.
 */
public final class TestSeeds {
  private static final int DATED_COUNT = 3;
  private static final long SEEDS_PER_DAY = 1_000;

  private final String firstProperty;
  private final String countProperty;
  private final List<Long> full;
  private final List<Long> quick;
  private final int datedCount;

  private TestSeeds(
      String firstProperty,
      String countProperty,
      List<Long> full,
      List<Long> quick,
      int datedCount) {
    this.firstProperty = firstProperty;
    this.countProperty = countProperty;
    this.full = full;
    this.quick = quick;
    this.datedCount = datedCount;
  }

  /**
   * Defines a test's fixed range. By default the quick test runs its first seed, and the slow test
   * adds three seeds derived from the date.
   *
   * @param name the prefix of the system properties
   */
  public static TestSeeds of(String name, long first, int count) {
    return new TestSeeds(
        name + ".first", name + ".seeds", range(first, count), List.of(first), DATED_COUNT);
  }

  /** Makes the quick test run this many seeds from the start of the fixed range. */
  public TestSeeds withQuickCount(int count) {
    return new TestSeeds(firstProperty, countProperty, full, full.subList(0, count), datedCount);
  }

  /** Makes the quick test run hand-picked seeds. */
  public TestSeeds withQuickSeeds(long... seeds) {
    List<Long> picked = LongStream.of(seeds).boxed().toList();
    return new TestSeeds(firstProperty, countProperty, full, picked, datedCount);
  }

  /** Makes the slow test add this many seeds derived from the date. */
  public TestSeeds withDatedCount(int count) {
    return new TestSeeds(firstProperty, countProperty, full, quick, count);
  }

  /** Reads the number of seeds from this property instead of {@code NAME.seeds}. */
  public TestSeeds withCountProperty(String property) {
    return new TestSeeds(firstProperty, property, full, quick, datedCount);
  }

  /** Returns the seeds of the quick test: a few fixed ones, or those the properties select. */
  public Seeds quick() {
    return quick(System.getProperties());
  }

  Seeds quick(Properties properties) {
    if (!isOverridden(properties)) {
      return new Seeds(quick, true, quick.equals(full));
    }
    long first = Long.parseLong(properties.getProperty(firstProperty, full.getFirst().toString()));
    int count = Integer.parseInt(properties.getProperty(countProperty, "" + full.size()));
    boolean isFull = first <= full.getFirst() && first + count > full.getLast();
    return new Seeds(range(first, count), isFull, isFull);
  }

  /**
   * Returns the runs of the slow test: the whole fixed range, then the seeds of today's date (UTC).
   * Prints the options that reproduce the second run. Aborts the calling test if the properties
   * select a range.
   */
  public List<Seeds> slow() {
    List<Seeds> runs = slow(System.getProperties(), LocalDate.now(ZoneOffset.UTC));
    Class<?> test =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
    System.err.printf(
        "Seeds derived from the date; reproduce with -Dtest=%s -D%s=%s -D%s=%s%n",
        test.getSimpleName(),
        firstProperty,
        runs.getLast().values().getFirst(),
        countProperty,
        datedCount);
    return runs;
  }

  List<Seeds> slow(Properties properties, LocalDate date) {
    assumeFalse(
        isOverridden(properties),
        "-D%s or -D%s is set, and the quick test runs that range"
            .formatted(firstProperty, countProperty));
    long first = Long.parseLong(date.format(DateTimeFormatter.BASIC_ISO_DATE)) * SEEDS_PER_DAY;
    return List.of(new Seeds(full, true, true), new Seeds(range(first, datedCount), false, false));
  }

  private boolean isOverridden(Properties properties) {
    return properties.containsKey(firstProperty) || properties.containsKey(countProperty);
  }

  private static List<Long> range(long first, int count) {
    return LongStream.range(first, first + count).boxed().toList();
  }
}
