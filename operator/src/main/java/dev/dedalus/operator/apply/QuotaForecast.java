package dev.dedalus.operator.apply;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ScopedResourceSelectorRequirement;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Replays deletions and creations of pods against a namespace's ResourceQuotas. A dry run cannot do
 * that: it still counts the old pod, and it admits only one new pod.
 */
final class QuotaForecast {
  private static final BigDecimal MIB = BigDecimal.valueOf(1 << 20);

  private QuotaForecast() {}

  /** The deletion or the creation of a pod. */
  record Step(PodSpec pod, boolean creates) {}

  /** Describes the first quota that would refuse one of the creations. */
  static Optional<String> shortage(List<ResourceQuota> quotas, List<Step> steps) {
    return quotas.stream().flatMap(quota -> shortage(quota, steps).stream()).findFirst();
  }

  private static Optional<String> shortage(ResourceQuota quota, List<Step> steps) {
    Map<String, Quantity> used = quota.getStatus() == null ? Map.of() : quota.getStatus().getUsed();
    List<Step> counted = steps.stream().filter(step -> covers(quota, step.pod())).toList();
    for (var hard : new TreeMap<>(quota.getSpec().getHard()).entrySet()) {
      String name = hard.getKey();
      BigDecimal start = used.getOrDefault(name, new Quantity("0")).getNumericalAmount();
      BigDecimal peak = peak(usageName(name), start, counted);
      if (peak.compareTo(hard.getValue().getNumericalAmount()) > 0) {
        return Optional.of(
            "the ResourceQuota %s limits %s to %s, but the namespace would need %s"
                .formatted(quota.getMetadata().getName(), name, hard.getValue(), text(name, peak)));
      }
    }
    return Optional.empty();
  }

  /** The highest usage after the creation of a pod that needs the resource, or zero. */
  private static BigDecimal peak(String resource, BigDecimal start, List<Step> steps) {
    BigDecimal now = start;
    BigDecimal peak = BigDecimal.ZERO;
    for (Step step : steps) {
      BigDecimal amount = PodUsage.of(step.pod()).getOrDefault(resource, BigDecimal.ZERO);
      now = step.creates() ? now.add(amount) : now.subtract(amount);
      if (step.creates() && amount.signum() > 0) {
        peak = peak.max(now);
      }
    }
    return peak;
  }

  private static String usageName(String quotaName) {
    return switch (quotaName) {
      case "pods", "count/pods" -> "pods";
      case String name when name.startsWith("limits.") || name.startsWith(PodUsage.REQUESTS) ->
          name;
      default -> PodUsage.REQUESTS + quotaName;
    };
  }

  private static String text(String name, BigDecimal amount) {
    return name.matches(".*(memory|storage|hugepages-.*)")
        ? Math.ceilDiv(amount.longValue(), MIB.longValue()) + "Mi"
        : amount.stripTrailingZeros().toPlainString();
  }

  private static boolean covers(ResourceQuota quota, PodSpec pod) {
    var selector = quota.getSpec().getScopeSelector();
    return quota.getSpec().getScopes().stream().allMatch(scope -> isIn(scope, pod))
        && (selector == null
            || selector.getMatchExpressions().stream().allMatch(term -> matches(term, pod)));
  }

  private static boolean matches(ScopedResourceSelectorRequirement term, PodSpec pod) {
    boolean isIn = isIn(term.getScopeName(), pod);
    return switch (term.getOperator()) {
      case "In" -> isIn && term.getValues().contains(pod.getPriorityClassName());
      case "NotIn" ->
          term.getScopeName().equals("PriorityClass")
              && !(isIn && term.getValues().contains(pod.getPriorityClassName()));
      case "DoesNotExist" -> term.getScopeName().equals("PriorityClass") && !isIn;
      default -> isIn;
    };
  }

  /** The pods of a protocol have requests and no deadline. */
  private static boolean isIn(String scope, PodSpec pod) {
    return switch (scope) {
      case "NotTerminating", "NotBestEffort" -> true;
      case "PriorityClass" -> !Objects.toString(pod.getPriorityClassName(), "").isEmpty();
      case "CrossNamespacePodAffinity" ->
          terms(pod.getAffinity()).stream()
              .anyMatch(
                  term -> !term.getNamespaces().isEmpty() || term.getNamespaceSelector() != null);
      default -> false;
    };
  }

  private static List<PodAffinityTerm> terms(Affinity affinity) {
    List<PodAffinityTerm> terms = new ArrayList<>();
    List<WeightedPodAffinityTerm> preferred = new ArrayList<>();
    if (affinity != null && affinity.getPodAffinity() != null) {
      terms.addAll(affinity.getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution());
      preferred.addAll(
          affinity.getPodAffinity().getPreferredDuringSchedulingIgnoredDuringExecution());
    }
    if (affinity != null && affinity.getPodAntiAffinity() != null) {
      terms.addAll(
          affinity.getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution());
      preferred.addAll(
          affinity.getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution());
    }
    preferred.forEach(weighted -> terms.add(weighted.getPodAffinityTerm()));
    return terms;
  }
}
