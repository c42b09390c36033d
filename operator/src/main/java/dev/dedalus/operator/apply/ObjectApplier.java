package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.SetPods;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.RestartVeto;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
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
  private final List<Pod> pods;
  private final List<PodProblem> problems;
  private final Assessment assessment;
  private final Map<ObjectKey, HasMetadata> actual = new LinkedHashMap<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> corrected = new ArrayList<>();
  private final List<String> conflicts = new ArrayList<>();
  private Optional<Applied.Held> held = Optional.empty();

  /** An obstacle that needs a user, and so takes precedence over everything that only waits. */
  private Optional<Applied.Held> stalled = Optional.empty();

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
      List<Pod> pods,
      List<PodProblem> problems,
      Assessment assessment) {
    this.assessment = assessment;
    this.writer = writer;
    this.drift = drift;
    this.announced = announced;
    objects.forEach(object -> actual.put(ObjectKey.of(object), object));
    this.plan = plan;
    this.pods = pods;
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
    Guards guards = new Guards(rollout, new PodAdmission(writer.client(), pods, possible));
    for (HasMetadata object : possible) {
      ObjectKey key = ObjectKey.of(object);
      DesiredObject wanted = Objects.requireNonNull(byKey.get(key));
      Optional<Applied.Held> obstacle = wanted.obstacle();
      try {
        if (obstacle.isPresent()) {
          complete &= actual.containsKey(key);
          hold(obstacle.get().reason(), obstacle.get().message());
        } else if (!wanted.keepsPods() || !actual.containsKey(key)) {
          one(key, writer.stamp(duringUpdate(key, object)), wasComplete, guards);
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
    return new Applied(written, corrected, conflicts, stalled.or(() -> held), complete);
  }

  /** The checks that precede a restart of pods. */
  private record Guards(Rollout rollout, PodAdmission admission) {}

  private static List<StatefulSet> sets(Collection<HasMetadata> objects) {
    return objects.stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .toList();
  }

  private void one(ObjectKey key, HasMetadata desired, boolean wasComplete, Guards guards) {
    HasMetadata now = actual.get(key);
    if (now == null) {
      now = writer.read(desired);
      if (now == null) {
        create(key, desired, wasComplete, guards.admission());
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
        change(key, now, possible, guards);
      } else if (now instanceof StatefulSet set && RouterSurge.isRouter(set)) {
        continueUpdate(set);
      }
    }
  }

  /** Adds the pause and the second router that an update needs. */
  private HasMetadata duringUpdate(ObjectKey key, HasMetadata object) {
    if (!(object instanceof StatefulSet desired && actual.get(key) instanceof StatefulSet now)) {
      return object;
    }
    StatefulSet set =
        RouterSurge.isLoneRouter(desired) ? surge(now, desired).apply(desired) : desired;
    return RolloutPause.isPaused(now) ? RolloutPause.paused(set) : set;
  }

  private RouterSurge surge(StatefulSet now, StatefulSet desired) {
    return new RouterSurge(SetPods.of(now, pods), problems, !writer.keepsTemplate(now, desired));
  }

  /** Handles routers whose StatefulSet is as desired, but whose update may be unable to go on. */
  private void continueUpdate(StatefulSet set) {
    SetPods routers = SetPods.of(set, pods);
    stalled = stalled.or(new RouterSurge(routers, problems, false)::obstacle);
    if (RolloutPause.isPaused(set)) {
      RolloutPause.replaceUnready(routers, writer);
      RolloutPause.awaitedRouter(routers, ordinal -> !routers.isUpdated(ordinal))
          .map(ordinal -> set.getMetadata().getName() + "-" + ordinal)
          .ifPresent(pod ->
              hold(Reason.RollingOut, "waiting to update the routers until " + pod + " is ready"));
    }
  }

  private void create(
      ObjectKey key, HasMetadata desired, boolean wasComplete, PodAdmission admission) {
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
    if (desired instanceof StatefulSet set
        && SetPods.of(set, pods).servesAny()
        && stallIfRefused(set, admission)) {
      complete = false;
      return;
    }
    writer.write(desired);
    written.add(key.toString());
    if (wasComplete) {
      corrected.add(key.toString());
    }
  }

  private void change(ObjectKey key, HasMetadata now, HasMetadata desired, Guards guards) {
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
    if (now instanceof StatefulSet set && mayRestartPods(set, (StatefulSet) desired, isDrift)) {
      if (!admit(set, (StatefulSet) desired, isDrift, guards)) {
        return;
      }
      writer.write(withPauseForRouters(set, (StatefulSet) desired));
    } else {
      writer.write(desired);
    }
    written.add(key.toString());
    if (isDrift) {
      drift.count(desired.getMetadata().getNamespace(), key);
      corrected.add(key.toString());
    }
  }

  /** Reverting a manual change, such as that of the update strategy, can restart pods too. */
  private boolean mayRestartPods(StatefulSet now, StatefulSet desired, boolean isDrift) {
    return (isDrift && now.getSpec().getReplicas().equals(desired.getSpec().getReplicas()))
        || !writer.keepsTemplate(now, desired)
        || lacksSurge(now, desired);
  }

  private boolean lacksSurge(StatefulSet now, StatefulSet desired) {
    return RouterSurge.isLoneRouter(desired) && surge(now, desired).hasFailed();
  }

  /** The pause must precede the template, because the controller acts at once. */
  private StatefulSet withPauseForRouters(StatefulSet now, StatefulSet desired) {
    if (!RouterSurge.isRouter(now)
        || RolloutPause.isPaused(now)
        || RolloutPause.awaitedRouter(SetPods.of(now, pods), _ -> true).isEmpty()) {
      return desired;
    }
    var _ = RolloutPause.set(now, true, writer);
    return RolloutPause.paused(desired);
  }

  /** Enters a StatefulSet into the rolling update, or records why it waits and returns false. */
  private boolean admit(StatefulSet now, StatefulSet desired, boolean isDrift, Guards guards) {
    Rollout rollout = guards.rollout();
    Optional<String> veto = new RestartVeto(assessment, now).ofUpdate();
    if (veto.isPresent()) {
      hold(
          Reason.RollingOut, "waiting to update " + now.getMetadata().getName() + " " + veto.get());
      return false;
    }
    boolean interrupts = lacksSurge(now, desired) || (!isDrift && rollout.interrupts(now));
    // A StatefulSet without replicas has no pod to lose, and one that waits is checked in its turn.
    if (StatefulSetState.of(now).wanted() > 0
        && (interrupts || rollout.mayEnter(now))
        && stallIfRefused(now, guards.admission())) {
      return false;
    }
    if (!announced && interrupts) {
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

  /** Returns true, and records the obstacle, if the API server would refuse the desired pods. */
  private boolean stallIfRefused(StatefulSet set, PodAdmission admission) {
    Optional<Applied.Held> refusal = admission.ofUpdate(set.getMetadata().getName());
    stalled = stalled.or(() -> refusal);
    return refusal.isPresent();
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
