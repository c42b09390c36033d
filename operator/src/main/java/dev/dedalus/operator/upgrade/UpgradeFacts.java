package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an upgrade depends on, apart from the spec.
 *
 * @param image the operator's node image
 * @param unsafety why the active plan would be refused as a new one
 * @param all lists the operator's protocols
 */
public record UpgradeFacts(
    Fetched fetched,
    List<Pod> pods,
    PodRelease release,
    Instant now,
    String image,
    Optional<String> unsafety,
    Supplier<List<ProtocolResource>> all) {
  /** How long a pod may be unready during an upgrade before other protocols wait for it. */
  static final Duration UNREADY_MAX = Duration.ofMinutes(5);

  /** Derives the release of the pods from their answers. */
  public UpgradeFacts(
      Fetched fetched,
      List<Pod> pods,
      PodAnswers answers,
      String image,
      Optional<String> unsafety,
      Supplier<List<ProtocolResource>> all) {
    this(fetched, pods, PodRelease.of(pods, answers), answers.now(), image, unsafety, all);
  }

  ProtocolResource protocol() {
    return fetched.protocol();
  }

  /** Whether a user has asked for this upgrade, with or without its risks. */
  boolean isRequested() {
    return isForced() || UpgradeRequest.START.isSet(protocol(), image);
  }

  /** Whether a user has accepted the risks of this upgrade. */
  boolean isForced() {
    return UpgradeRequest.FORCE.isSet(protocol(), image);
  }

  String command(UpgradeRequest request) {
    return request.command(protocol(), image);
  }

  /** Whether the last status gave one of these reasons for {@code UpToDate}. */
  boolean was(Reason... reasons) {
    return Stream.of(reasons).anyMatch(reason -> Upgrade.hasReason(protocol().getStatus(), reason));
  }

  /** Whether only the pods of this plan exist, and all are ready and have their latest template. */
  boolean isSettled(PlanResource plan) {
    return fetched.ownSets().stream()
        .allMatch(set -> ObjectLabels.belongsTo(set, plan) && StatefulSetState.of(set).isSettled());
  }

  /** Whether all pods of a plan are ready. */
  boolean isServing(PlanResource plan) {
    return fetched.setsOf(plan).stream()
        .map(StatefulSetState::of)
        .allMatch(set -> set.ready() >= set.wanted());
  }

  /** Whether a StatefulSet of a plan has yet to get the plan's image. */
  boolean lacksImage(PlanResource plan) {
    return fetched.setsOf(plan).stream()
        .map(set -> set.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
        .anyMatch(actual -> !actual.equals(plan.getSpec().current().nodeImage()));
  }

  /** Returns a pod of a plan that has been unready for too long. */
  Optional<String> stuckPod(PlanResource plan) {
    List<StatefulSet> sets = fetched.setsOf(plan);
    Instant limit = now.minus(UNREADY_MAX);
    return pods.stream()
        .filter(pod -> sets.stream().anyMatch(pod::hasOwnerReferenceFor))
        .filter(pod -> !Readiness.isPodReady(pod) && !unreadySince(pod).isAfter(limit))
        .map(pod -> pod.getMetadata().getName())
        .sorted()
        .findFirst();
  }

  private static Instant unreadySince(Pod pod) {
    return Instant.parse(
        pod.getStatus().getConditions().stream()
            .filter(one -> one.getType().equals("Ready"))
            .findFirst()
            .map(PodCondition::getLastTransitionTime)
            .orElse(pod.getMetadata().getCreationTimestamp()));
  }

  /** Returns what blocks the rolling update or the migration, according to the last status. */
  Optional<String> obstacle() {
    ProtocolStatus before = protocol().getStatus();
    MigrationStatus migration = before.migration();
    return migration != null && migration.blocked()
        ? Optional.of("the migration is blocked; the condition Ready names the cause")
        : before
            .trueCondition(ConditionType.Stalled)
            .filter(_ -> before.trueCondition(ConditionType.PlanAccepted).isPresent())
            .map(stalled -> "the protocol is stalled with " + stalled.reason());
  }
}
