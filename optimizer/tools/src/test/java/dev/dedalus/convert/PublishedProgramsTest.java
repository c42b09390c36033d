package dev.dedalus.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Protocols of which Molly's repository says under which failures it finds a counterexample, in its
 * CounterexampleSuite and TableOfCorrectPrograms; the token ring's rows are switched off there.
 * Here they are written anew in its language, converted, and tested under such failures. What comes
 * of it is a table, {@code verdicts.txt}; {@code -Daccept=true} writes it anew.
 */
class PublishedProgramsTest {
  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/published");

  /** For each way to fail; of those that should have a counterexample up to the first. */
  private static final int SEEDS = 3;

  private static final int SEEDS_TO_FAIL = 50;

  /** What fails: each gives the runs in which one or two nodes are concerned. */
  private enum Failures {
    LOSSES("messages are lost for a time"),
    CRASH("a node crashes"),
    CRASHES("two nodes crash"),
    LOSSES_AND_CRASH("messages are lost for a time, a node crashes"),
    SPLIT("a node is cut off"),
    SPLIT_THEN_CRASH("a node reaches its client only, then crashes");

    private final String text;

    Failures(String text) {
      this.text = text;
    }
  }

  /**
   * A published verdict.
   *
   * @param holds whether no counterexample was found
   */
  private record Verdict(String program, Failures failures, boolean holds) {}

  private static final List<Verdict> PUBLISHED =
      List.of(
          new Verdict("simple-broadcast", Failures.LOSSES, false),
          new Verdict("classic-broadcast", Failures.LOSSES, false),
          new Verdict("classic-broadcast", Failures.CRASHES, true),
          new Verdict("redundant-broadcast", Failures.LOSSES_AND_CRASH, true),
          new Verdict("acknowledged-broadcast", Failures.LOSSES_AND_CRASH, true),
          new Verdict("two-phase-commit", Failures.LOSSES, true),
          new Verdict("two-phase-commit", Failures.CRASH, false),
          new Verdict("two-phase-commit-termination", Failures.CRASH, false),
          new Verdict("three-phase-commit", Failures.CRASH, true),
          new Verdict("three-phase-commit", Failures.SPLIT, false),
          new Verdict("replicas-in-sync", Failures.LOSSES, true),
          new Verdict("replicas-in-sync", Failures.SPLIT_THEN_CRASH, false),
          new Verdict("synod", Failures.LOSSES_AND_CRASH, true),
          new Verdict("token-ring", Failures.LOSSES, true),
          new Verdict("token-ring", Failures.CRASH, false));

  /**
   * What fails in some runs.
   *
   * @param crashed nodes by number, from 0
   * @param late whether that is when all is quiet
   * @param first what is lost
   * @param last what arrives again, when all is quiet
   */
  private record Run(List<Integer> crashed, boolean late, String first, String last) {}

  @Test
  void theVerdictsAreThePublishedOnes() throws IOException {
    StringBuilder table = new StringBuilder();
    List<String> other = new ArrayList<>();
    for (Verdict verdict : PUBLISHED) {
      Optional<String> found = counterexample(verdict);
      String row =
          "%-30s%-47s%-16s%s%n"
              .formatted(
                  verdict.program(),
                  verdict.failures().text,
                  verdict.holds() ? "holds" : "fails",
                  found.isEmpty() ? "holds" : "fails");
      table.append(row);
      if (found.isEmpty() != verdict.holds()) {
        other.add(row + found.orElse(""));
      }
    }
    assertEquals(List.of(), other);
    Path file = FOLDER.resolve("verdicts.txt");
    String found = "%-30s%-47s%-16s%s%n".formatted("program", "when", "published", "here") + table;
    if (Boolean.getBoolean("accept")) {
      Files.writeString(file, found);
    }
    assertEquals(Files.readString(file), found);
  }

  private static Optional<String> counterexample(Verdict verdict) throws IOException {
    String text = Files.readString(FOLDER.resolve(verdict.program() + ".molly"));
    List<String> nodes = nodes(converted(text));
    for (Run run : runs(verdict.failures(), nodes.size())) {
      StringBuilder crashes = new StringBuilder(text);
      run.crashed()
          .forEach(node -> crashes.append("crash(%s, %<s, 2);%n".formatted(nodes.get(node))));
      String program =
          converted(crashes.toString())
              .replace("test p {", "test p {" + run.first())
              .replace("  named(n, a) :-", run.last() + "  named(n, a) :-");
      Optional<String> failure =
          failure(
              run.late() ? program.replace("  @2 lose", "  lose") : program,
              verdict.holds() ? SEEDS : SEEDS_TO_FAIL);
      if (failure.isPresent()) {
        return failure.map(found -> run + " " + found);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> failure(String text, int seeds) {
    CheckResult checked =
        Checker.check(
            Parser.parse("p.ded", text).program().orElseThrow(() -> new AssertionError(text)),
            Map.of());
    CheckedProgram program =
        checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics()));
    ScriptedTest test = Checker.tests(program).getFirst();
    return TestRunner.run(Placement.asWritten(program), test, 1, seeds, seed -> {})
        .failure()
        .filter(failure -> failure.seed().isPresent())
        .map(Object::toString);
  }

  private static String converted(String text) {
    return Converter.convert(
            Dialect.MOLLY,
            "p",
            new ForeignText("p.molly", text),
            (from, file) -> Optional.of(new ForeignText(file, read(file))))
        .program()
        .orElseThrow();
  }

  private static String read(String file) {
    try {
      return Files.readString(FOLDER.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The names of nodes, in quotes. */
  private static List<String> nodes(String program) {
    return Pattern.compile("fact name\\([0-9]+, (.*)\\)\\.")
        .matcher(program)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static List<Run> runs(Failures failures, int nodes) {
    List<Run> runs = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      int next = (node + 1) % nodes;
      switch (failures) {
        case LOSSES -> runs.addAll(List.of(deaf(List.of(), node), mute(List.of(), node)));
        case CRASH -> runs.add(new Run(List.of(node), false, "", ""));
        case CRASHES -> runs.add(new Run(List.of(node, next), false, "", ""));
        case LOSSES_AND_CRASH ->
            runs.addAll(List.of(deaf(List.of(node), node), mute(List.of(next), node)));
        case SPLIT ->
            runs.add(
                new Run(
                    List.of(),
                    false,
                    "@2 lose node %d to node; @3 lose node to node %<d;".formatted(node),
                    ""));
        case SPLIT_THEN_CRASH ->
            runs.add(
                new Run(
                    List.of(node),
                    true,
                    "lose node %d to node; heal node %<d to node 0;".formatted(node),
                    ""));
      }
    }
    return runs;
  }

  private static Run deaf(List<Integer> crashed, int node) {
    return new Run(
        crashed,
        true,
        "lose node to node %d;".formatted(node),
        "heal node to node %d;".formatted(node));
  }

  private static Run mute(List<Integer> crashed, int node) {
    return new Run(
        crashed,
        false,
        "lose node %d to node;".formatted(node),
        "heal node %d to node;".formatted(node));
  }
}
