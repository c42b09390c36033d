package dev.dedalus.operator.apply;

import dev.dedalus.operator.fetch.PodProblems;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares what two versions of a StatefulSet require of the scheduler. */
final class SchedulingChange {
  /** The scheduler's summary, such as {@code 0/3 nodes are available: 3 Insufficient cpu.}. */
  private static final Pattern SUMMARY =
      Pattern.compile("0/[0-9]+ nodes are available: (.*?)\\.(?: |$)");

  /**
   * The objections to a host that the end of a pod removes, or that cannot concern a host on which
   * a pod with the same constraints runs. A cordon or another taint can concern that host.
   */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "[0-9]+ (Insufficient .+|Too many pods|node\\(s\\) (didn't match Pod's node"
              + " affinity/selector|had untolerated taint \\{node-role\\.kubernetes\\.io/.+))");

  private SchedulingChange() {}

  /**
   * Whether an unschedulable pod is known to fit once a running pod has stopped. The scheduler
   * gives its objections only as text, so any text that is not understood means no.
   */
  static boolean fitsInPlaceOf(Pod pending, Pod running) {
    PodSpec before = running.getSpec();
    PodSpec after = pending.getSpec();
    Map<String, BigDecimal> freed = PodUsage.of(before);
    Matcher summary = SUMMARY.matcher(PodProblems.schedulerMessage(pending).orElse(""));
    return summary.lookingAt()
        && Stream.of(summary.group(1).split(", ", -1)).allMatch(HARMLESS.asMatchPredicate())
        && PodUsage.of(after).entrySet().stream()
            .filter(need -> need.getKey().startsWith(PodUsage.REQUESTS))
            .allMatch(need ->
                need.getValue().compareTo(freed.getOrDefault(need.getKey(), BigDecimal.ZERO)) <= 0)
        && affinity(before).equals(affinity(after))
        && before.getNodeSelector().equals(after.getNodeSelector())
        && after.getTolerations().containsAll(before.getTolerations());
  }

  /**
   * Whether a change removes a required anti-affinity and requires nothing new. The new pods then
   * fit where the old ones run, so the change cannot be the reason why a pod finds no host.
   */
  static boolean onlyRelaxes(StatefulSet actual, StatefulSet desired) {
    PodSpec before = actual.getSpec().getTemplate().getSpec();
    PodSpec after = desired.getSpec().getTemplate().getSpec();
    return avoided(before).containsAll(avoided(after))
        && !avoided(after).containsAll(avoided(before))
        && joined(before).containsAll(joined(after))
        && Objects.equals(affinity(before).getNodeAffinity(), affinity(after).getNodeAffinity())
        && before.getNodeSelector().equals(after.getNodeSelector())
        && before.getTolerations().equals(after.getTolerations())
        && before
            .getContainers()
            .getFirst()
            .getResources()
            .equals(after.getContainers().getFirst().getResources());
  }

  private static List<PodAffinityTerm> avoided(PodSpec pod) {
    PodAntiAffinity terms = affinity(pod).getPodAntiAffinity();
    return terms == null ? List.of() : terms.getRequiredDuringSchedulingIgnoredDuringExecution();
  }

  private static List<PodAffinityTerm> joined(PodSpec pod) {
    PodAffinity terms = affinity(pod).getPodAffinity();
    return terms == null ? List.of() : terms.getRequiredDuringSchedulingIgnoredDuringExecution();
  }

  private static Affinity affinity(PodSpec pod) {
    return Objects.requireNonNullElseGet(pod.getAffinity(), Affinity::new);
  }
}
