package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.RestartVeto;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Brings a protocol's objects to their desired state, writing only those that differ. */
public final class ObjectApplier {
  private final ObjectWriter writer;
  private final DriftRateLimiter drift;
  private final boolean announced;
  private final PlanContent plan;
  private final List<PodProblem> problems;
  private final Assessment assessment;
  private final Map<ObjectKey, HasMetadata> actual = new LinkedHashMap<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> corrected = new ArrayList<>();
  private final List<String> conflicts = new ArrayList<>();
  private Optional<Applied.Held> held = Optional.empty();
  private boolean complete = true;

  /**
   * For one reconcile.
   *
   * @param announced whether the status says already that requests will wait
   * @param objects what informers see of it
   * @param problems why pods are not ready
   */
  public ObjectApplier(
      ObjectWriter writer,
      DriftRateLimiter drift,
      boolean announced,
      PlanContent plan,
      List<HasMetadata> objects,
      List<PodProblem> problems,
      Assessment assessment) {
    this.assessment = assessment;
    this.writer = writer;
    this.drift = drift;
    this.announced = announced;
    objects.forEach(object -> actual.put(ObjectKey.of(object), object));
    this.plan = plan;
    this.problems = problems;
  }

  /**
   * Writes.
   *
   * @param wasComplete whether these objects were all there once: what is missing was deleted
   * @throws KubernetesClientException for what another try may heal
   */
  public Applied run(List<DesiredObject> workload, boolean wasComplete) {
    List<HasMetadata> desired = workload.stream().map(DesiredObject::object).toList();
    Map<ObjectKey, DesiredObject> byKey = new HashMap<>();
    workload.forEach(one -> byKey.put(ObjectKey.of(one.object()), one));
    HostReservation reservation =
        new HostReservation(desired, actual.values(), assessment.contacts()::containsKey);
    List<HasMetadata> possible = reservation.limit(desired);
    Rollout rollout = new Rollout(plan, sets(actual.values()), sets(possible), problems);
    rollout.addDownPods(assessment);
    for (HasMetadata object : possible) {
      ObjectKey key = ObjectKey.of(object);
      DesiredObject wanted = Objects.requireNonNull(byKey.get(key));
      Optional<Applied.Held> obstacle = wanted.obstacle();
      try {
        if (obstacle.isPresent()) {
          complete &= actual.containsKey(key);
          hold(obstacle.get().reason(), obstacle.get().message());
        } else if (!wanted.keepsPods() || !actual.containsKey(key)) {
          one(key, writer.stamp(withSurge(key, object)), wasComplete, rollout);
        }
      } catch (KubernetesClientException e) {
        complete &= actual.containsKey(key);
        held = held.or(() -> Optional.of(ApiErrors.held(key, e)));
      }
      actual.remove(key);
    }
    if (reservation.isPending()) {
      complete = false;
      hold(
          Reason.Applying, "creating one pod of each logical node first, to reserve a host for it");
    }
    workload.forEach(one -> held = held.or(one::deferred));
    actual.forEach(this::surplus);
    return new Applied(written, corrected, conflicts, held, complete);
  }

  private static List<StatefulSet> sets(Collection<HasMetadata> objects) {
    return objects.stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .toList();
  }

  private void one(ObjectKey key, HasMetadata desired, boolean wasComplete, Rollout rollout) {
    HasMetadata now = actual.get(key);
    if (now == null) {
      now = writer.read(desired);
      if (now == null) {
        create(key, desired, wasComplete);
        return;
      }
    }
    Optional<Applied.Held> refusal = writer.refusal(now);
    if (refusal.isPresent()) {
      complete = false;
      held = held.or(() -> refusal);
    } else if (now.isMarkedForDeletion()) {
      hold(Reason.WaitingForCluster, key + " is being deleted");
    } else {
      HasMetadata possible = ClaimTemplates.keep(now, desired);
      if (!writer.matches(now, possible)) {
        change(key, now, possible, rollout);
      }
    }
  }

  private HasMetadata withSurge(ObjectKey key, HasMetadata object) {
    return object instanceof StatefulSet desired
            && RouterSurge.isLoneRouter(desired)
            && actual.get(key) instanceof StatefulSet now
        ? new RouterSurge(now, problems).apply(desired, !writer.keepsTemplate(now, desired))
        : object;
  }

  private void create(ObjectKey key, HasMetadata desired, boolean wasComplete) {
    // A new StatefulSet adopts the pods of a deleted one, and replaces those that differ from it.
    Optional<String> veto =
        desired instanceof StatefulSet set
            ? new RestartVeto(assessment, set).forData()
            : Optional.empty();
    if (veto.isPresent()) {
      complete = false;
      hold(Reason.RollingOut, "waiting to create " + key + " " + veto.get());
      return;
    }
    writer.write(desired);
    written.add(key.toString());
    if (wasComplete) {
      corrected.add(key.toString());
    }
  }

  private void change(ObjectKey key, HasMetadata now, HasMetadata desired, Rollout rollout) {
    List<String> foreign = writer.foreignFields(now, desired);
    boolean isDrift = Fingerprint.isSame(now, desired);
    if (!foreign.isEmpty()) {
      conflicts.add(key + ": " + String.join(", ", foreign));
      return;
    }
    if (isDrift && drift.isExhausted(desired.getMetadata().getNamespace(), key)) {
      conflicts.add(
          "another client keeps changing "
              + key
              + "; the operator has stopped correcting it for now");
      return;
    }
    if (now instanceof StatefulSet set && !admit(set, (StatefulSet) desired, isDrift, rollout)) {
      return;
    }
    writer.write(desired);
    written.add(key.toString());
    if (isDrift) {
      drift.count(desired.getMetadata().getNamespace(), key);
      corrected.add(key.toString());
    }
  }

  /** Enters a StatefulSet into the rolling update, or records why it waits and returns false. */
  private boolean admit(StatefulSet now, StatefulSet desired, boolean isDrift, Rollout rollout) {
    boolean lacksSurge = new RouterSurge(now, problems).hasFailed();
    // Reverting a manual change, such as that of the update strategy, can restart pods too.
    boolean isHarmless =
        !isDrift || !now.getSpec().getReplicas().equals(desired.getSpec().getReplicas());
    if (isHarmless && !lacksSurge && writer.keepsTemplate(now, desired)) {
      return true;
    }
    Optional<String> veto = new RestartVeto(assessment, now).ofUpdate();
    if (veto.isPresent()) {
      hold(
          Reason.RollingOut, "waiting to update " + now.getMetadata().getName() + " " + veto.get());
      return false;
    }
    if (!announced && (lacksSurge || (!isDrift && rollout.interrupts(now)))) {
      // The announcement must not wait for a rolling update of other pods.
      held = held.filter(earlier -> earlier.reason() != Reason.RollingOut);
      hold(
          Reason.InterruptionAhead,
          "the operator is about to restart "
              + ObjectKey.of(now)
              + ", which has no redundancy; requests block until it is ready again");
      return false;
    }
    Optional<String> wait = rollout.enter(now);
    wait.ifPresent(message -> hold(Reason.RollingOut, message));
    return wait.isEmpty();
  }

  /** What the plan does not have any more. */
  private void surplus(ObjectKey key, HasMetadata object) {
    if (writer.owns(object) && !object.isMarkedForDeletion()) {
      writer.delete(object);
      written.add(key.toString());
    }
  }

  private void hold(Reason reason, String message) {
    held = held.or(() -> Optional.of(new Applied.Held(reason, message)));
  }
}
