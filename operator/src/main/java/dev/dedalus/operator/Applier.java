package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.DesiredObject;
import dev.dedalus.operator.apply.DriftRateLimiter;
import dev.dedalus.operator.apply.Fingerprint;
import dev.dedalus.operator.apply.Inventory;
import dev.dedalus.operator.apply.ObjectApplier;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.apply.PodAdmission;
import dev.dedalus.operator.apply.RecreateStrategy;
import dev.dedalus.operator.apply.RolloutPause;
import dev.dedalus.operator.backup.BackupSuspension;
import dev.dedalus.operator.backup.ProtocolBackups;
import dev.dedalus.operator.build.BackupJobs;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.ObjectNames;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.migrate.MigrationFinalizer;
import dev.dedalus.operator.migrate.MigrationProgress;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.replicas.EvictionLimits;
import dev.dedalus.operator.tls.ProtocolTls;
import dev.dedalus.operator.tls.TlsServices;
import dev.dedalus.operator.volumes.ProtocolVolumes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Stage 4: executes a decision through one {@link ObjectWriter}, in this order.
 *
 * <ol>
 *   <li>Plans and their ConfigMaps, which everything else refers to.
 *   <li>The volume record, before a node can acknowledge a write.
 *   <li>Certificates and access rules, before a pod mounts them.
 *   <li>The workload, with StatefulSets last, and then the deletion of surplus objects.
 *   <li>Claims, and the records of volumes that no plan uses any more.
 *   <li>The CronJob and the Jobs of backups, after their permissions.
 * </ol>
 */
final class Applier {
  private final Services services;
  private final Context<ProtocolResource> context;
  private final ObjectWriter writer;
  private final Observation observed;
  private Fetched fetched;
  private final Decision decision;
  private final PlanStore store;
  private final ProtocolVolumes volumes;

  /** What the appliers of all reconciles share. */
  record Services(
      OperatorSettings settings,
      MigrationTasks migrations,
      TlsServices certificates,
      DriftRateLimiter drift,
      InstantSource clock) {}

  /** The results for the report stage. */
  record Outcome(
      Applied workload,
      Optional<Inventory> inventory,
      ProtocolTls tls,
      ProtocolVolumes.Report volumes,
      ProtocolBackups.Report backups) {}

  Applier(
      Services services,
      Context<ProtocolResource> context,
      ObjectWriter writer,
      Observation observed,
      Decision decision) {
    this.services = services;
    this.context = context;
    this.writer = writer;
    this.observed = observed;
    this.fetched = observed.fetched();
    this.decision = decision;
    this.store = new PlanStore(writer::write, decision.plans()::configMap, services.settings());
    this.volumes =
        new ProtocolVolumes(
            context,
            writer,
            fetched,
            observed.volumes(),
            decision.action().activePlan(),
            decision.blueprints(),
            services.clock());
  }

  /** Steps 1 and 2. A commit needs no more. */
  void storePlans() {
    decision.plans().store(writer::write);
    decision.settings().record(decision.action(), writer);
    volumes.prepare(decision.volumes());
  }

  ProtocolVolumes volumes() {
    return volumes;
  }

  /** Step 3. It precedes the build stage, because a pod may mount only a Secret that was stored. */
  ProtocolTls storeCertificates() {
    return ProtocolTls.advance(
        services.certificates(),
        context,
        writer,
        fetched,
        observed.pods(),
        observed.answers(),
        decision.action(),
        services.settings().nodeImage());
  }

  /** Steps 4 to 6. */
  Outcome apply(List<DesiredObject> workload, ProtocolTls tls) {
    decision
        .action()
        .activePlan()
        .filter(_ -> !(decision.action().verdict() instanceof Verdict.Hibernated))
        .ifPresent(plan ->
            new MigrationFinalizer(fetched, plan)
                .liftFences(context.getClient(), services.migrations(), decision.blueprint(plan)));
    fetched =
        fetched.withObjects(
            RolloutPause.update(
                fetched, observed.volumes().activePlan(fetched), observed.pods(), writer));
    Applied applied =
        switch (decision.action()) {
          case ReconcileAction.Wait _, ReconcileAction.Commit _ -> Applied.NOTHING;
          case ReconcileAction.Hold hold -> hold(hold.plan());
          case ReconcileAction.Apply apply -> update(apply.plan(), workload);
          case ReconcileAction.Recreate recreate -> announce(recreate);
          case ReconcileAction.Migrate migrate -> migrate(migrate, workload);
        };
    ProtocolVolumes.Report claims =
        volumes.maintain(decision.action(), applied, observed.pods(), observed.answers());
    ProtocolBackups.Report backups =
        new ProtocolBackups(context, fetched.protocol(), writer, services.clock())
            .advance(
                decision
                    .workload()
                    .map(active -> new BackupJobs(active, services.settings().operatorImage())));
    Optional<Inventory> inventory = decision.workload().map(_ -> Inventory.of(workload));
    return new Outcome(applied, inventory, tls, claims, backups);
  }

  /**
   * Writes only the disruption budgets, and what a hibernation or an interrupted migration needs.
   */
  private Applied hold(PlanResource plan) {
    if (decision.action().verdict() instanceof Verdict.Hibernated) {
      return hibernate(plan);
    }
    if (Hibernation.hasStopped(fetched)) {
      return Applied.NOTHING;
    }
    updateBudgets(decision.blueprint(plan));
    boolean isPaused = decision.action().verdict() instanceof Verdict.Paused;
    return new MigrationFinalizer(fetched, plan)
        .keepServing(context.getClient(), writer, store, services.migrations(), isPaused);
  }

  /**
   * The budgets depend only on the plan and its assessment. Manual changes stay until those change.
   */
  private void updateBudgets(Blueprint active) {
    Map<String, HasMetadata> actual =
        fetched.objects().stream()
            .filter(PodDisruptionBudget.class::isInstance)
            .collect(Collectors.toMap(budget -> budget.getMetadata().getName(), budget -> budget));
    EvictionLimits limits = new EvictionLimits(fetched.assessment(), active);
    boolean isMigrating =
        fetched.ownSets().stream().anyMatch(MigrationFinalizer::isMigrationTarget);
    for (HasMetadata budget : DesiredObjects.budgets(active)) {
      HasMetadata desired = writer.stamp(limits.complete(budget));
      HasMetadata now = actual.get(desired.getMetadata().getName());
      if (now == null ? isMigrating : writer.owns(now) && !Fingerprint.isSame(now, desired)) {
        writer.write(desired);
      }
    }
    Optional.ofNullable(actual.get(new ObjectNames(active.protocol()).loading()))
        .filter(budget -> writer.owns(budget) && !budget.isMarkedForDeletion())
        .ifPresent(writer::delete);
  }

  private Applied hibernate(PlanResource plan) {
    if (plan.getSpec().wasMigrated()) {
      // With this record, the nodes start without waiting for the operator to release them.
      store.recordStateTransferred(fetched, plan, decision.blueprint(plan));
    }
    services.migrations().transfer().abandon(ResourceID.fromResource(fetched.protocol()));
    BackupSuspension.apply(context, fetched.protocol(), writer);
    return new Hibernation(fetched, plan, writer).advance();
  }

  /** Updates the active plan's objects, and finishes the change that made the plan active. */
  private Applied update(PlanResource plan, List<DesiredObject> workload) {
    if (plan.getSpec().wasMigrated()) {
      Applied applied = write(plan, workload, Inventory.of(workload).wasComplete(plan));
      return new MigrationFinalizer(fetched, plan)
          .complete(
              context.getClient(), writer, store, services.migrations(), decision.blueprint(plan))
          .map(failure -> applied.waiting(new Applied.Held(Reason.Moving, failure)))
          .orElse(applied);
    }
    if (hasPodsOfPreviousPlan(plan)) {
      Applied deleted =
          new RecreateStrategy(writer, decision.isAnnounced())
              .run(fetched.ownSets(), plan.getMetadata().getName());
      if (deleted.held().isPresent()) {
        return deleted;
      }
    }
    services.migrations().transfer().abandon(ResourceID.fromResource(fetched.protocol()));
    return write(plan, workload, Inventory.of(workload).wasComplete(plan));
  }

  private boolean hasPodsOfPreviousPlan(PlanResource plan) {
    return fetched.ownSets().stream()
        .anyMatch(set ->
            !ObjectLabels.belongsTo(set, plan) && !MigrationFinalizer.isMigrationTarget(set));
  }

  private Applied announce(ReconcileAction.Recreate recreate) {
    recreate.from().ifPresent(this::hold);
    List<HasMetadata> next = DesiredObjects.of(decision.blueprint(recreate.to()));
    Optional<Applied.Held> refusal =
        new PodAdmission(context.getClient(), observed.pods(), next).ofRecreate();
    if (refusal.isPresent()) {
      // Without an announcement, the change is never committed.
      return Applied.NOTHING.waiting(refusal.get());
    }
    return Applied.held(
        Reason.InterruptionAhead,
        RecreateStrategy.announcement(recreate.to().getMetadata().getName())
            + recreate.loss().map(loss -> "; this discards " + loss).orElse(""));
  }

  private Applied migrate(ReconcileAction.Migrate migrate, List<DesiredObject> workload) {
    if (migrate.progress() instanceof MigrationProgress.Step step) {
      step.task().accept(context.getClient());
      return write(migrate.from(), workload, false)
          .waiting(new Applied.Held(Reason.Moving, step.message()))
          .during(step.status());
    }
    String message =
        "finishing the change to plan "
            + migrate.from().getMetadata().getName()
            + " before the next migration begins";
    return update(migrate.from(), workload).waiting(new Applied.Held(Reason.Moving, message));
  }

  private Applied write(PlanResource plan, List<DesiredObject> workload, boolean wasComplete) {
    return new ObjectApplier(
            writer,
            services.drift(),
            decision.isAnnounced(),
            plan.getSpec().current(),
            new MigrationFinalizer(fetched, plan).objects(),
            observed.pods(),
            fetched.problems(),
            fetched.assessment())
        // A hibernation has deleted the disruption budgets, which is no drift.
        .run(workload, wasComplete && fetched.protocol().getStatus().hibernation().isEmpty());
  }
}
