package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.status.PlanStatusWriter;
import dev.dedalus.operator.status.PlanWarnings;
import dev.dedalus.operator.status.ProtocolStatusWriter;
import dev.dedalus.operator.status.RequeuePolicy;
import dev.dedalus.operator.tls.ProtocolTls;
import dev.dedalus.operator.tls.TlsReport;
import dev.dedalus.operator.upgrade.UpgradeReport;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stage 5: writes the statuses and events, updates the metrics, and schedules the next reconcile.
 */
record Reporter(
    ReconcileMetrics metrics, Duration noticePeriod, InstantSource clock, PlanWarnings warnings) {
  UpdateControl<ProtocolResource> report(
      Context<ProtocolResource> context,
      ObjectWriter writer,
      Decision decision,
      Applier.Outcome outcome,
      Optional<String> deployment) {
    Fetched fetched = outcome.volumes().fetched();
    ReconcileAction action = decision.action();
    ProtocolTls tls = outcome.tls();
    new PlanStatusWriter(context, writer)
        .write(action, outcome.inventory(), outcome.workload().complete());
    ProtocolStatus status =
        new ProtocolStatusWriter(fetched.protocol(), context, clock)
            .write(
                fetched,
                decision.scaled(),
                action,
                tls.amend(action, outcome.volumes().applied()),
                tls.report(),
                decision.upgrade(),
                built ->
                    outcome
                        .backups()
                        .addTo(deployment.map(built::withDeployment).orElse(built))
                        .withInitializedVolumes(outcome.volumes().initialized()));

    warnings
        .report(fetched, context.getSecondaryResources(ConfigMap.class))
        .ifPresent(
            event -> new EventWriter(context.getClient(), clock).write(fetched.protocol(), event));
    updateMetrics(fetched.protocol(), status, context);

    UpdateControl<ProtocolResource> control = UpdateControl.noUpdate();
    Optional<Duration> delay =
        RequeuePolicy.of(
            status,
            outcome.workload(),
            fetched.program(),
            decision.scaled().validated().isAutoscaled(),
            noticePeriod);
    Stream.of(
            delay,
            RequeuePolicy.of(fetched.assessment()),
            tls.report().flatMap(TlsReport::nextCheck),
            decision.upgrade().flatMap(UpgradeReport::nextCheck),
            outcome.backups().nextCheck())
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder())
        .ifPresent(control::rescheduleAfter);
    return control;
  }

  ErrorStatusUpdateControl<ProtocolResource> failure(
      ProtocolResource protocol, Context<ProtocolResource> context, Exception failure) {
    metrics.failed(protocol);
    ErrorStatusUpdateControl<ProtocolResource> update =
        new ProtocolStatusWriter(protocol, context, clock).errorUpdate(failure);
    updateMetrics(protocol, update.getResource().orElse(protocol).getStatus(), context);
    return update;
  }

  private void updateMetrics(
      ProtocolResource protocol, ProtocolStatus status, Context<ProtocolResource> context) {
    metrics.observed(
        protocol,
        status,
        context
            .getSecondaryResourcesAsStream(PlanResource.class)
            .filter(plan -> plan.getMetadata().getName().equals(status.activePlan()))
            .findFirst(),
        context.getSecondaryResourcesAsStream(StatefulSet.class).toList());
  }
}
