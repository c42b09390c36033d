package dev.dedalus.operator.build;

import dev.dedalus.crds.Durability;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds all objects of a protocol except the plan and its ConfigMap. */
public final class DesiredObjects {
  /** The annotation of a StatefulSet that was created as the target of a migration. */
  public static final String MOVING = "dedalus.dev/moving";

  private DesiredObjects() {}

  /**
   * The objects of both plans during a migration. Disruption budgets, and objects that have the
   * same name in both plans, are those of the old plan. A NetworkPolicy of that kind allows the
   * connections of both plans, so that the new pods can connect before the cutover.
   *
   * @param revision see {@link #of(Blueprint, String)}
   */
  public static List<HasMetadata> during(
      Blueprint now, Blueprint next, MigrationStage stage, String revision) {
    if (stage == MigrationStage.WITHDRAWN) {
      return of(now, revision);
    }
    Map<String, HasMetadata> objects = new LinkedHashMap<>();
    of(now, revision).forEach(object -> objects.put(key(object), object));
    TransferPolicies.ofMigration(now, next).forEach(policy -> objects.put(key(policy), policy));
    for (NetworkPolicy policy : policies(next)) {
      objects.computeIfPresent(
          key(policy), (_, old) -> NetworkPolicies.union((NetworkPolicy) old, policy));
    }
    for (HasMetadata object : of(next)) {
      boolean waits =
          stage == MigrationStage.NODES && object.getMetadata().getName().equals(next.routerSet());
      // A pod with a budget beside that for loading would make a drain fail instead of wait.
      if (!waits && !(object instanceof PodDisruptionBudget)) {
        objects.putIfAbsent(key(object), object instanceof StatefulSet set ? moving(set) : object);
      }
    }
    return List.copyOf(objects.values());
  }

  private static String key(HasMetadata object) {
    return object.getKind() + "/" + object.getMetadata().getName();
  }

  /** Marks a target. Its volumes are useless after a rollback, so they are deleted with it. */
  private static StatefulSet moving(StatefulSet set) {
    StatefulSetBuilder moving =
        new StatefulSetBuilder(set).editMetadata().addToAnnotations(MOVING, "true").endMetadata();
    return set.getSpec().getVolumeClaimTemplates().isEmpty()
        ? moving.build()
        : moving
            .editSpec()
            .editPersistentVolumeClaimRetentionPolicy()
            .withWhenDeleted(Durability.WhenDeleted.Delete.name())
            .endPersistentVolumeClaimRetentionPolicy()
            .endSpec()
            .build();
  }

  /** The objects in the order of writing. StatefulSets come last, after everything they need. */
  public static List<HasMetadata> of(Blueprint blueprint) {
    return of(blueprint, "");
  }

  /**
   * Like {@link #of(Blueprint)}, with a narrower client Service.
   *
   * @param revision the Service selects only routers of this revision; empty selects all
   */
  public static List<HasMetadata> of(Blueprint blueprint, String revision) {
    List<HasMetadata> objects = new ArrayList<>();
    objects.add(PodServiceAccount.of(blueprint));
    objects.add(PeerService.of(blueprint));
    objects.add(ClientService.of(blueprint, revision));
    objects.addAll(policies(blueprint));
    objects.addAll(TransferPolicies.ofJobs(blueprint));
    objects.addAll(budgets(blueprint));
    for (PlannedPart part : blueprint.plan().components()) {
      Stream.iterate(0, instance -> instance < part.instances(), instance -> instance + 1)
          .forEach(instance -> objects.add(NodeStatefulSet.of(blueprint, part, instance)));
    }
    objects.add(RouterStatefulSet.of(blueprint));
    return objects;
  }

  private static List<NetworkPolicy> policies(Blueprint blueprint) {
    return NetworkPolicies.of(blueprint).stream()
        .map(policy -> MeshPolicy.extend(policy, blueprint.spec().mesh()))
        .toList();
  }

  /** The disruption budgets of the routers and of each component, in that order. */
  public static List<HasMetadata> budgets(Blueprint blueprint) {
    List<HasMetadata> budgets = new ArrayList<>();
    budgets.add(DisruptionBudget.ofRouters(blueprint));
    blueprint.plan().components().stream()
        .map(PlannedPart::component)
        .distinct()
        .forEach(component -> budgets.addAll(DisruptionBudget.of(blueprint, component)));
    return budgets;
  }
}
