package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.InterruptionNotice;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.decide.PlanSelector;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.ReconcileAction.Commit.Kind;
import dev.dedalus.operator.decide.RouterResize;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.migrate.Migration;
import dev.dedalus.operator.migrate.MigrationFinalizer;
import dev.dedalus.operator.migrate.MigrationProgress;
import dev.dedalus.operator.migrate.MigrationState;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanDrafts;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.scale.ScaledSpec;
import dev.dedalus.operator.status.PlanWarnings;
import dev.dedalus.operator.upgrade.Upgrade;
import dev.dedalus.operator.upgrade.UpgradeFacts;
import dev.dedalus.operator.upgrade.UpgradeQueue;
import dev.dedalus.operator.validate.OpenAccessRefusal;
import dev.dedalus.operator.validate.ProgramChecks;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.operator.validate.Validation;
import dev.dedalus.operator.volumes.DeploymentIdentity;
import dev.dedalus.operator.volumes.StartGuard;
import dev.dedalus.operator.volumes.VolumeDecision;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stage 2: chooses what a reconcile does. It has no client, and so does no I/O. It consults the
 * memory of the planner, the autoscaler, the migrations and the upgrades, and may queue a check or
 * a search.
 */
record Decider(
    OperatorSettings settings,
    AsyncPlanner planner,
    PlanSearch search,
    Autoscaler autoscaler,
    MigrationTasks migrations,
    InterruptionNotice notice,
    ProgramChecks checks,
    UpgradeQueue upgrades,
    PlanWarnings warnings) {
  /** Returns nothing while the program is being checked. Cancels the work for earlier specs. */
  Optional<Decision> decide(Observation observed) {
    Optional<Decision> decision = validate(observed).map(validated -> decide(observed, validated));
    planner.endRound(ResourceID.fromResource(observed.protocol()));
    return decision;
  }

  private Decision decide(Observation observed, Validated validated) {
    Fetched fetched = observed.fetched();
    ProtocolResource protocol = observed.protocol();
    Upgrade upgrade = new Upgrade(upgradeFacts(observed), upgrades, validated);
    ScaledSpec scaled = autoscaler.decide(upgrade.spec(), fetched, observed.metrics());
    PlanDrafts drafts = new PlanDrafts(fetched, observed.configMaps());
    PlanStore store = new PlanStore(drafts, drafts::configMap, settings);
    VolumeDecision selected = select(observed, scaled.validated(), upgrade, drafts, store);

    SettingsInForce inForce = SettingsInForce.of(observed, scaled.validated(), selected.action());
    Function<PlanResource, Blueprint> blueprints =
        plan -> store.blueprint(protocol, plan.getSpec(), inForce.spec());
    notice.observe(protocol);
    boolean isAnnounced = notice.hasElapsed(protocol);
    ReconcileAction action = upgrade.followImage(inForce.action(), store);
    if (!inForce.isEarlier()) {
      action = RouterResize.apply(action, scaled.routers(), fetched, store);
    }
    if (action instanceof ReconcileAction.Recreate recreate && isAnnounced) {
      action =
          new ReconcileAction.Commit(
              recreate.from(), recreate.to(), recreate.loss(), Kind.RECREATE);
    } else if (action instanceof ReconcileAction.Migrate migrate) {
      action = advance(migrate, observed, blueprints);
    }
    return new Decision(
        scaled, action, blueprints, isAnnounced, drafts, selected, inForce, upgrade.report(action));
  }

  private UpgradeFacts upgradeFacts(Observation observed) {
    return new UpgradeFacts(
        observed.fetched(),
        observed.pods(),
        observed.answers(),
        settings.nodeImage(),
        warnings.unsafety(observed.fetched(), observed.configMaps()),
        observed.allProtocols());
  }

  private Optional<Validated> validate(Observation observed) {
    Fetched fetched = observed.fetched();
    Optional<Validated> validated =
        Validation.of(
                fetched,
                observed.volumes().revision(fetched),
                observed.volumes().storedPlan(fetched),
                checks)
            .map(spec -> checkIdentity(spec, fetched));
    return settings.refusesOpenProtocols()
        ? validated.map(spec -> OpenAccessRefusal.apply(spec, fetched))
        : validated;
  }

  private static Validated checkIdentity(Validated validated, Fetched fetched) {
    return DeploymentIdentity.refusal(fetched)
        .filter(_ -> validated.usableSpec().isPresent())
        .<Validated>map(message -> new Validated.Invalid(Reason.SpecInvalid, message))
        .orElse(validated);
  }

  /** Selects a plan, unless existing volumes require another plan or forbid it. */
  private VolumeDecision select(
      Observation observed,
      Validated validated,
      Upgrade upgrade,
      PlanDrafts drafts,
      PlanStore store) {
    Fetched fetched = observed.fetched();
    PlanSelector selector =
        new PlanSelector(
            planner, search, store, settings, observed.volumes().backupShards(fetched, validated));
    Supplier<ReconcileAction> selection =
        () -> upgrade.select(validated, spec -> selector.select(fetched, spec));
    return validated
        .usableSpec()
        .map(spec ->
            new StartGuard(observed.volumes(), fetched, drafts, store, spec).decide(selection))
        .orElseGet(() -> VolumeDecision.of(selection.get()));
  }

  private ReconcileAction advance(
      ReconcileAction.Migrate migrate,
      Observation observed,
      Function<PlanResource, Blueprint> blueprints) {
    if (new MigrationFinalizer(observed.fetched(), migrate.from()).isUnfinished()) {
      return migrate;
    }
    Blueprint to = blueprints.apply(migrate.to());
    MigrationState state =
        new MigrationState(observed.fetched(), migrations, blueprints.apply(migrate.from()), to);
    MigrationProgress progress =
        new Migration(state)
            .next(observed.pods(), observed.volumes().hasTerminatingClaim(to.stored()));
    return progress instanceof MigrationProgress.Transferred
        ? new ReconcileAction.Commit(
            Optional.of(migrate.from()), migrate.to(), migrate.loss(), Kind.FENCE)
        : migrate.at(progress);
  }
}
