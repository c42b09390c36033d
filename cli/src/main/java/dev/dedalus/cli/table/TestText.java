package dev.dedalus.cli.table;

import dev.dedalus.testing.SearchReport;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import java.util.List;
import java.util.Optional;

/** The result of a test as text: one line, followed by the details of a failure. */
public final class TestText {
  /** The trace of a search is printed completely up to this length. */
  private static final int SHRUNK_LINES_MAX = 200;

  private TestText() {}

  /**
   * One test.
   *
   * @param command the command's words up to its seed
   * @param program the words that name the program
   * @param completeTrace whether to print all events of a failed run, instead of an excerpt
   */
  public static String of(
      TestResult result, String command, String program, boolean completeTrace) {
    String runs = result.runs() == 1 ? "1 run" : result.runs() + " runs";
    if (result.failure().isEmpty()) {
      return result.name()
          + ": ok, "
          + runs
          + result.shards().map(TestText::coverage).orElse("")
          + "\n"
          + result.search().map(CoverageText::of).orElse("");
    }
    TestResult.Failure failure = result.failure().get();
    StringBuilder text = new StringBuilder(result.name()).append(": failed");
    Optional<SearchReport.Counterexample> found =
        result.search().flatMap(SearchReport::counterexample);
    if (found.isEmpty()) {
      failure.seed().ifPresent(seed -> text.append(", seed ").append(seed));
    } else {
      text.append(" in run ").append(result.runs());
    }
    text.append(": ").append(failure.reason()).append('\n');
    lines(failure.lacking(), text);
    failure.sharded().ifPresent(sharded -> shards(sharded, text));
    Optional<String> option = repeatOption(result);
    if (option.isEmpty()) {
      return text + result.search().map(CoverageText::of).orElse("");
    }
    text.append("  trace").append(found.map(TestText::size).orElse("")).append(":\n");
    boolean complete =
        completeTrace || (found.isPresent() && failure.completeTrace().size() <= SHRUNK_LINES_MAX);
    lines(complete ? failure.completeTrace() : failure.trace(), text);
    if (!complete && !failure.trace().equals(failure.completeTrace())) {
      text.append("  The command below prints the whole trace.");
      text.append(" Add --trace run.html for a diagram.\n");
    }
    text.append("  reproduce with: ").append(command).append(' ').append(option.get());
    return text.append(' ')
        .append(program)
        .append(' ')
        .append(result.name())
        .append('\n')
        .toString();
  }

  /** Returns the option that repeats the failed run of a test; empty if no run has failed. */
  public static Optional<String> repeatOption(TestResult result) {
    return result
        .search()
        .flatMap(SearchReport::counterexample)
        .map(found -> "--replay " + found.replay())
        .or(() -> result.failure().flatMap(TestResult.Failure::seed).map(seed -> "--seed " + seed));
  }

  private static String size(SearchReport.Counterexample found) {
    return " of %s with %s%s"
        .formatted(
            CoverageText.count(found.events(), "event"),
            CoverageText.count(found.faults(), "injected fault"),
            found.originalEvents() > found.events()
                ? ", shrunk from " + found.originalEvents()
                : "");
  }

  private static String coverage(TestResult.ShardCoverage shards) {
    if (shards.shardedRuns() == 0) {
      return ", none with several shards";
    }
    String text =
        ", %d with up to %d shards, %d with splits"
            .formatted(shards.shardedRuns(), shards.countMax(), shards.splitRuns());
    return shards.simplifiedRuns() == 0
        ? text
        : text
            + "\n  note: "
            + shards.simplifiedRuns()
            + " of them ran without splits and crashes of single shards. Even without shards, the"
            + " test fails if all nodes restart or its crashes are omitted.";
  }

  private static void shards(TestResult.ShardedFailure sharded, StringBuilder text) {
    text.append("  shards: ").append(sharded.schedule()).append('\n');
    if (sharded.passesUnsharded()) {
      text.append("  The test passes in ").append(TestRunner.CONTROL_RUNS);
      text.append(" runs without shards. Either the keys are not independent, or the test");
      text.append(" asserts something across keys.\n");
    }
  }

  private static void lines(List<String> lines, StringBuilder text) {
    lines.forEach(line -> text.append("    ").append(line).append('\n'));
  }
}
