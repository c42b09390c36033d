package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.StepsJson;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiled rules and the reference evaluator send the same, on every program of the library. */
@Order(1)
class CompiledLibraryTest {
  private static final TestSeeds SEEDS = TestSeeds.of("engine", 0, 2).withDatedCount(1);

  /** The steps whose gates are refused at durable parts. */
  private static final List<String> WITHOUT_WAL = List.of("kv-acceptors", "set-partial");

  /** A library program, and the name of a file of steps in the samples. */
  record Rewritten(String name, String steps) {}

  static List<Rewritten> rewrittenPrograms() {
    return List.of(
        new Rewritten("kv", "kv-acceptors"),
        new Rewritten("benchmark/paxos", "paxos-published"),
        new Rewritten("benchmark/pbft", "pbft-published"),
        new Rewritten("benchmark/twopc", "twopc-published"),
        new Rewritten("benchmark/voting", "voting-relay"),
        new Rewritten("benchmark/hash-set", "hash-set"),
        new Rewritten("benchmark/set-partial", "set-partial"));
  }

  static List<String> programs() {
    return ProgramLibrary.names();
  }

  @ParameterizedTest
  @MethodSource("programs")
  @Tag("tier-2")
  void sendsTheSame(String name) {
    compare(Placement.asWritten(program(name)), SEEDS.quick());
  }

  /** Parts and partitions, some of them at gates. */
  @ParameterizedTest
  @MethodSource("rewrittenPrograms")
  @Tag("tier-2")
  void sendsTheSameInParts(Rewritten program) throws Exception {
    compare(rewrite(program.name(), program.steps()), SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() throws Exception {
    for (Seeds seeds : SEEDS.slow()) {
      programs().forEach(name -> compare(Placement.asWritten(program(name)), seeds));
      for (Rewritten program : rewrittenPrograms()) {
        compare(rewrite(program.name(), program.steps()), seeds);
      }
    }
  }

  private static Placement rewrite(String name, String steps) throws Exception {
    CheckedProgram program = program(name);
    Placement placement =
        Placement.asWritten(WITHOUT_WAL.contains(steps) ? program.ephemeral() : program);
    int number = 0;
    for (Step step :
        StepsJson.read(Files.readString(Path.of("../crds/samples/steps", steps + "-steps.json")))) {
      placement =
          ((RewriteResult.Applied) RewriteCatalogue.apply(placement, step, ++number)).placement();
    }
    return placement;
  }

  private static void compare(Placement placement, Seeds seeds) {
    long messages = 0;
    for (long seed : seeds) {
      messages += run(placement, seed);
    }
    if (seeds.isFixed()) {
      assertTrue(messages > 0);
    }
  }

  private static CheckedProgram program(String name) {
    return Checker.check(
            Parser.parse(name, ProgramLibrary.text(name).orElseThrow()).program().orElseThrow(),
            Map.of(),
            new LibraryFiles())
        .program()
        .orElseThrow();
  }

  static long run(Placement placement, long seed) {
    DifferentialNetwork network =
        new DifferentialNetwork(placement, seed, CogroupOperator.ROWS_MAX);
    network.runRequests();
    return network.messages();
  }
}
