package dev.dedalus.convert;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A test: what arrives and crashes when, and the rules for what must hold. */
final class MollyTest {
  private final Problems problems;
  private final MollyRelations relations;
  private final String component;
  private final List<Term> nodes;
  private final MollyTicks ticks;

  /**
   * Of a program.
   *
   * @param nodes what they are called, by their numbers
   */
  MollyTest(
      Problems problems,
      MollyRelations relations,
      String component,
      List<Term> nodes,
      MollyTicks ticks) {
    this.problems = problems;
    this.relations = relations;
    this.component = component;
    this.nodes = nodes;
    this.ticks = ticks;
  }

  /** The test; absent where the text does not say what must hold. */
  Optional<Declaration.Test> test(String name, String numbered, Names names) {
    List<Statement.Clause> given =
        relations.allFacts().stream()
            .filter(fact -> relations.request(fact.head().relation()).isPresent())
            .sorted(Comparator.comparingInt(MollyTest::tick))
            .toList();
    if (relations.testRules().isEmpty()) {
      given.stream().findFirst().ifPresent(this::unasked);
      return Optional.empty();
    }
    List<ScriptEvent> script = new ArrayList<>();
    given.forEach(fact -> script.add(request(fact)));
    relations.crashes().stream()
        .flatMap(crash -> crash(crash).stream())
        .distinct()
        .forEach(script::add);
    MollyOutcome outcome = new MollyOutcome(problems, relations, ticks, component, names);
    return Optional.of(new Declaration.Test(name, script, outcome.rules(numbered), Span.NONE));
  }

  private void unasked(Statement.Clause fact) {
    problems.add(
        ConversionCode.ASSUMED,
        fact.text(),
        fact.head().span(),
        "timed facts become requests, but without `pre` no test is generated to send them",
        "add rules for `pre` and `post` that describe the expected final state");
  }

  private static int tick(Statement.Clause fact) {
    return time(MollyRelations.tick(fact));
  }

  private static int time(String digits) {
    return digits.length() > 9 ? ScriptEvent.LATEST : Integer.parseInt(digits);
  }

  private ScriptEvent request(Statement.Clause fact) {
    String request = relations.request(fact.head().relation()).orElseThrow();
    return new ScriptEvent(
        OptionalInt.of(tick(fact)),
        new ScriptEvent.Ask(Optional.empty(), request, fact.head().columns(), Optional.empty()),
        Span.NONE);
  }

  /**
   * {@code crash("a", "b", 3)}: from 3 on nobody hears of b any more. What it has stays, and rules
   * for {@code pre} and {@code post} read it, so that it is no crash here. Texts may say it once
   * for each node a.
   */
  private Optional<ScriptEvent> crash(Statement.Clause crash) {
    int node = nodes.indexOf(MollyRelations.crashed(crash.head()));
    String time =
        crash.head().columns().getLast() instanceof Term.Constant last
            ? last.value().toString()
            : "";
    if (node < 0 || !time.matches("[0-9]+")) {
      problems.add(
          ConversionCode.TIME,
          crash.text(),
          crash.head().span(),
          "the crash has no valid node or no valid time",
          "write `crash(\"a\", \"b\", 3);` to crash node b at time 3; b must be the location of another fact");
      return Optional.empty();
    }
    return Optional.of(
        new ScriptEvent(
            OptionalInt.of(time(time)),
            new ScriptEvent.Lose(members(OptionalInt.of(node)), members(OptionalInt.empty())),
            Span.NONE));
  }

  private ScriptEvent.Members members(OptionalInt node) {
    return new ScriptEvent.Members(component, node, Span.NONE);
  }
}
