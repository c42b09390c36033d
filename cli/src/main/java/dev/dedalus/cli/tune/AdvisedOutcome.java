package dev.dedalus.cli.tune;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.Adviser;
import dev.dedalus.advice.Tuning;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.planner.search.CancellationToken;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The result of planning, and the edits that would increase the throughput, if they were searched
 * for.
 */
public record AdvisedOutcome(PlanningOutcome planning, Optional<Tuning> advice) {
  /** Creates an outcome without a search for edits. */
  public AdvisedOutcome(PlanningOutcome planning) {
    this(planning, Optional.empty());
  }

  /**
   * Searches for edits of the program if the throughput is out of reach, which can take 20 seconds.
   */
  public static AdvisedOutcome of(PlanningOutcome planning, ReadResult reading, Inputs inputs) {
    Optional<Tuning> advice =
        planning
            .missedThroughput()
            .flatMap(goal ->
                EditableTexts.of(reading, Set.of())
                    .map(texts ->
                        Adviser.tuneBriefly(
                            goal.best(), texts, inputs.profile(), CancellationToken.NONE)));
    return new AdvisedOutcome(
        advice
            .map(found -> planning.withAdvice(reading, sentence(found.advice())))
            .orElse(planning),
        advice);
  }

  private static String sentence(List<Advice> advice) {
    return advice.stream()
        .findFirst()
        .map(one ->
            String.format(
                Locale.ROOT,
                "; %.1f times as much is possible if you %s (dedalus tune shows the edit)",
                one.speed().gain(),
                one.change()))
        .orElse("");
  }
}
