package dev.dedalus.cli.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.dedalus.cli.analyze.Deployment;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.bench.WorkloadObserver;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.inputs.ManifestWorkload;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A protocol on a cluster, and the load that its clients have generated for a few seconds. */
record PodObservation(Deployment deployment, ObservedLoad load) {
  /**
   * Observes the pods of the active plan.
   *
   * @throws CommandException if the protocol does not run, or has no load
   */
  static PodObservation of(Cluster cluster, String name, MachineProfile profile)
      throws CommandException {
    String active = cluster.activePlan(name, CommandException::input);
    Plan stored = cluster.wholePlan(active);
    StoredPlan.requireEstimate(stored, "analyze this program");
    ProtocolResource protocol = cluster.protocol(name);
    Plan plan = CurrentInputs.of(stored, protocol);
    try (WatchedPods pods = new WatchedPods(cluster)) {
      Map<String, Integer> ports = new TreeMap<>();
      pods.of(protocol)
          .ifPresent(target ->
              target
                  .processes()
                  .forEach((process, address) -> ports.put(process, address.getPort())));
      ObservedLoad load =
          WorkloadObserver.observe(
              name, BenchTarget.observed(ports, plan.placement()), WorkloadObserver.TIME);
      JsonNode spec = Objects.requireNonNullElse(protocol.getSpec(), MissingNode.getInstance());
      ClientCalls access =
          ManifestReader.read("spec", protocol.manifestText())
              .manifest()
              .map(manifest -> ManifestWorkload.calls(manifest.protocol().spec(), load.transport()))
              .orElse(plan.workload().calls());
      Map<String, Double> cores = cores(cluster.pods(active, List.of()), cluster.nodePods(name));
      return new PodObservation(
          new Deployment(
              name, plan, profile, access, access, cores, spec.at("/goals/autoscale").isObject()),
          load);
    }
  }

  /** Returns the CPU limits below one core, by process. */
  private static Map<String, Double> cores(Map<String, String> podOfProcess, NodePods pods) {
    Map<String, Double> cores = new TreeMap<>();
    podOfProcess.forEach((process, name) ->
        pods.pod(name)
            .map(ProcessContainer::cores)
            .filter(limit -> limit < 1)
            .ifPresent(limit -> cores.put(process, limit)));
    return cores;
  }
}
