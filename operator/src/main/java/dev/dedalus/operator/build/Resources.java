package dev.dedalus.operator.build;

import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.resource.PlanSpec.PlannedChannel;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the requests and limits of pods. The CPU request is the predicted load at the throughput
 * goal or the autoscaler's target, plus a quarter, from 50m to the one core that a process can use.
 * There is no CPU limit, because a throttled node delays the whole protocol.
 *
 * <p>Under memory pressure, a kubelet first evicts the pods that exceed their request, regardless
 * of disruption budgets. An idle process uses up to 210 MiB. The heap of a node with a WAL grows
 * with its data, so that node requests its whole limit.
 */
final class Resources {
  private static final int MILLIS_MIN = 50;
  private static final int MILLIS_MAX = 1000;
  private static final double MARGIN = 1.25;
  private static final Quantity MEMORY = new Quantity("256Mi");
  private static final Quantity MEMORY_MAX = new Quantity("512Mi");

  private Resources() {}

  static ResourceRequirements ofNode(Blueprint blueprint, PlannedPart part) {
    return of(blueprint, part.name(), part.loadMicrosPerRequest(), part.hasLogs());
  }

  static ResourceRequirements ofRouter(Blueprint blueprint) {
    return of(
        blueprint, PlannedChannel.ROUTER, blueprint.plan().routerLoadMicrosPerRequest(), false);
  }

  private static ResourceRequirements of(
      Blueprint blueprint, String part, double microsPerRequest, boolean hasWal) {
    Map<String, Quantity> requests = new TreeMap<>();
    Double goal = blueprint.spec().goals().throughput();
    // The target is fixed with the plan, so that the autoscaler never restarts a pod.
    Map<String, Double> target = blueprint.plan().targetCores();
    requests.put(
        "cpu",
        goal == null && target != null
            ? withMargin(target.getOrDefault(part, 0.0))
            : cpu(microsPerRequest, goal));
    if (!hasWal) {
      requests.put("memory", MEMORY);
    }
    return new ResourceRequirementsBuilder()
        .withRequests(requests)
        .withLimits(Map.of("memory", MEMORY_MAX))
        .build();
  }

  static Quantity cpu(double microsPerRequest, @Nullable Double throughput) {
    // cores = seconds of CPU per second = µs per request / 10^6 * requests per second
    return withMargin(throughput == null ? 0 : microsPerRequest / 1e6 * throughput);
  }

  private static Quantity withMargin(double cores) {
    return cpu(Math.clamp((long) Math.ceil(cores * MARGIN * 1000), MILLIS_MIN, MILLIS_MAX));
  }

  /** Returns the defaults for a pod that takes or restores a backup. */
  static ResourceRequirements ofJob() {
    return new ResourceRequirementsBuilder()
        .withRequests(new TreeMap<>(Map.of("cpu", cpu(MILLIS_MIN), "memory", MEMORY)))
        .withLimits(Map.of("memory", MEMORY_MAX))
        .build();
  }

  /** Returns the defaults for a container that holds the data of this many nodes. */
  static ResourceRequirements ofAlignment(int nodes) {
    return new ResourceRequirementsBuilder(ofJob())
        .withLimits(Map.of("memory", MEMORY_MAX.multiply(nodes)))
        .build();
  }

  /**
   * Applies the spec's settings to the defaults. A request in the spec raises a default limit, and
   * a limit in the spec lowers a default request. A missing memory request equals the limit.
   */
  static ResourceRequirements with(ResourceRequirements ours, List<PodSettings.Resources> written) {
    Map<String, Quantity> requests = new TreeMap<>();
    Map<String, Quantity> limits = new TreeMap<>();
    for (PodSettings.Resources one : written) {
      one.requests().forEach((name, text) -> requests.put(name, new Quantity(text)));
      one.limits().forEach((name, text) -> limits.put(name, new Quantity(text)));
    }
    Map<String, Quantity> allRequests = new TreeMap<>(ours.getRequests());
    Map<String, Quantity> allLimits = new TreeMap<>(ours.getLimits());
    allLimits.replaceAll((name, limit) -> larger(limit, requests.get(name)));
    allLimits.putAll(limits);
    allRequests.replaceAll((name, request) -> smaller(request, limits.get(name)));
    allRequests.putAll(requests);
    allRequests.computeIfAbsent("memory", allLimits::get);
    return new ResourceRequirementsBuilder()
        .withRequests(allRequests)
        .withLimits(allLimits)
        .build();
  }

  private static Quantity larger(Quantity ours, @Nullable Quantity written) {
    return written != null && written.compareTo(ours) > 0 ? written : ours;
  }

  private static Quantity smaller(Quantity ours, @Nullable Quantity written) {
    return written != null && written.compareTo(ours) < 0 ? written : ours;
  }

  /** As the API server writes it. */
  private static Quantity cpu(long millis) {
    return new Quantity(millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m");
  }
}
