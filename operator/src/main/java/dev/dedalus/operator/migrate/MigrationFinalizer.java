package dev.dedalus.operator.migrate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.CutoverStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.NodeVolume;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.Contact;
import dev.dedalus.operator.validate.Validation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Completes or rolls back a live migration, given the plan that is active: releases the new nodes,
 * cleans up after the previous plan, and removes the routers of an abandoned migration.
 */
public record MigrationFinalizer(Fetched fetched, PlanResource plan) {

  /**
   * Releases the new nodes until all are ready. Then marks the previous plan's volumes for deletion
   * with their pods, whatever the spec says, because their state is outdated.
   *
   * @return what the migration still waits for, other than pods
   */
  public Optional<String> complete(
      KubernetesClient client,
      ObjectWriter writer,
      PlanStore store,
      MigrationTasks tasks,
      Blueprint blueprint) {
    store.recordStateTransferred(fetched, plan, blueprint);
    Optional<String> handover = handOver(client, writer, tasks, blueprint);
    String release = "release/" + blueprint.move();
    if (!isReady() && !tasks.hasSucceeded(release)) {
      tasks.startUrgent(protocol(), release, () -> tasks.transfer().release(client, blueprint));
      return tasks
          .failure(release)
          .map(cause ->
              "retrying to start the nodes of plan " + blueprint.planName() + " (" + cause + ")")
          .or(() -> handover);
    }
    tasks.transfer().abandon(protocol());
    if (hasTakenOver()) {
      fetched.ownSets().stream()
          .filter(set -> isOfPreviousPlan(set) && !deletesItsVolumes(set))
          .forEach(set -> writer.setClaimRetention(set, Durability.WhenDeleted.Delete));
    }
    return handover;
  }

  /** Lets the old routers forward their requests, and returns until when if the spec keeps them. */
  private Optional<String> handOver(
      KubernetesClient client, ObjectWriter writer, MigrationTasks tasks, Blueprint blueprint) {
    Optional<String> awaited = Optional.empty();
    for (StatefulSet set : RouterSelector.routers(fetched)) {
      if (isOfPreviousPlan(set)) {
        // A router that restarts needs the command again, and changes the version of its set.
        String key =
            "forward/"
                + blueprint.move()
                + (isHandingOver(set) ? "/" + set.getMetadata().getResourceVersion() : "");
        tasks.startUrgent(
            protocol(), key, () -> tasks.transfer().fencing().forward(client, blueprint));
        if (isHandingOver(set)) {
          awaited = new RouterHandover(fetched, set).advance(writer, tasks.now());
        }
      }
    }
    return awaited;
  }

  private boolean isHandingOver(StatefulSet set) {
    return isOfPreviousPlan(set) && new RouterHandover(fetched, set).isWanted();
  }

  /** Lets the plan's nodes run again if the latest cutover has been aborted. */
  public void liftFences(KubernetesClient client, MigrationTasks tasks, Blueprint blueprint) {
    CutoverStatus last = fetched.protocol().getStatus().cutover();
    if (last != null
        && last.is(CutoverStatus.State.Aborted)
        && last.sourcePlan().equals(blueprint.planName())) {
      String key = "lift/" + fetched.protocol().getMetadata().getUid() + "/" + last.attempt();
      tasks.startUrgent(
          protocol(),
          key,
          () -> tasks.transfer().fencing().lift(client, blueprint, last.attempt()));
    }
  }

  /**
   * Whether the change that made this plan active still needs work. No other migration may begin
   * until then: the nodes may still be waiting for their release.
   */
  public boolean isUnfinished() {
    return fetched.setsOf(plan).isEmpty()
        || fetched.ownSets().stream()
            .anyMatch(set ->
                ObjectLabels.belongsTo(set, plan)
                    ? isMigrationTarget(set)
                    : !isMigrationTarget(set) && !set.isMarkedForDeletion());
  }

  /**
   * Keeps clients served while the spec is unusable or paused. An uncommitted migration is rolled
   * back as far as clients can tell, and a committed one is completed.
   *
   * @param isPaused whether only the changes made by a migration may be touched
   * @return a held result until all nodes have been released and are ready
   */
  public Applied keepServing(
      KubernetesClient client,
      ObjectWriter writer,
      PlanStore store,
      MigrationTasks tasks,
      boolean isPaused) {
    ProtocolResource protocol = fetched.protocol();
    Blueprint blueprint =
        store.blueprint(protocol, plan.getSpec(), Validation.specOrDefaults(protocol));
    if (!isPaused || hasUnfinishedRouterSwitch()) {
      restoreRouters(writer, blueprint);
    }
    if (!plan.getSpec().wasMigrated() || isReady()) {
      tasks.transfer().abandon(protocol());
      return handOver(client, writer, tasks, blueprint)
          .map(awaited -> Applied.held(Reason.Moving, awaited))
          .orElse(Applied.NOTHING);
    }
    Optional<String> pending = complete(client, writer, store, tasks, blueprint);

    return Applied.held(Reason.Moving, pending.orElse("waiting for the nodes to become ready"));
  }

  /** The old routers outlast the annotations of the new StatefulSets by at least one reconcile. */
  private boolean hasUnfinishedRouterSwitch() {
    return fetched.ownSets().stream().anyMatch(MigrationFinalizer::isMigrationTarget)
        || RouterSelector.routers(fetched).stream().anyMatch(this::isOfPreviousPlan);
  }

  private void restoreRouters(ObjectWriter writer, Blueprint blueprint) {
    String routers = blueprint.routerSet();
    // Operators up to 0.6.0 could stop the routers for a cutover, and be replaced before its end.
    fetched.ownSets().stream()
        .filter(set -> set.getMetadata().getName().equals(routers))
        .filter(set -> Objects.equals(set.getSpec().getReplicas(), 0))
        .forEach(set -> writer.patch(set, blueprint.plan().routers(), "spec", "replicas"));
    RouterSelector.otherRouters(fetched, routers).stream()
        .filter(
            set -> (isMigrationTarget(set) || isRetiredRouters(set)) && !set.isMarkedForDeletion())
        .forEach(writer::delete);
    if (RouterSelector.isNarrowed(fetched)
        && RouterSelector.retainedRevision(fetched, routers).isEmpty()) {
      ObjectNode allRouters =
          JsonNodeFactory.instance
              .objectNode()
              .putNull(ObjectLabels.MOVE)
              .putNull(ObjectLabels.REVISION);
      RouterSelector.service(fetched)
          .ifPresent(service -> writer.patch(service, allRouters, "spec", "selector"));
    }
  }

  private ResourceID protocol() {
    return ResourceID.fromResource(fetched.protocol());
  }

  /** The existing objects, except old StatefulSets that must stay until the new ones are ready. */
  public List<HasMetadata> objects() {
    return fetched.objects().stream()
        .filter(object ->
            !(object instanceof StatefulSet set)
                || !isOfPreviousPlan(set)
                || isRetiredRouters(set)
                || (hasTakenOver()
                    && !isHandingOver(set)
                    && deletesItsVolumes(set)
                    && StatefulSetState.of(set).isSeen()))
        .toList();
  }

  /**
   * Whether these are old routers that may stop, because the Service has the new ones. They do not
   * wait for the new nodes: an old router that restarts would no longer forward its requests.
   */
  private boolean isRetiredRouters(StatefulSet set) {
    return isOfPreviousPlan(set)
        && RouterSelector.routers(fetched).contains(set)
        && !isHandingOver(set)
        && !RouterSelector.isNarrowed(fetched);
  }

  /** Whether a StatefulSet belongs to the plan that this one was migrated from. */
  private boolean isOfPreviousPlan(StatefulSet set) {
    return plan.getSpec().wasMigrated()
        && !ObjectLabels.belongsTo(set, plan)
        && !isMigrationTarget(set);
  }

  private static boolean deletesItsVolumes(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().isEmpty() || NodeVolume.isDeletedWith(set);
  }

  /** Blocked nodes run on their copies, and the next migration may be their repair. */
  private boolean hasTakenOver() {
    Assessment assessment = fetched.assessment();
    return (isReady() || fetched.areBlocked(fetched.setsOf(plan)))
        && !assessment.groups().isEmpty()
        && assessment.isDataSafe()
        && assessment.podsWith(Contact.ISOLATED).isEmpty();
  }

  private boolean isReady() {
    List<StatefulSet> sets = fetched.setsOf(plan);
    return !sets.isEmpty()
        && sets.stream()
            .allMatch(set -> StatefulSetState.of(set).isSettled() && !isStoppedNode(set));
  }

  private static boolean isStoppedNode(StatefulSet set) {
    return StatefulSetState.of(set).wanted() == 0
        && set.getSpec().getSelector().getMatchLabels().containsKey(ObjectLabels.COMPONENT);
  }

  /** Whether a StatefulSet belongs to the target of a migration that has not been committed. */
  public static boolean isMigrationTarget(StatefulSet set) {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(DesiredObjects.MOVING);
  }
}
