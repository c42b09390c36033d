package dev.dedalus.operator;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.poll.PodAnswer;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the memory limit of nodes from falling below what their data needs
 * (docs/operate/memory.md#lower-the-memory-limit).
 */
record MemoryGuard(Observation observed, PlanResource active) {
  /** How long a node's report can allow a lower limit. It exceeds the delay of a requeue. */
  private static final Duration REPORT_AGE_MAX = Duration.ofSeconds(15);

  private static final long MIB = 1L << 20;

  /** Returns why a StatefulSet of the active plan must keep its memory limit for now. */
  Optional<Applied.Held> objection(StatefulSet desired) {
    return larger(desired)
        .flatMap(actual -> refusal(desired, neededBytes(actual)).or(() -> waitForReport(actual)));
  }

  /**
   * Returns why a StatefulSet of a migration's target is too small even if its pods share the data
   * evenly. The new nodes check their real shares.
   */
  Optional<Applied.Held> refusalOfTarget(StatefulSet desired) {
    return source(desired)
        .filter(source -> limitInForceBytes(source) > limitBytes(desired))
        .flatMap(source -> {
          int before = source.getSpec().getReplicas();
          return refusal(
              desired,
              neededBytes(source)
                  * before
                  / Math.max(1, Math.max(before, desired.getSpec().getReplicas())));
        });
  }

  /** Returns a StatefulSet with its current resources, if the desired ones have less memory. */
  StatefulSet withoutReduction(StatefulSet desired) {
    return larger(desired)
        .map(actual ->
            new StatefulSetBuilder(desired)
                .editSpec()
                .editTemplate()
                .editSpec()
                .editFirstContainer()
                .withResources(resources(actual))
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build())
        .orElse(desired);
  }

  /** Returns the active StatefulSet of the same node, if it has data and a higher limit. */
  private Optional<StatefulSet> larger(StatefulSet desired) {
    return source(desired).filter(set -> limitBytes(set) > limitBytes(desired));
  }

  /** A VerticalPodAutoscaler raises the limits of pods, but not those of a migration's new pods. */
  private long limitInForceBytes(StatefulSet set) {
    return observed.pods().stream()
        .filter(pod -> pod.hasOwnerReferenceFor(set))
        .map(pod -> ProcessContainer.of(pod.getSpec()))
        .mapToLong(container -> limitBytes(container.getResources()))
        .reduce(limitBytes(set), Math::max);
  }

  private Optional<StatefulSet> source(StatefulSet desired) {
    return observed.fetched().setsOf(active).stream()
        .filter(set ->
            !set.getSpec().getVolumeClaimTemplates().isEmpty()
                && !desired.getSpec().getVolumeClaimTemplates().isEmpty())
        .filter(
            set -> agree(labels(set), labels(desired), ObjectLabels.PART, ObjectLabels.INSTANCE))
        .findFirst();
  }

  private static Optional<Applied.Held> refusal(StatefulSet desired, long neededBytes) {
    if (neededBytes <= limitBytes(desired)) {
      return Optional.empty();
    }
    String message =
        ("the data of %s needs a memory limit of at least %dMi, but the spec gives it %dMi;"
                + " raise the limit, or delete data")
            .formatted(
                labels(desired).get(ObjectLabels.PART),
                Math.ceilDiv(neededBytes, MIB),
                limitBytes(desired) / MIB);
    return Optional.of(new Applied.Held(Reason.MemoryTooSmall, message));
  }

  /** If the health port of a ready node is unreachable, the recorded size decides. */
  private Optional<Applied.Held> waitForReport(StatefulSet actual) {
    boolean hasReported =
        reports(actual)
            .filter(report -> !observed.answers().now().isAfter(report.time().plus(REPORT_AGE_MAX)))
            .anyMatch(report -> report.wasReady() || neededBytes(report) > 0);
    // The higher limit may be the reason why no pod can run.
    boolean cannotStart =
        observed.fetched().problems().stream()
            .anyMatch(problem ->
                (problem.noHost() && problem.isOf(actual))
                    || problem.pod().equals(actual.getMetadata().getName()));
    return hasReported || cannotStart
        ? Optional.empty()
        : Optional.of(
            new Applied.Held(
                Reason.Applying,
                "lowering the memory limit of "
                    + actual.getMetadata().getName()
                    + " once a node has reported the size of its data"));
  }

  /** Takes all logical nodes of the part, because one that is down or behind will catch up. */
  private Stream<PodAnswer> reports(StatefulSet set) {
    return observed.pods().stream()
        .filter(pod ->
            agree(pod.getMetadata().getLabels(), labels(set), ObjectLabels.PART, ObjectLabels.MOVE))
        .flatMap(pod -> observed.answers().of(pod).stream());
  }

  private long neededBytes(StatefulSet set) {
    String part = labels(set).getOrDefault(ObjectLabels.PART, "");
    return reports(set)
        .mapToLong(MemoryGuard::neededBytes)
        .filter(bytes -> bytes > 0)
        .max()
        .orElseGet(
            () -> observed.volumes().memoryNeededBytes(active.getMetadata().getName(), part));
  }

  private static long neededBytes(PodAnswer report) {
    return report.storage().map(StorageStatus::memoryNeededBytes).orElse(0L);
  }

  private static boolean agree(Map<String, String> one, Map<String, String> other, String... keys) {
    return Stream.of(keys).allMatch(key -> Objects.equals(one.get(key), other.get(key)));
  }

  private static Map<String, String> labels(StatefulSet set) {
    return set.getSpec().getTemplate().getMetadata().getLabels();
  }

  private static long limitBytes(StatefulSet set) {
    return limitBytes(resources(set));
  }

  private static long limitBytes(ResourceRequirements resources) {
    Quantity limit = resources.getLimits().get("memory");
    return limit == null ? Long.MAX_VALUE : limit.getNumericalAmount().longValue();
  }

  private static ResourceRequirements resources(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getResources();
  }
}
