package dev.dedalus.inputs;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.Place;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.StepsJson;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * The result of planning a protocol.
 *
 * @param plan the plan; if there are findings, the best plan found, if any
 * @param findings why the requested plan does not exist; empty if it does
 * @param missedThroughput present if the throughput is out of reach, so that an edit may help
 */
public record PlanningOutcome(
    Optional<Plan> plan,
    List<Finding> findings,
    Optional<PlanResult.Unreachable> missedThroughput) {
  /** The share of the running plan's throughput that its successor needs. */
  private static final double SUCCESSOR_SHARE_MIN = 0.9;

  public PlanningOutcome {
    findings = List.copyOf(findings);
  }

  /** Creates the outcome with a plan. */
  public PlanningOutcome(Plan plan) {
    this(Optional.of(plan), List.of());
  }

  private PlanningOutcome(Optional<Plan> plan, List<Finding> findings) {
    this(plan, findings, Optional.empty());
  }

  /**
   * Plans the unoptimized program with the routers of the best plan for the goals, whether or not
   * that plan meets them. If the simulated workload makes a node fail, the plan has the fewest
   * routers and no cost estimate. The plan has no spare router, and keeps the shards of the stored
   * data.
   */
  public static PlanningOutcome base(ReadResult reading, Inputs inputs) {
    PlanningOutcome best = searchWithoutSpare(reading, inputs, CancellationToken.NONE);
    if (best.findings().stream()
        .anyMatch(finding -> finding.code().equals(PlanningCode.TOO_FEW_SHARDS.code()))) {
      return best;
    }
    Plan base =
        best.plan()
            .filter(plan -> plan.predicted().isEstimated())
            .map(plan -> Planner.base(plan, inputs.profile()))
            .orElseGet(() -> Plan.unestimated(inputs.program(), inputs.workload(), inputs.goals()));
    return new PlanningOutcome(base);
  }

  /** Searches for a plan that meets the goals. */
  public static PlanningOutcome search(ReadResult reading, Inputs inputs) {
    return search(reading, inputs, CancellationToken.NONE);
  }

  /**
   * Searches for a plan until the search finishes or is cancelled. A spare pod may become a second
   * router ({@link Planner#withSpareRouter}).
   *
   * @throws dev.dedalus.planner.search.PlanningStoppedException if the search was cancelled
   */
  public static PlanningOutcome search(
      ReadResult reading, Inputs inputs, CancellationToken cancellation) {
    return searchWithoutSpare(reading, inputs, cancellation).withSpareRouter(inputs.profile());
  }

  /**
   * Replaces the pointer to {@code dedalus tune} after a missed throughput by the result of a
   * search for edits.
   */
  public PlanningOutcome withAdvice(ReadResult reading, String edits) {
    return new PlanningOutcome(
        plan,
        List.of(unreachable(reading, missedThroughput.orElseThrow(), edits)),
        missedThroughput);
  }

  /** Returns this outcome with a second router, if its plan meets the goals and has a spare pod. */
  public PlanningOutcome withSpareRouter(MachineProfile profile) {
    return findings.isEmpty()
        ? new PlanningOutcome(
            plan.map(found -> Planner.withSpareRouter(found, profile)), findings, missedThroughput)
        : this;
  }

  /**
   * Searches for a plan that has only the pods that its throughput needs.
   *
   * @throws dev.dedalus.planner.search.PlanningStoppedException if the search was cancelled
   */
  public static PlanningOutcome searchWithoutSpare(
      ReadResult reading, Inputs inputs, CancellationToken cancellation) {
    return of(
        reading,
        reading.source(),
        () -> {
          try {
            return Planner.plan(
                inputs.program(),
                inputs.workload(),
                inputs.goals(),
                inputs.profile(),
                cancellation);
          } catch (StepException failure) {
            return new PlanResult.Planned(
                UnestimatedPlan.of(reading, inputs, failure).orElseThrow(() -> failure));
          }
        });
  }

  /**
   * Plans the successor of a running plan for goals that are out of reach. A release can change the
   * predictions, and that must not block a correction of the program. The successor adds no shards,
   * and has no more pods than the budget or, without one, than it needs to replace the running
   * plan.
   *
   * @return empty if it would be slower than the running plan is by the current predictions
   * @throws dev.dedalus.planner.search.PlanningStoppedException if the search was cancelled
   */
  public static Optional<Plan> successor(
      ReadResult reading, Inputs inputs, Plan running, CancellationToken cancellation) {
    Goals goals = inputs.goals();
    if (goals.throughputPerSecond().isEmpty() || !running.predicted().isEstimated()) {
      return Optional.empty();
    }
    int fewest = Plan.unestimated(inputs.program(), inputs.workload(), goals).predicted().pods();
    int pods = goals.maxPods().orElse(Math.max(fewest, running.predicted().pods()));
    int shards = Math.min(goals.shards().max(), running.placement().shards());
    Goals budget =
        goals
            .within(OptionalDouble.empty(), pods)
            .withShards(new ShardBounds(goals.shards().min(), shards));
    PlanningOutcome best =
        search(
            reading,
            new Inputs(
                inputs.name(), inputs.program(), inputs.workload(), budget, inputs.profile()),
            cancellation);
    try {
      Workload before = running.workload().with(inputs.workload().calls());
      double perSecond =
          Planner.reestimate(running, before, goals, inputs.profile())
              .predicted()
              .throughputPerSecond();
      return best.plan()
          .filter(plan -> best.findings().isEmpty() && plan.predicted().isEstimated())
          .filter(plan -> plan.predicted().throughputPerSecond() >= SUCCESSOR_SHARE_MIN * perSecond)
          .map(plan -> Planner.reestimate(plan, inputs.workload(), goals, inputs.profile()));
    } catch (StepException | FunctionException _) {
      return Optional.empty();
    }
  }

  /** The plan that a list of steps makes, each checked as usual. */
  public static PlanningOutcome follow(ReadResult reading, Inputs inputs, SourceText text) {
    List<Step> read;
    try {
      read = StepsJson.read(text.text());
    } catch (PlanFormatException e) {
      return new PlanningOutcome(
          Optional.empty(),
          List.of(
              finding(
                  text,
                  PlanningCode.STEPS_FORMAT,
                  "",
                  String.valueOf(e.getMessage()),
                  "write the steps as a JSON list; examples are in crds/samples/steps/")));
    }
    return of(
        reading,
        text,
        () ->
            Planner.follow(
                inputs.program(), inputs.workload(), inputs.goals(), inputs.profile(), read));
  }

  private static PlanningOutcome of(
      ReadResult reading, SourceText steps, Supplier<PlanResult> planner) {
    PlanResult result;
    try {
      result = planner.get();
    } catch (StepException e) {
      return new PlanningOutcome(Optional.empty(), List.of(notQuiet(reading, e)));
    } catch (FunctionException e) {
      return new PlanningOutcome(Optional.empty(), List.of(failing(reading, e)));
    }
    return switch (result) {
      case PlanResult.Planned planned -> new PlanningOutcome(planned.plan());
      case PlanResult.Unreachable goal ->
          new PlanningOutcome(
              Optional.of(goal.best()),
              List.of(
                  unreachable(
                      reading,
                      goal,
                      isThroughput(goal) && !isLibraryProgram(reading)
                          ? "; dedalus tune searches for edits that allow more"
                          : "")),
              Optional.of(goal).filter(PlanningOutcome::isThroughput));
      case PlanResult.StepRefused step ->
          new PlanningOutcome(Optional.empty(), List.of(refused(steps, step)));
    };
  }

  private static Finding unreachable(
      ReadResult reading, PlanResult.Unreachable goal, String edits) {
    String path = ManifestGoals.path(reading.manifest(), goal.goal());
    Span spot = reading.manifest().map(manifest -> spot(manifest.place(path))).orElse(Span.NONE);
    String change = isLibraryProgram(reading) ? goal.helpWithoutEdits() : goal.help();
    String help = path.endsWith("minPods") ? change.replace("maxPods", "minPods") : change;
    if (isThroughput(goal) && hasUnacceptedKeys(reading)) {
      help += ". For more shards, " + ShardingClaim.REMEDY;
    }
    return Finding.error(
        reading.source(),
        PlanningCode.UNREACHABLE_GOAL.code(),
        spot,
        path,
        goal.message(),
        help + edits);
  }

  private static boolean hasUnacceptedKeys(ReadResult reading) {
    return reading.findings().stream()
        .anyMatch(one -> one.code().equals(ManifestCode.UNPROVED_SHARDING.code()));
  }

  private static boolean isLibraryProgram(ReadResult reading) {
    return reading
        .manifest()
        .filter(manifest -> manifest.protocol().spec().program().library() != null)
        .isPresent();
  }

  private static boolean isThroughput(PlanResult.Unreachable goal) {
    return goal.goal().equals("throughputPerSecond");
  }

  private static Finding notQuiet(ReadResult reading, StepException limit) {
    return finding(
        reading.source(),
        PlanningCode.NOT_QUIET,
        "",
        "the planner cannot estimate costs, because a node failed in its simulation: "
            + limit.getMessage(),
        UnestimatedPlan.HELP + ", or use `--base` to run the program without an estimate");
  }

  private static Finding failing(ReadResult reading, FunctionException failure) {
    return finding(
        reading.source(),
        PlanningCode.FUNCTION_FAILS,
        "",
        String.valueOf(failure.getMessage()),
        "make the function return normally for all arguments; return Optional.empty() if it has no result");
  }

  private static Finding refused(SourceText steps, PlanResult.StepRefused step) {
    Refusal refusal = step.refusal();
    if (refusal.condition().equals(Planner.STORED_SHARDS)) {
      return finding(
          steps,
          PlanningCode.TOO_FEW_SHARDS,
          "",
          refusal.message(),
          "keep the program's `sharded by` clauses, and start any list of steps with a"
              + " sharding step for at least that many shards");
    }
    String title = Step.on(refusal.rewrite(), refusal.component()).title();
    String message = "step " + step.number() + " (" + title + ") ";
    String literal = refusal.literal().isEmpty() ? "" : ": " + refusal.literal();
    String place = refusal.line() > 0 ? " (line " + refusal.line() + " of the program)" : "";
    return finding(
        steps,
        PlanningCode.STEP_REFUSED,
        "",
        message + "is refused: " + refusal.message(),
        "the failed precondition is " + refusal.condition() + literal + place);
  }

  private static Finding finding(
      SourceText source, PlanningCode code, String path, String message, String help) {
    return Finding.error(source, code.code(), Span.NONE, path, message, help);
  }

  private static Span spot(Place place) {
    return new Span(place.line(), place.column(), place.length());
  }
}
