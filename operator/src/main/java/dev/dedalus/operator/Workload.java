package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.DesiredObject;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.DisruptionBudget;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.AddedNodes;
import dev.dedalus.operator.migrate.MigrationProgress;
import dev.dedalus.operator.migrate.RouterSelector;
import dev.dedalus.operator.replicas.EvictionLimits;
import dev.dedalus.operator.tls.ProtocolTls;
import dev.dedalus.operator.volumes.DeploymentIdentity;
import dev.dedalus.operator.volumes.NodeTemplates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stage 3: builds the complete objects of a protocol's workload, without I/O. */
final class Workload {
  private Workload() {}

  /** Returns the objects in the order of writing; none if the action leaves the workload alone. */
  static List<DesiredObject> build(Observation observed, Decision decision, ProtocolTls tls) {
    if (decision.workload().isEmpty()) {
      return List.of();
    }
    Blueprint active = decision.workload().orElseThrow();
    Fetched fetched = observed.fetched();
    List<HasMetadata> objects =
        decision.action() instanceof ReconcileAction.Migrate migrate
                && migrate.progress() instanceof MigrationProgress.Step step
            ? during(observed, active, decision.blueprint(migrate.to()), step)
            : DesiredObjects.of(
                active, RouterSelector.retainedRevision(fetched, active.routerSet()));
    NodeTemplates volumes = NodeTemplates.of(observed.volumes(), fetched, active);
    PodAdditions additions =
        new PodAdditions(
            DeploymentIdentity.of(fetched, observed.volumes()), active.plan().components());
    return objects.stream()
        .map(additions::complete)
        .map(new EvictionLimits(fetched.assessment(), active)::complete)
        .map(object ->
            guard(
                tls.complete(volumes.complete(object), fetched),
                tls.obstacle(object),
                observed,
                decision))
        .toList();
  }

  /** Withholds the changes of a StatefulSet that would needlessly restart or overfill its pods. */
  private static DesiredObject guard(
      HasMetadata object,
      Optional<Applied.Held> obstacle,
      Observation observed,
      Decision decision) {
    if (!(object instanceof StatefulSet desired)) {
      return new DesiredObject(object, obstacle, false, Optional.empty());
    }
    Fetched fetched = observed.fetched();
    PlanResource active = decision.action().activePlan().orElseThrow();
    MemoryGuard memory = new MemoryGuard(observed, active);
    if (!ObjectLabels.belongsTo(desired, active)) {
      return new DesiredObject(
          desired, obstacle.or(() -> memory.refusalOfTarget(desired)), false, Optional.empty());
    }
    if (decision.action() instanceof ReconcileAction.Migrate) {
      return new DesiredObject(
          memory.withoutReduction(desired),
          obstacle,
          OutgoingPods.canStay(fetched, desired),
          Optional.empty());
    }
    Optional<Applied.Held> objection = memory.objection(desired);
    return new DesiredObject(
        objection.isPresent() ? memory.withoutReduction(desired) : desired,
        obstacle,
        awaitsUpgrade(fetched, decision, desired),
        objection);
  }

  /** Whether a StatefulSet stays as an earlier operator has built it. */
  private static boolean awaitsUpgrade(Fetched fetched, Decision decision, StatefulSet desired) {
    return decision
        .upgrade()
        .filter(upgrade ->
            (upgrade.keepsTemplates(fetched.protocol()) && OutgoingPods.canStay(fetched, desired))
                || (upgrade.keepsMemory() && isRunningNode(fetched, desired)))
        .isPresent();
  }

  private static boolean isRunningNode(Fetched fetched, StatefulSet desired) {
    return desired.getSpec().getTemplate().getMetadata().getLabels().containsKey(ObjectLabels.PART)
        && fetched.ownSets().stream()
            .filter(set -> set.getMetadata().getName().equals(desired.getMetadata().getName()))
            .anyMatch(set -> StatefulSetState.of(set).wanted() > 0);
  }

  private static List<HasMetadata> during(
      Observation observed, Blueprint from, Blueprint to, MigrationProgress.Step step) {
    List<HasMetadata> both =
        new ArrayList<>(DesiredObjects.during(from, to, step.stage(), step.revision()));
    // A migration that waits or fails blocks no drain.
    if (!step.status().blocked()
        && Stream.of(MigrationStatus.Stage.Copying, MigrationStatus.Stage.StartingRouters)
            .anyMatch(step.status()::hasStage)) {
      both.addFirst(DisruptionBudget.ofLoading(to));
    }
    return new AddedNodes(from, to).limit(both, observed.fetched().ownSets(), observed.pods());
  }
}
