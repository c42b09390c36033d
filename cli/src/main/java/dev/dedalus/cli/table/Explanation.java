package dev.dedalus.cli.table;

import dev.dedalus.advice.AdviceText;
import dev.dedalus.advice.Adviser;
import dev.dedalus.advice.Tuning;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.drawing.ExplanationPage;
import dev.dedalus.drawing.ExplanationSvg;
import dev.dedalus.engine.InterpreterFallback;
import dev.dedalus.engine.plan.TableScans;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ExplanationText;
import dev.dedalus.planner.search.CancellationToken;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Why a plan is as it is, what would help, and what of it will be slow. */
public final class Explanation {
  private static final String DETAILS_HINT =
      "\nAdd --details for the dataflow, the costs of each part, and the rewrites.\n";

  private Explanation() {}

  /** How it is printed. */
  public enum Format {
    /** In lines. */
    text,
    /** The plan: steps and refusals are in it. */
    json,
    /** A page for a browser. */
    html,
    /** Only the picture of that page. */
    svg;

    /** How errors are printed then. */
    public OutputFormat ofErrors() {
      return this == json ? OutputFormat.json : OutputFormat.text;
    }
  }

  /**
   * The explanation, each line with its end.
   *
   * @param profile the prices that the plan was made for
   * @param texts empty if the user cannot edit the program
   * @param known advice that was found already; absent: it is looked for where the format has it
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static String of(
      Plan plan,
      MachineProfile profile,
      Optional<ProgramTexts> texts,
      Optional<Tuning> known,
      ExplanationOptions output) {
    Supplier<Optional<Tuning>> advice =
        () ->
            known.or(() ->
                texts.map(own -> Adviser.tuneBriefly(plan, own, profile, CancellationToken.NONE)));
    return switch (output.format()) {
      case text -> text(ExplainedPlan.of(plan, profile), advice.get(), output.details());
      case json -> PlanJson.write(plan);
      case html ->
          ExplanationPage.of(
              ExplainedPlan.of(plan, profile),
              interpreted(plan),
              advice.get().map(Tuning::advice).orElse(List.of()));
      case svg -> ExplanationSvg.of(ExplainedPlan.of(plan, profile));
    };
  }

  private static SortedMap<String, String> interpreted(Plan plan) {
    return InterpreterFallback.parts(plan.placement());
  }

  private static String text(ExplainedPlan plan, Optional<Tuning> found, boolean details) {
    StringBuilder text =
        new StringBuilder(
            details ? ExplanationText.of(plan) : ExplanationText.summary(plan) + DETAILS_HINT);
    String advice = found.map(AdviceText::of).orElse("");
    text.append(advice.isEmpty() ? "" : "\n" + advice);
    text.append(ScanText.of(TableScans.of(plan.plan().program())));
    interpreted(plan.plan())
        .forEach((part, why) ->
            text.append("\nThe rules of ")
                .append(part)
                .append(" are interpreted, which is slow:\n  ")
                .append(why)
                .append('\n'));
    return text.toString();
  }
}
