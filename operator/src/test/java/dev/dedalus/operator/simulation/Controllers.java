package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.ObjectStore.name;

import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Owners;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A model of the garbage collector, the protection and provisioning of claims, the StatefulSet
 * controller, the scheduler, and evictions.
 *
 * @param current the template and the revision that all pods of a StatefulSet last had, by its UID
 * @param stopping is told of each pod that stops because of the operator's StatefulSets or budgets
 */
record Controllers(
    ObjectStore store,
    Restrictions restrictions,
    Map<String, Revision> current,
    Consumer<Pod> stopping) {
  record Revision(String name, PodTemplateSpec template) {}

  void run() {
    collectGarbage();
    for (StatefulSet set : store.list(StatefulSet.class)) {
      if (!set.isMarkedForDeletion()) {
        manage(set);
      }
    }
    store.list(Pod.class).forEach(this::schedule);
    for (PersistentVolumeClaim claim : store.list(PersistentVolumeClaim.class)) {
      Map<String, Quantity> size = claim.getSpec().getResources().getRequests();
      if (claim.getStatus() == null || !size.equals(claim.getStatus().getCapacity())) {
        store.put(
            claim
                .edit()
                .editSpec()
                .withVolumeName(claim.getMetadata().getUid())
                .endSpec()
                .withNewStatus()
                .withPhase("Bound")
                .withCapacity(size)
                .endStatus()
                .build());
      }
    }
  }

  private void schedule(Pod pod) {
    if (pod.getSpec().getNodeName() != null) {
      return;
    }
    long scheduled =
        store.list(Pod.class).stream().filter(one -> one.getSpec().getNodeName() != null).count();
    Optional<String> objection = restrictions.objection(pod, scheduled);
    pod.getSpec().setNodeName(objection.isEmpty() ? "host" : null);
    pod.getStatus()
        .setConditions(
            objection.stream()
                .map(message ->
                    new PodConditionBuilder()
                        .withType("PodScheduled")
                        .withStatus("False")
                        .withReason("Unschedulable")
                        .withMessage(message)
                        .build())
                .toList());
  }

  private void collectGarbage() {
    List<HasMetadata> all = store.list(HasMetadata.class);
    Set<String> owners =
        all.stream()
            .filter(one -> !one.isMarkedForDeletion() || one instanceof PersistentVolumeClaim)
            .map(one -> one.getMetadata().getUid())
            .collect(Collectors.toSet());
    Set<String> mounted =
        store.list(Pod.class).stream()
            .flatMap(pod -> claimOf(pod).stream())
            .collect(Collectors.toSet());
    for (HasMetadata object : all) {
      List<OwnerReference> references = object.getMetadata().getOwnerReferences();
      if (object.isMarkedForDeletion()) {
        if (!mounted.contains(name(object))) {
          store.remove(object);
        }
      } else if (!references.isEmpty()
          && references.stream().noneMatch(owner -> owners.contains(owner.getUid()))) {
        store.delete(object, DeletionPropagation.BACKGROUND);
      }
    }
  }

  static Optional<String> claimOf(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> volume.getPersistentVolumeClaim() != null)
        .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
        .findFirst();
  }

  static int ordinal(HasMetadata object) {
    return Integer.parseInt(name(object).substring(name(object).lastIndexOf('-') + 1));
  }

  private List<Pod> podsOf(StatefulSet set) {
    return store.list(Pod.class).stream()
        .filter(pod -> name(pod).equals(name(set) + "-" + ordinal(pod)))
        .toList();
  }

  private void manage(StatefulSet set) {
    int replicas = set.getSpec().getReplicas();
    String revision = name(set) + "-" + Integer.toHexString(set.getSpec().getTemplate().hashCode());
    var strategy = set.getSpec().getUpdateStrategy();
    var rolling = strategy.getRollingUpdate();
    boolean mayUpdate = strategy.getType().equals("RollingUpdate");
    Revision newest = new Revision(revision, set.getSpec().getTemplate());
    Revision old = current.computeIfAbsent(set.getMetadata().getUid(), _ -> newest);
    // As in Kubernetes, a pod below the partition is created from the old template.
    int partition = rolling == null ? 0 : rolling.getPartition();
    for (int ordinal = 0; ordinal < replicas; ordinal++) {
      create(set, name(set) + "-" + ordinal, ordinal < partition ? old : newest);
    }
    for (Pod pod : podsOf(set).reversed()) {
      own(set, pod);
      // The controller does not go past a pod that it has failed to create.
      mayUpdate &= podsOf(set).size() >= replicas;
      boolean isOutdated = !hasRevision(pod, revision) && ordinal(pod) >= partition;
      if (ordinal(pod) >= replicas || (isOutdated && mayUpdate)) {
        stopping.accept(pod);
        store.remove(pod);
      }
      mayUpdate &= ordinal(pod) >= replicas || (!isOutdated && Readiness.isPodReady(pod));
    }
    if (podsOf(set).stream().filter(pod -> hasRevision(pod, revision)).count() == replicas) {
      current.put(set.getMetadata().getUid(), newest);
    }
    report(set, revision);
  }

  private void report(StatefulSet set, String revision) {
    List<Pod> pods = podsOf(set);
    int updated = (int) pods.stream().filter(pod -> hasRevision(pod, revision)).count();
    StatefulSetStatus status =
        new StatefulSetStatusBuilder()
            .withObservedGeneration(set.getMetadata().getGeneration())
            .withReplicas(pods.size())
            .withReadyReplicas((int) pods.stream().filter(Readiness::isPodReady).count())
            .withUpdatedReplicas(updated)
            .withUpdateRevision(revision)
            .withCurrentRevision(updated == pods.size() ? revision : "earlier")
            .build();
    if (!status.equals(set.getStatus())) {
      set.setStatus(status);
      store.put(set);
    }
  }

  private static boolean hasRevision(Pod pod, String revision) {
    return revision.equals(pod.getMetadata().getLabels().get(ObjectLabels.REVISION));
  }

  private void create(StatefulSet set, String name, Revision revision) {
    if (store.find(Pod.class, name).isPresent()) {
      return;
    }
    PodTemplateSpec template = revision.template();
    String namespace = set.getMetadata().getNamespace();
    PodBuilder pod =
        new PodBuilder()
            .withNewMetadataLike(template.getMetadata())
            .withName(name)
            .withNamespace(namespace)
            .addToLabels(ObjectLabels.REVISION, revision.name())
            .addToLabels("statefulset.kubernetes.io/pod-name", name)
            .endMetadata()
            .withNewSpecLike(template.getSpec())
            .endSpec()
            .withNewStatus()
            .withPhase("Pending")
            .endStatus();
    for (PersistentVolumeClaim wanted : set.getSpec().getVolumeClaimTemplates()) {
      String claim = name(wanted) + "-" + name;
      if (store
          .find(PersistentVolumeClaim.class, claim)
          .orElseGet(() ->
              store.put(
                  wanted
                      .edit()
                      .editMetadata()
                      .withName(claim)
                      .withNamespace(namespace)
                      .endMetadata()
                      .build()))
          .isMarkedForDeletion()) {
        return;
      }
      pod.editSpec()
          .addNewVolume()
          .withName(name(wanted))
          .withNewPersistentVolumeClaim(claim, false)
          .endVolume()
          .endSpec();
    }
    restrictions
        .refusal(pod.build())
        .ifPresentOrElse(
            message ->
                restrictions.failures.put(
                    set.getMetadata().getUid(), new EventBuilder().withNote(message).build()),
            () -> store.put(pod.build()));
  }

  /** Adopts a pod, and applies the retention policy to its claim. */
  private void own(StatefulSet set, Pod pod) {
    if (pod.getMetadata().getOwnerReferences().isEmpty()) {
      pod.addOwnerReference(Owners.controller(set));
    }
    claimOf(pod)
        .flatMap(claim -> store.find(PersistentVolumeClaim.class, claim))
        .ifPresent(claim -> {
          boolean deletes =
              set.getSpec()
                  .getPersistentVolumeClaimRetentionPolicy()
                  .getWhenDeleted()
                  .equals("Delete");
          if (deletes && !claim.hasOwnerReferenceFor(set)) {
            store.put(claim).addOwnerReference(Owners.controller(set));
          } else if (!deletes && claim.hasOwnerReferenceFor(set)) {
            store.put(claim).removeOwnerReference(set);
          }
        });
  }

  /** Evicts a pod, and returns false if a budget refuses. */
  boolean evict(Pod pod) {
    for (PodDisruptionBudget budget : store.list(PodDisruptionBudget.class)) {
      var spec = budget.getSpec();
      long others =
          store.list(Pod.class).stream()
              .filter(one ->
                  !name(one).equals(name(pod))
                      && selects(spec.getSelector(), one)
                      && Readiness.isPodReady(one))
              .count();
      if (spec.getMinAvailable() != null
          && selects(spec.getSelector(), pod)
          && others < spec.getMinAvailable().getIntVal()
          && (Readiness.isPodReady(pod)
              || !spec.getUnhealthyPodEvictionPolicy().equals("AlwaysAllow"))) {
        return false;
      }
    }
    stopping.accept(pod);
    store.remove(pod);
    return true;
  }

  private static boolean selects(LabelSelector selector, Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
        && selector.getMatchExpressions().stream()
            .allMatch(term ->
                switch (term.getOperator()) {
                  case "In" -> term.getValues().contains(labels.get(term.getKey()));
                  case "NotIn" -> !term.getValues().contains(labels.get(term.getKey()));
                  default -> !labels.containsKey(term.getKey());
                });
  }
}
