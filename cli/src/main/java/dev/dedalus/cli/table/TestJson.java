package dev.dedalus.cli.table;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.testing.SearchReport;
import dev.dedalus.testing.TestResult;
import java.util.List;
import java.util.Optional;

/** The results of tests as the JSON document that docs/reference/command-line.md describes. */
public final class TestJson {
  private TestJson() {}

  /**
   * The document.
   *
   * @param file as it was given on the command line
   * @param plan the hash of the plan that was tested; empty for the program as written
   */
  public static ObjectNode of(String file, Optional<String> plan, List<TestResult> results) {
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("file", file);
    document.put("plan", plan.orElse(null));
    ArrayNode tests = document.putArray("tests");
    for (TestResult result : results) {
      ObjectNode test = tests.addObject().put("name", result.name());
      test.put("verdict", result.failure().isEmpty() ? "ok" : "failed");
      test.put("runs", result.runs());
      test.put("seed", result.failure().flatMap(TestResult.Failure::seed).orElse(null));
      test.put("reason", result.failure().map(TestResult.Failure::reason).orElse(null));
      ArrayNode lacking = test.putArray("lacking");
      ArrayNode trace = test.putArray("trace");
      result
          .failure()
          .ifPresent(failure -> {
            failure.lacking().forEach(lacking::add);
            failure.completeTrace().forEach(trace::add);
          });
      result.shards().ifPresent(coverage -> shards(result, coverage, test.putObject("shards")));
      result.search().ifPresent(report -> search(report, test));
    }
    return document;
  }

  private static void search(SearchReport report, ObjectNode test) {
    ObjectNode coverage = test.putObject("coverage");
    coverage.put("steps", report.steps());
    coverage.put("states", report.states());
    coverage.put("statesCapped", report.statesCapped());
    coverage.put("shardedRuns", report.shardedRuns());
    coverage.put("answeredRequests", report.answeredRequests());
    coverage.put("undecidedHistories", report.undecidedHistories());
    ObjectNode faults = coverage.putObject("faults");
    report.faults().forEach((kind, count) -> faults.put(kind.key(), count));
    report.unfiredRules().forEach(coverage.putArray("unfiredRules")::add);
    report
        .bounds()
        .ifPresent(bounds ->
            coverage
                .putObject("bounds")
                .put("faults", bounds.faults())
                .put("timers", bounds.timers())
                .put("batch", bounds.batch()));
    report
        .counterexample()
        .ifPresent(found ->
            test.putObject("counterexample")
                .put("replay", found.replay())
                .put("events", found.events())
                .put("faults", found.faults())
                .put("originalEvents", found.originalEvents()));
  }

  private static void shards(
      TestResult result, TestResult.ShardCoverage coverage, ObjectNode shards) {
    shards.put("max", coverage.countMax());
    shards.put("shardedRuns", coverage.shardedRuns());
    shards.put("splitRuns", coverage.splitRuns());
    shards.put("simplifiedRuns", coverage.simplifiedRuns());
    Optional<TestResult.ShardedFailure> failed =
        result.failure().flatMap(TestResult.Failure::sharded);
    shards.put("failedRun", failed.map(TestResult.ShardedFailure::schedule).orElse(null));
    shards.put(
        "passesUnsharded", failed.map(TestResult.ShardedFailure::passesUnsharded).orElse(null));
  }
}
