package dev.dedalus.plan;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A sequence of steps and the resulting placement. Each step was checked on the result of the
 * earlier ones.
 *
 * @param steps as completed by their rewrites
 */
public record Replay(List<AppliedStep> steps, Placement placement) {
  public Replay {
    steps = List.copyOf(steps);
  }

  /** The result of applying steps. */
  public sealed interface Result {}

  /** All steps are admissible. */
  public record Followed(Replay replay) implements Result {}

  /**
   * A step is not admissible.
   *
   * @param number from 1
   */
  public record Stopped(int number, Refusal refusal) implements Result {}

  /** The steps without their evidence. */
  public List<Step> plainSteps() {
    return steps.stream().map(AppliedStep::step).toList();
  }

  public static Replay start(CheckedProgram program) {
    return new Replay(List.of(), Placement.asWritten(program));
  }

  public static Result of(CheckedProgram program, List<Step> steps) {
    return follow(program, steps, Replay::then);
  }

  /**
   * Applies steps that are known to be admissible.
   *
   * @throws IllegalArgumentException if a step is refused
   */
  public static Replay ofAdmissible(CheckedProgram program, List<Step> steps) {
    return switch (of(program, steps)) {
      case Followed(Replay replay) -> replay;
      case Stopped(int _, Refusal refusal) -> throw new IllegalArgumentException(refusal.message());
    };
  }

  /** Follows the steps of an existing plan, with {@link RewriteCatalogue#applyStored}. */
  public static Result ofStored(CheckedProgram program, List<Step> steps) {
    return follow(program, steps, Replay::thenStored);
  }

  private static Result follow(
      CheckedProgram program, List<Step> steps, BiFunction<Replay, Step, Result> apply) {
    Replay replay = start(program);
    for (Step step : steps) {
      switch (apply.apply(replay, step)) {
        case Followed(Replay next) -> replay = next;
        case Stopped stopped -> {
          return stopped;
        }
      }
    }
    return new Followed(replay);
  }

  /** Applies one further step. */
  public Result then(Step step) {
    return after(RewriteCatalogue.apply(placement, step, steps.size() + 1));
  }

  private Result thenStored(Step step) {
    return after(RewriteCatalogue.applyStored(placement, step, steps.size() + 1));
  }

  private Result after(RewriteResult result) {
    return switch (result) {
      case RewriteResult.Applied(Placement next, AppliedStep applied) -> {
        List<AppliedStep> longer = new ArrayList<>(steps);
        longer.add(applied);
        yield new Followed(new Replay(longer, next));
      }
      case RewriteResult.Refused(Refusal refusal) -> new Stopped(steps.size() + 1, refusal);
    };
  }
}
