package dev.dedalus.cli.analyze;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.Workload.RequestLoad;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.GoalBounds;
import dev.dedalus.planner.search.Planner;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A merge patch of a manifest that makes the planner use the measurements, and meet the goal.
 *
 * @param patch empty if the manifest agrees with the measurements
 * @param result what the planner makes of the patched manifest
 */
record Remedy(ObjectNode patch, PlanResult result) {
  /** Shares that differ by less are noise. */
  private static final double SHARE_TOLERANCE = 0.1;

  /** The gain for which the patch allows more routers, if it has no throughput goal to meet. */
  private static final double GAIN_MIN = 1.1;

  static Remedy find(Deployment deployment, Workload observed, CostFactors measured) {
    Plan running = deployment.plan();
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    Workload workload = running.workload();
    if (differ(workload, observed)) {
      ClientCalls calls = deployment.plannedAccess().over(observed.calls().transport());
      workload =
          new Workload(
              observed.requests(),
              observed.clients(),
              workload.concurrency(),
              calls,
              workload.data());
      spec.set("workload", json(observed));
    }
    if (!measured.equals(deployment.profile().factors())) {
      measured.byName().forEach(spec.putObject("plan").putObject("costFactors")::put);
    }
    PlanResult result = search(deployment, workload, deployment.profile().withFactors(measured));
    if (result instanceof PlanResult.Planned(Plan plan)) {
      if (plan.routers() > running.goals().routersMax()) {
        spec.putObject("access").putObject("routers").put("max", plan.routers());
      }
      if (plan.predicted().pods() > running.goals().maxPods().orElse(Integer.MAX_VALUE)) {
        spec.putObject("goals").put("maxPods", plan.predicted().pods());
      }
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    return new Remedy(spec.isEmpty() ? patch : patch.set("spec", spec), result);
  }

  /** Plans within the manifest's bounds, then with more routers, and then with more pods. */
  private static PlanResult search(
      Deployment deployment, Workload workload, MachineProfile profile) {
    Plan running = deployment.plan();
    int shards = running.placement().shards();
    Goals goals =
        running
            .goals()
            .withShards(new ShardBounds(shards, Math.max(shards, running.goals().shards().max())));
    Function<Goals, PlanResult> planner =
        within ->
            Planner.plan(running.program(), workload, within, profile, CancellationToken.NONE);
    PlanResult bounded = planner.apply(goals);
    if (bounded instanceof PlanResult.Planned(Plan plan)) {
      return goals.throughputPerSecond().isEmpty()
              && plan.routers() == goals.routersMax()
              && planner.apply(goals.withRoutersAsNeeded())
                  instanceof PlanResult.Planned(Plan wider)
              && wider.predicted().throughputPerSecond()
                  >= GAIN_MIN * plan.predicted().throughputPerSecond()
          ? new PlanResult.Planned(wider)
          : bounded;
    }
    PlanResult wider = planner.apply(goals.withRoutersAsNeeded());
    return wider instanceof PlanResult.Planned
            || deployment.isAutoscaled()
            || goals.maxPods().isEmpty()
        ? wider
        : planner.apply(
            goals.withRoutersAsNeeded().within(goals.throughputPerSecond(), GoalBounds.PODS_MAX));
  }

  private static boolean differ(Workload planned, Workload observed) {
    return planned.calls().transport() != observed.calls().transport()
        || Stream.concat(planned.requests().stream(), observed.requests().stream())
            .map(RequestLoad::name)
            .anyMatch(
                name -> Math.abs(planned.share(name) - observed.share(name)) > SHARE_TOLERANCE);
  }

  private static ObjectNode json(Workload workload) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("transport", workload.calls().transport().label());
    if (workload.calls().transport() == ClientTransport.HTTP) {
      json.putNull("clients");
    }
    ArrayNode requests = json.putArray("requests");
    for (RequestLoad request : workload.requests()) {
      ObjectNode entry = requests.addObject().put("name", request.name());
      entry.put("share", request.share()).put("payloadBytes", request.payloadBytes());
      if (request.keyed()) {
        entry.put("keyed", true);
      }
    }
    return json;
  }
}
