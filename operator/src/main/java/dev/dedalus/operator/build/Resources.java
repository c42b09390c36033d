package dev.dedalus.operator.build;

import dev.dedalus.crds.Goals;
import dev.dedalus.crds.PodSettings;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a pod asks for. CPU: what its predicted load takes at the wanted throughput, and a quarter
 * more; 50m where there is no such goal. No limit: a throttled node holds up the whole protocol.
 */
final class Resources {
  private static final int MILLIS_MIN = 50;
  private static final double MARGIN = 1.25;
  private static final Quantity MEMORY = new Quantity("128Mi");
  private static final Quantity MEMORY_MAX = new Quantity("512Mi");

  private Resources() {}

  static ResourceRequirements of(double microsPerRequest, Goals goals) {
    Double throughput = goals.throughput();
    // cores = seconds of CPU per second = µs per request / 10^6 * requests per second
    double cores = throughput == null ? 0 : microsPerRequest / 1e6 * throughput * MARGIN;
    long millis = Math.max(MILLIS_MIN, (long) Math.ceil(cores * 1000));
    return new ResourceRequirementsBuilder()
        .withRequests(new TreeMap<>(Map.of("cpu", cpu(millis), "memory", MEMORY)))
        .withLimits(Map.of("memory", MEMORY_MAX))
        .build();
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
   * With what people wrote. Where that and what we would ask for contradict each other, theirs
   * counts: a request raises a limit that nobody wrote, and a limit lowers such a request.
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
