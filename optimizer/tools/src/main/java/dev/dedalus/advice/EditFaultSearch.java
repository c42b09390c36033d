package dev.dedalus.advice;

import dev.dedalus.placement.Placement;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.testing.Explorer;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches an edited program for a failure under crashes, lost messages and splits that its
 * original does not have.
 */
final class EditFaultSearch {
  /** The steps for the generated test, and again for all of the program's own tests together. */
  static final long STEPS_MAX = 15_000;

  /** The original gets more steps, so that an edit is rarely blamed for an old failure. */
  private static final int ORIGINAL_FACTOR = 3;

  private static final int TEMPLATES_PER_REQUEST = 4;

  private final CheckedProgram original;
  private final CancellationToken cancellation;
  private final List<ScriptEvent.Template> templates;
  private final Map<String, Boolean> failedBefore = new HashMap<>();

  EditFaultSearch(CheckedProgram original, CancellationToken cancellation) {
    this.original = original;
    this.cancellation = cancellation;
    RequestGenerator requests =
        new RequestGenerator(
            original,
            new SplittableRandom(1),
            new RequestGenerator.Pools(List.of(), List.of(), 0, List.of()));
    this.templates =
        original.requests().stream()
            .filter(request -> !request.replies().isEmpty())
            .flatMap(request ->
                Stream.generate(() -> template(request, requests)).limit(TEMPLATES_PER_REQUEST))
            .toList();
  }

  private ScriptEvent.Template template(Request request, RequestGenerator requests) {
    List<Relation.Column> declared = original.global(request.relation()).columns();
    List<Value> values = requests.columns(request, 0, 0);
    List<Term> fields =
        IntStream.range(0, values.size())
            .filter(i -> !Request.AUTOMATIC_COLUMNS.contains(declared.get(i + 1).name()))
            .<Term>mapToObj(i -> new Term.Constant(values.get(i), Span.NONE))
            .toList();
    requests.widen();
    return new ScriptEvent.Template(request.relation(), fields, Span.NONE);
  }

  /** Returns a reason that can follow "because", if only the edited program fails. */
  Optional<String> newFailure(CheckedProgram edited) {
    List<ScriptedTest> own = Checker.tests(edited);
    for (ScriptedTest test : own) {
      Optional<String> reason =
          newFailure(
              edited,
              test,
              () -> Checker.tests(original).stream().filter(one -> one.name().equals(test.name())),
              STEPS_MAX / own.size());
      if (reason.isPresent()) {
        return Optional.of("a fault search fails the test `" + test.name() + "`: " + reason.get());
      }
    }
    return templates.isEmpty()
        ? Optional.empty()
        : newFailure(edited, generated(edited), () -> Stream.of(generated(original)), STEPS_MAX)
            .map(reason -> "a fault search with generated requests fails: " + reason);
  }

  private Optional<String> newFailure(
      CheckedProgram edited,
      ScriptedTest test,
      Supplier<Stream<ScriptedTest>> unedited,
      long steps) {
    if (failedBefore.getOrDefault(test.name(), false)) {
      return Optional.empty();
    }
    Optional<String> reason = search(edited, test, steps);
    if (reason.isPresent()
        && failedBefore.computeIfAbsent(
            test.name(),
            _ ->
                unedited
                    .get()
                    .anyMatch(one -> search(original, one, ORIGINAL_FACTOR * steps).isPresent()))) {
      return Optional.empty();
    }
    return reason;
  }

  private Optional<String> search(CheckedProgram program, ScriptedTest test, long steps) {
    return Explorer.findFailure(
        Placement.asWritten(program), test, steps, cancellation::throwIfCancelled);
  }

  /**
   * Returns a test that only requires replies after the faults. No written test can have its name.
   */
  private ScriptedTest generated(CheckedProgram program) {
    ScriptEvent clients =
        new ScriptEvent(
            OptionalInt.empty(), new ScriptEvent.Clients(2, 3, true, templates), Span.NONE);
    return Checker.test(
        program,
        new Declaration.Test("generated-requests", List.of(clients), List.of(), Span.NONE));
  }
}
