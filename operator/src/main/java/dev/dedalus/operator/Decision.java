package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.plan.PlanDrafts;
import dev.dedalus.operator.scale.ScaledSpec;
import dev.dedalus.operator.upgrade.UpgradeReport;
import dev.dedalus.operator.volumes.VolumeDecision;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of stage 2.
 *
 * @param blueprints gives the blueprint of a plan with the spec in force, or with defaults if that
 *     is unusable
 * @param isAnnounced whether the notice period is over, so that requests may be interrupted
 * @param plans must be stored before the action is applied
 */
record Decision(
    ScaledSpec scaled,
    ReconcileAction action,
    Function<PlanResource, Blueprint> blueprints,
    boolean isAnnounced,
    PlanDrafts plans,
    VolumeDecision volumes,
    SettingsInForce settings,
    Optional<UpgradeReport> upgrade) {
  Blueprint blueprint(PlanResource plan) {
    return blueprints.apply(plan);
  }

  /** The blueprint of the active plan; empty if the action leaves the workload as it is. */
  Optional<Blueprint> workload() {
    return switch (action) {
      case ReconcileAction.Apply apply -> Optional.of(blueprint(apply.plan()));
      case ReconcileAction.Migrate migrate -> Optional.of(blueprint(migrate.from()));
      case ReconcileAction.Wait _,
          ReconcileAction.Hold _,
          ReconcileAction.Recreate _,
          ReconcileAction.Commit _ ->
          Optional.empty();
    };
  }
}
