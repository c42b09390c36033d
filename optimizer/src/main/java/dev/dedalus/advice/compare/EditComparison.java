package dev.dedalus.advice.compare;

import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyIndependence;

/** Compares edited programs with one original. It does not run their tests. For one thread. */
public final class EditComparison {
  private final CheckedProgram original;
  private final CancellationToken cancellation;

  /** Creates a comparison, without running anything yet. */
  public EditComparison(CheckedProgram original, CancellationToken cancellation) {
    this.original = original;
    this.cancellation = cancellation;
  }

  /**
   * Judges an edited program.
   *
   * @throws dev.dedalus.plan.search.PlanningStoppedException if the comparison is cancelled
   */
  public Verdict compare(CheckedProgram edited) {
    cancellation.throwIfCancelled();
    if (original.sharding().isDeclared() || !edited.sharding().isDeclared()) {
      return new Verdict.NoDifference("0 runs");
    }
    return switch (KeyIndependence.check(edited)) {
      case IndependenceVerdict.Counterexample found ->
          new Verdict.Differs(found.message(), found.lines());
      case IndependenceVerdict.NoDifference same -> new Verdict.NoDifference(same.runs() + " runs");
      case IndependenceVerdict.Inconclusive(String reason) -> new Verdict.Inconclusive(reason);
    };
  }
}
