package dev.dedalus.plan;

import dev.dedalus.analysis.FirstStepLoss;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;

/**
 * A program that is split into parts, with its certificate and its predicted throughput. It is
 * immutable. The same program, parameters, workload, goals and version give the same bytes ({@link
 * PlanJson}).
 *
 * @param hash 16 bytes in hex, over the format, program, parameters, steps, parts, keys, routes and
 *     routers
 * @param programText the canonical text of the unoptimized program
 * @param steps in order; empty for the unoptimized program
 * @param refusals the steps that were tried and refused
 * @param placement the parts
 * @param routers the number of routers
 * @param predicted the loads and the throughput
 */
public record Plan(
    String hash,
    String programText,
    Goals goals,
    Workload workload,
    List<AppliedStep> steps,
    List<Refusal> refusals,
    Placement placement,
    int routers,
    Prediction predicted) {
  public Plan {
    steps = List.copyOf(steps);
    refusals = List.copyOf(refusals);
  }

  /** Assembles the plan of a replay, without refusals. */
  public static Plan of(
      CheckedProgram program,
      Workload workload,
      Goals goals,
      Replay replay,
      int routers,
      Prediction predicted) {
    String text = ProgramText.of(program);
    String hash = PlanHash.of(text, replay.steps(), replay.placement(), routers);
    return new Plan(
        hash,
        text,
        goals,
        workload,
        replay.steps(),
        List.of(),
        replay.placement(),
        routers,
        predicted);
  }

  /** Returns the unoptimized program with the fewest routers, without simulating its workload. */
  public static Plan unestimated(CheckedProgram program, Workload workload, Goals goals) {
    Replay start = Replay.ofAdmissible(program, goals.requiredSteps());
    int routers = goals.routersMin();
    int pods = start.placement().nodes().size() + routers;
    return of(program, workload, goals, start, routers, Prediction.unestimated(pods));
  }

  /** Returns this plan with another number of routers, and the same prediction. */
  public Plan withRouters(int others) {
    return new Plan(
        PlanHash.of(programText, steps, placement, others),
        programText,
        goals,
        workload,
        steps,
        refusals,
        placement,
        others,
        predicted);
  }

  /** Returns this plan with other refusals, which do not affect its hash. */
  public Plan withRefusals(List<Refusal> others) {
    return new Plan(
        hash, programText, goals, workload, steps, others, placement, routers, predicted);
  }

  /**
   * Returns this plan for the same program with the values of its secret parameters. The result has
   * the same hash and JSON.
   */
  public Plan withSecrets(CheckedProgram loaded) {
    List<Step> plain = steps.stream().map(AppliedStep::step).toList();
    if (Replay.ofStored(loaded, plain) instanceof Replay.Followed(Replay replay)
        && PlanHash.of(programText, steps, replay.placement(), routers).equals(hash)) {
      return new Plan(
          hash,
          programText,
          goals,
          workload,
          steps,
          refusals,
          replay.placement(),
          routers,
          predicted);
    }
    throw new IllegalStateException("plan " + hash + " depends on the value of a secret");
  }

  /** Describes the candidates that the planner has dropped because of its own errors. */
  public List<String> internalErrors() {
    return refusals.stream()
        .filter(refusal -> refusal.condition().equals(Refusal.INTERNAL_ERROR))
        .map(refusal ->
            ("the planner dropped a candidate (%s) after an %s. The plan is correct, but may be slower"
                    + " than necessary. Please report this to the project's maintainers, with the program")
                .formatted(
                    Step.on(refusal.rewrite(), refusal.component()).title(), refusal.message()))
        .toList();
  }

  /** Says why the prediction may be too high, if the cost simulation was truncated. */
  public Optional<String> truncation() {
    return refusals.stream()
        .filter(refusal -> refusal.condition().equals(Refusal.SIMULATION_LIMIT))
        .map(Refusal::message)
        .findFirst();
  }

  /**
   * Returns a hash like {@link #hash} without the routers. Plans with equal ones run the same
   * nodes.
   */
  public String nodesHash() {
    return PlanHash.ofNodes(this);
  }

  /** Says why a stored plan would be refused as a new one, and what to do; empty if it is safe. */
  public Optional<String> warning() {
    return FirstStepLoss.check(placement)
        .map(violation ->
            ("plan %s may be unsafe if a node crashes while it starts: %s. The plan still runs, but"
                    + " migrate to a new one; see docs/operate/upgrades.md#unsafe-first-steps")
                .formatted(hash, violation.message()));
  }

  /** The program as written, with its parameters. */
  public CheckedProgram program() {
    return placement.program();
  }
}
