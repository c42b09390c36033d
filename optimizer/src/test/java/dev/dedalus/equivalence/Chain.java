package dev.dedalus.equivalence;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Steps, each admissible after those before, and where they lead. */
record Chain(List<AppliedStep> applied, Placement placement) {
  private static final int STEPS_MAX = 4;
  private static final int TRIES = 40;
  private static final Set<String> GATES =
      Set.of("state-machine-decoupling", "asymmetric-decoupling", "keyed-decoupling");

  Chain {
    applied = List.copyOf(applied);
  }

  List<Step> steps() {
    return applied.stream().map(AppliedStep::step).toList();
  }

  /** No step. */
  static Chain on(Placement placement) {
    return new Chain(List.of(), placement);
  }

  /** One step, if it is admissible. A gate that WALs do not allow gets a program without WALs. */
  static Optional<Chain> first(Placement base, Step step, Coverage coverage) {
    Optional<Chain> chain = on(base).then(step, coverage);
    return chain.isEmpty() && GATES.contains(step.rewrite())
        ? on(Placement.asWritten(base.program().ephemeral())).then(step, coverage)
        : chain;
  }

  /** Up to four random steps. */
  static Chain random(Placement placement, SplittableRandom random, Coverage coverage) {
    return on(placement).further(STEPS_MAX, TRIES, random, coverage);
  }

  /**
   * Goes on with random steps.
   *
   * @param stepsMax as many as there may be then
   * @param tries how many are tried
   */
  Chain further(int stepsMax, int tries, SplittableRandom random, Coverage coverage) {
    Chain chain = this;
    for (int i = 0; i < tries && chain.applied.size() < stepsMax; i++) {
      chain = chain.then(StepChoices.any(chain.placement, random), coverage).orElse(chain);
    }
    return chain;
  }

  /** One step more, if it is admissible. */
  Optional<Chain> then(Step step, Coverage coverage) {
    RewriteResult outcome = RewriteCatalogue.apply(placement, step, applied.size() + 1);
    coverage.count(step, outcome);
    return switch (outcome) {
      case RewriteResult.Applied(Placement next, AppliedStep taken) -> {
        List<AppliedStep> longer = new ArrayList<>(applied);
        longer.add(taken);
        yield Optional.of(new Chain(longer, next));
      }
      case RewriteResult.Refused ignored -> Optional.empty();
    };
  }
}
