package dev.dedalus.planner.search;

import dev.dedalus.cost.ClientCallCost;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.Measurement;
import dev.dedalus.cost.Meter;
import dev.dedalus.cost.Traffic;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.candidates.JointGates;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.network.NetworkListener;
import java.util.List;
import java.util.stream.Stream;

/** The inputs of one planning run, the values that follow from them, and its failed candidates. */
public record PlanningProblem(
    CheckedProgram program,
    Workload workload,
    Goals goals,
    MachineProfile profile,
    CancellationToken cancellation,
    DroppedCandidates dropped) {
  public PlanningProblem(
      CheckedProgram program,
      Workload workload,
      Goals goals,
      MachineProfile profile,
      CancellationToken cancellation) {
    this(program, workload, goals, profile, cancellation, new DroppedCandidates());
  }

  public PlanningProblem(
      CheckedProgram program, Workload workload, Goals goals, CancellationToken cancellation) {
    this(program, workload, goals, MachineProfile.SHIPPED, cancellation);
  }

  /** A program that can be sharded needs no joint gate, and its shards fail separately. */
  boolean allowsJointGates() {
    return !goals.disabled().contains(JointGates.REWRITE)
        && (goals.shards().shardedCounts().isEmpty() || !ShardSearch.isAllowed(this));
  }

  /**
   * Returns the CPU time per request of each part, which does not depend on the number of
   * partitions.
   */
  public Loads loads(Placement placement) {
    return loads(placement, NetworkListener.NONE);
  }

  /** Computes the loads, and reports the events of the simulation to a listener. */
  Loads loads(Placement placement, NetworkListener listener) {
    return simulate(placement, Traffic.of(workload), listener);
  }

  /**
   * Computes the loads if one instance receives all requests. A truncated simulation is not
   * repeated, because it would take as long and say no more.
   */
  Loads loadsEnteringAt(Placement placement, int entry) {
    return dropped
        .truncatedLoads(placement)
        .orElseGet(() ->
            simulate(placement, Traffic.of(workload).enteringAt(entry), NetworkListener.NONE));
  }

  private Loads simulate(Placement placement, Traffic traffic, NetworkListener listener) {
    Measurement measured =
        Meter.measure(placement, traffic, cancellation::throwIfCancelled, listener);
    Loads loads =
        Loads.of(measured, profile)
            .withFactors(placement, profile)
            .withCalls(
                ClientCallCost.micros(
                    workload.calls(), profile, workload.keyedShare(), measured.router().bytes()));
    if (measured.truncated()) {
      dropped.stopSimulating(placement, loads);
    }
    return loads;
  }

  /** Simulates a placement and predicts its throughput. */
  public Prediction predict(Placement placement, int routers) {
    return PlanCosts.measure(placement, routers, this).prediction();
  }

  /** Returns this problem with a number of requests in flight, which leaves its loads the same. */
  public PlanningProblem withConcurrency(int inFlight) {
    return new PlanningProblem(
        program, workload.withConcurrency(inFlight), goals, profile, cancellation, dropped);
  }

  /**
   * Whether the search tries rewrites other than sharding. In a replicated component, they could
   * only concern generated rules, which one log ties together.
   */
  boolean rewritesRules() {
    return !ServiceContract.isService(program);
  }

  /**
   * Applies steps that are known to be admissible.
   *
   * @throws IllegalArgumentException if a step is refused
   */
  Replay replay(List<Step> steps) {
    return Replay.ofAdmissible(program, steps);
  }

  /** Returns the plan with only the required steps, and the fewest routers. */
  Plan base() {
    return plan(replay(goals.requiredSteps()));
  }

  /** Returns the plan of a replay, with the fewest routers. */
  Plan plan(Replay replay) {
    int routers = goals.routersMin();
    return plan(replay, List.of(), routers, predict(replay.placement(), routers));
  }

  /** Returns the plan of a replay. */
  Plan plan(Replay replay, List<Refusal> refusals, int routers, Loads loads) {
    return plan(
        replay,
        refusals,
        routers,
        PlanCosts.of(replay.placement(), routers, loads, this).prediction());
  }

  Plan plan(Replay replay, List<Refusal> refusals, int routers, Prediction predicted) {
    return Plan.of(program, workload, goals, replay, routers, predicted)
        .withRefusals(
            Stream.concat(dropped.truncation().stream(), refusals.stream())
                .distinct()
                .limit(Refusals.MOST)
                .toList());
  }
}
