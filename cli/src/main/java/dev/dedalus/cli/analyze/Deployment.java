package dev.dedalus.cli.analyze;

import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.calibrate.ObservedCosts;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.Plan;
import java.util.Map;

/**
 * A running protocol and its settings.
 *
 * @param profile the one that the plan was made with
 * @param access says whether the measured clients use TLS and tokens
 * @param plannedAccess says what the next plan of the manifest pays for
 * @param cores the CPU allowance of those processes that have less than one core
 * @param isAutoscaled whether the operator chooses the plan's goals
 */
public record Deployment(
    String name,
    Plan plan,
    MachineProfile profile,
    ClientCalls access,
    ClientCalls plannedAccess,
    Map<String, Double> cores,
    boolean isAutoscaled) {
  public Deployment {
    cores = Map.copyOf(cores);
  }

  /** Combines these settings with measurements. */
  public ObservedCosts costs(ObservedLoad load) {
    return new ObservedCosts(plan, load, profile, access, name -> cores.getOrDefault(name, 1.0));
  }
}
