package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Prints how long {@code dedalus test --explore} takes to find each planted bug. The properties
 * {@code bugs.seeds}, {@code bugs.seconds} and {@code bugs.only} change the number of starting
 * seeds, the budget, and the bugs, by a part of their name.
 */
class PlantedBugsBenchmark {
  private static final int SEEDS = Integer.getInteger("bugs.seeds", 10);
  private static final Duration BUDGET = Duration.ofSeconds(Integer.getInteger("bugs.seconds", 60));

  /** The results by program text, because several bugs share a correct version. */
  private final Map<String, TestResult> correctVersions = new HashMap<>();

  @Test
  void printsTheTable() {
    System.err.println(
        "| Bug | Found | Seconds, median | Seconds, longest | Runs, median | Runs, most"
            + " | Events after shrinking, median | Correct version |");
    PlantedBug.all().stream()
        .filter(bug -> bug.name().contains(System.getProperty("bugs.only", "")))
        .forEach(bug -> System.err.println(row(bug)));
  }

  private String row(PlantedBug bug) {
    Placement wrong = bug.wrong().get();
    List<Long> millis = new ArrayList<>();
    List<Long> runs = new ArrayList<>();
    List<Long> events = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      AllCores workers = new AllCores(BUDGET);
      TestResult result = bug.explore(wrong, seed, Long.MAX_VALUE, workers);
      result
          .search()
          .flatMap(SearchReport::counterexample)
          .ifPresent(found -> {
            millis.add(workers.foundAfter().toMillis());
            runs.add(result.runs());
            events.add((long) found.events());
          });
    }
    Placement program = bug.correct().get();
    TestResult correct =
        correctVersions.computeIfAbsent(
            program.program().source().text(),
            _ -> bug.explore(program, 1, Long.MAX_VALUE, new AllCores(BUDGET)));
    return String.format(
        Locale.ROOT,
        "| %s | %d of %d | %.1f | %.1f | %,d | %,d | %d | %s %,d runs |",
        bug.name(),
        millis.size(),
        SEEDS,
        quantile(millis, 0.5) / 1e3,
        quantile(millis, 1) / 1e3,
        quantile(runs, 0.5),
        quantile(runs, 1),
        quantile(events, 0.5),
        correct.failure().isEmpty() ? "passes" : "FAILS after",
        correct.runs());
  }

  private static long quantile(List<Long> values, double share) {
    return values.stream()
        .sorted()
        .skip(Math.max(0, Math.round(share * (values.size() - 1))))
        .findFirst()
        .orElse(0L);
  }
}
