package dev.dedalus.advice;

import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.service.GeneratedTest;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches an edited program for a failure under crashes, lost messages and migrations that its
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

  /** The checks that the original fails too, by test. */
  private final Map<String, Set<String>> failedBefore = new HashMap<>();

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

  /**
   * Returns a reason that can follow "because", if only the edited program fails some check.
   *
   * @param notes receives a sentence about each test that both programs fail
   */
  Optional<String> newFailure(CheckedProgram edited, Consumer<String> notes) {
    List<TestCase> own = TestCase.of(edited);
    for (TestCase test : own) {
      String subject = "the test `" + test.name() + "`";
      Optional<String> reason =
          newFailure(
              test,
              () -> TestCase.of(original).stream().filter(one -> one.name().equals(test.name())),
              STEPS_MAX / own.size(),
              () ->
                  notes.accept("A fault search fails " + subject + " with and without the edit."));
      if (reason.isPresent()) {
        return Optional.of("a fault search fails " + subject + ": " + reason.get());
      }
    }
    return templates.isEmpty()
        ? Optional.empty()
        : newFailure(generated(edited), () -> Stream.of(generated(original)), STEPS_MAX, () -> {})
            .map(reason -> "a fault search with generated requests fails: " + reason);
  }

  private Optional<String> newFailure(
      TestCase test, Supplier<Stream<TestCase>> unedited, long steps, Runnable bothFail) {
    Set<String> known = failedBefore.computeIfAbsent(test.name(), _ -> new HashSet<>());
    Predicate<String> originalFails =
        check ->
            unedited
                .get()
                .anyMatch(one ->
                    search(one, ORIGINAL_FACTOR * steps, Predicate.not(check::equals)).isPresent());
    Optional<String> reason =
        search(
            test,
            steps,
            check -> known.contains(check) || (originalFails.test(check) && known.add(check)));
    if (!known.isEmpty()) {
      bothFail.run();
    }
    return reason;
  }

  private Optional<String> search(TestCase test, long steps, Predicate<String> isKnown) {
    return Explorer.findFailure(
        test.placement(), test.script(), steps, cancellation::throwIfCancelled, isKnown);
  }

  /**
   * Returns the generated test of a service, or else a test that only requires replies after the
   * faults.
   */
  private TestCase generated(CheckedProgram program) {
    if (program.service().isPresent()) {
      return new TestCase(program, GeneratedTest.addedTo(program, List.of()).getFirst());
    }
    ScriptEvent clients =
        new ScriptEvent(
            OptionalInt.empty(), new ScriptEvent.Clients(2, 3, true, templates), Span.NONE);
    return new TestCase(
        program,
        Checker.test(
            program,
            new Declaration.Test("generated-requests", List.of(clients), List.of(), Span.NONE)));
  }
}
