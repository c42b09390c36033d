package dev.dedalus.operator.apply;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;

/** Computes what a pod takes from a quota or a host, by the rules of Kubernetes. */
final class PodUsage {
  static final String REQUESTS = "requests.";
  private static final String LIMITS = "limits.";

  private PodUsage() {}

  /** Returns amounts by the names that quotas use, such as {@code requests.cpu}. */
  static Map<String, BigDecimal> of(PodSpec pod) {
    Map<String, BigDecimal> sidecars = new TreeMap<>();
    Map<String, BigDecimal> peak = new TreeMap<>();
    for (Container init : pod.getInitContainers()) {
      Map<String, BigDecimal> running =
          "Always".equals(init.getRestartPolicy()) ? sidecars : new TreeMap<>(sidecars);
      add(init, running);
      running.forEach((name, amount) -> peak.merge(name, amount, BigDecimal::max));
    }
    Map<String, BigDecimal> usage = new TreeMap<>(sidecars);
    pod.getContainers().forEach(container -> add(container, usage));
    peak.forEach((name, amount) -> usage.merge(name, amount, BigDecimal::max));
    add(REQUESTS, pod.getOverhead(), usage);
    usage.put("pods", BigDecimal.ONE);
    return usage;
  }

  private static void add(Container container, Map<String, BigDecimal> usage) {
    if (container.getResources() != null) {
      // A missing request equals the limit.
      Map<String, Quantity> requests = new TreeMap<>(container.getResources().getLimits());
      requests.putAll(container.getResources().getRequests());
      add(REQUESTS, requests, usage);
      add(LIMITS, container.getResources().getLimits(), usage);
    }
  }

  private static void add(
      String prefix, Map<String, Quantity> amounts, Map<String, BigDecimal> usage) {
    amounts.forEach(
        (name, amount) -> usage.merge(prefix + name, amount.getNumericalAmount(), BigDecimal::add));
  }
}
