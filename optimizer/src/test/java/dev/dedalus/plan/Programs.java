package dev.dedalus.plan;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Programs of tests that plan. */
public final class Programs {
  /** Two-phase commit without aborts. */
  public static final String TWO_PHASES = ProgramLibrary.text("benchmark/twopc").orElseThrow();

  /** Checked programs are immutable, so all test classes share them. */
  private static final Map<Source, CheckResult> CHECKED = new ConcurrentHashMap<>();

  private record Source(String text, Map<String, Value> parameters, LibraryRevision revision) {}

  private Programs() {}

  /** Checks a program once per JVM. Use it for large programs that many tests need. */
  public static CheckResult checkOnce(
      String text, Map<String, Value> parameters, LibraryRevision revision) {
    return CHECKED.computeIfAbsent(
        new Source(text, parameters, revision),
        _ ->
            Checker.check(
                Parser.parse("test.ded", text).program().orElseThrow(),
                parameters,
                new LibraryFiles(revision)));
  }

  /** A program of the library, with the defaults of its parameters. */
  public static CheckedProgram library(String name) {
    String text = ProgramLibrary.text(name).orElseThrow();
    return checkOnce(text, Map.of(), LibraryRevision.LATEST).program().orElseThrow();
  }

  /**
   * The library programs that tier 1 rewrites. Those on {@code lib/raft} are too large for that,
   * and {@code kv} represents the services on {@code lib/paxos}.
   */
  static List<String> quicklyRewritten() {
    List<String> large = List.of("raft", "lock", "log", "sharded-lock", "store", "queue");
    return ProgramLibrary.names().stream().filter(name -> !large.contains(name)).toList();
  }

  public static CheckedProgram checked(String text) {
    return checked(text, Map.of());
  }

  static CheckedProgram checked(String text, Map<String, Value> parameters) {
    ParseResult parsed = Parser.parse("test.ded", text);
    CheckResult checked =
        Checker.check(
            parsed.program().orElseThrow(() -> new AssertionError(parsed.diagnostics().toString())),
            parameters,
            new LibraryFiles());
    return checked
        .program()
        .orElseThrow(() -> new AssertionError(checked.diagnostics().toString()));
  }

  /** A plan of a library program with equal shares; the goals are met. */
  public static Plan plan(String name, Goals goals) {
    CheckedProgram program = library(name);
    return switch (Planner.plan(program, Workload.equalShares(program), goals)) {
      case PlanResult.Planned(Plan plan) -> plan;
      case PlanResult.Unreachable unreachable -> throw new AssertionError(unreachable.message());
      case PlanResult.StepRefused refused -> throw new AssertionError(refused.refusal());
    };
  }

  /** A plan of the original publication's shape: a relay, 26 nodes, one router. */
  public static Plan published() throws PlanFormatException {
    CheckedProgram program = library("benchmark/voting");
    PlanResult result =
        Planner.follow(
            program,
            Workload.equalShares(program),
            Goals.NONE,
            StepsJson.read(
                """
                [
                  {"rewrite": "relay", "component": "leader"},
                  {"rewrite": "functional-decoupling", "component": "leader",
                   "rules": ["r1"], "into": "broadcaster"},
                  {"rewrite": "mutually-independent-decoupling", "component": "leader",
                   "rules": ["r2", "r3", "r4", "r5", "r6"], "into": "collector"},
                  {"rewrite": "co-hash-partitioning", "component": "broadcaster",
                   "keys": {"relay::command": ["id"]}, "partitions": 5},
                  {"rewrite": "co-hash-partitioning", "component": "collector",
                   "keys": {"vote": ["id"]}, "partitions": 5},
                  {"rewrite": "co-hash-partitioning", "component": "participant",
                   "keys": {"ask": ["id"]}, "partitions": 5}
                ]
                """));
    return ((PlanResult.Planned) result).plan();
  }
}
