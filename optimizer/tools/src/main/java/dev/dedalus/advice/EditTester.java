package dev.dedalus.advice;

import dev.dedalus.advice.compare.EditComparison;
import dev.dedalus.advice.compare.Verdict;
import dev.dedalus.advice.edit.CandidateEdit;
import dev.dedalus.advice.edit.Names;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.TestRunner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares edited programs with their original, and runs the program's own tests and a fault search
 * on them.
 */
final class EditTester {
  /** The first seeds of {@code dedalus test}, so that the user can repeat a failure. */
  private static final int SEEDS = 24;

  private final CheckedProgram original;
  private final CancellationToken cancellation;
  private final EditComparison comparison;
  private final EditFaultSearch faultSearch;
  private final Map<String, Boolean> passedBefore = new HashMap<>();

  sealed interface Result {}

  record Passed(Advice.Effects effects) implements Result {}

  /** The reason can follow "because". */
  record Failed(String reason) implements Result {}

  EditTester(CheckedProgram original, CancellationToken cancellation) {
    this.original = original;
    this.cancellation = cancellation;
    this.comparison = new EditComparison(original, cancellation);
    this.faultSearch = new EditFaultSearch(original, cancellation);
  }

  /** Returns only what is known of an edit without a run. */
  static Passed untested(CandidateEdit edit) {
    List<String> notes =
        edit.changes().stream().flatMap(change -> change.notes().stream()).toList();
    return new Passed(new Advice.Effects(edit.differences(), List.of(), notes));
  }

  Result test(CandidateEdit edit) {
    List<String> differences = new ArrayList<>(edit.differences());
    List<String> notes = new ArrayList<>(untested(edit).effects().notes());
    List<String> passing = new ArrayList<>();
    for (TestCase test : TestCase.of(edit.program())) {
      if (passes(test)) {
        passing.add(test.name());
      } else if (passedBefore.computeIfAbsent(test.name(), this::passesUnedited)) {
        return new Failed("it breaks the test `" + test.name() + "`");
      } else {
        notes.add("The test `" + test.name() + "` fails with and without the edit.");
      }
    }
    if (!passing.isEmpty()) {
      notes.add(
          passing.size() == 1
              ? "The test " + Names.listed(passing) + " passes."
              : "The tests " + Names.listed(passing) + " pass.");
    }
    List<String> history = new ArrayList<>();
    switch (comparison.compare(edit.program())) {
      case Verdict.Broken broken -> {
        return new Failed(broken.reason());
      }
      case Verdict.NoDifference same ->
          notes.add(
              "The comparison with the original found no difference in " + same.tried() + ".");
      case Verdict.Inconclusive open ->
          differences.add(
              "The comparison with the original had no result, because " + open.reason() + ".");
      case Verdict.Differs found -> {
        differences.add("The comparison found a difference: " + found.notice() + ".");
        history.addAll(found.history());
      }
    }
    return faultSearch
        .newFailure(edit.program(), notes::add)
        .<Result>map(Failed::new)
        .orElseGet(() -> new Passed(new Advice.Effects(differences, history, notes)));
  }

  private boolean passesUnedited(String name) {
    return TestCase.of(original).stream()
        .filter(test -> test.name().equals(name))
        .allMatch(this::passes);
  }

  private boolean passes(TestCase test) {
    return TestRunner.run(
            test.placement(), test.script(), 1, SEEDS, _ -> cancellation.throwIfCancelled())
        .failure()
        .isEmpty();
  }
}
