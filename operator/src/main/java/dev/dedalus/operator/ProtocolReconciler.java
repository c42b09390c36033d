package dev.dedalus.operator;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.DesiredObject;
import dev.dedalus.operator.apply.DriftRateLimiter;
import dev.dedalus.operator.apply.InterruptionNotice;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.decide.DecisionLog;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.poll.AddressPublisher;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.status.CutoverJournal;
import dev.dedalus.operator.status.PlanWarnings;
import dev.dedalus.operator.status.StaleStatusException;
import dev.dedalus.operator.tls.ProtocolTls;
import dev.dedalus.operator.tls.TlsServices;
import dev.dedalus.operator.upgrade.UpgradeQueue;
import dev.dedalus.operator.validate.ProgramChecks;
import dev.dedalus.operator.volumes.ClaimRetention;
import dev.dedalus.operator.volumes.DeploymentIdentity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Reconciles {@code DedalusProtocol} resources: observe, decide, build, apply, report. */
@Singleton
@ControllerConfiguration(name = ProtocolReconciler.NAME, fieldManager = ObjectWriter.FIELD_MANAGER)
public final class ProtocolReconciler implements Reconciler<ProtocolResource> {
  /** The controller's name. */
  static final String NAME = "protocols";

  /** The requeue delay after an object was deleted under us; a deleted protocol is not requeued. */
  private static final Duration GONE = Duration.ofSeconds(30);

  /** The requeue delay while the cache catches up with a write that the next step depends on. */
  private static final Duration SOON = Duration.ofMillis(50);

  /** The requeue delay while the pods' first answers are awaited. The poller is usually faster. */
  private static final Duration POLLED = Duration.ofSeconds(1);

  /**
   * The requeue delay in case the planner's queue was full. A finished check causes a reconcile.
   */
  private static final Duration CHECKED = Duration.ofSeconds(10);

  private final PodPoller poller;
  private final Decider decider;
  private final Applier.Services services;
  private final Committer committer;
  private final Reporter reporter;
  private final ReconcileMetrics metrics;
  private final AddressPublisher addresses = new AddressPublisher();
  private final DecisionLog log = new DecisionLog();
  private final ActiveReconciles active = new ActiveReconciles();

  /** Creates a reconciler; {@link OperatorBeans} supplies the arguments in production. */
  public ProtocolReconciler(
      OperatorSettings settings,
      AsyncPlanner planner,
      ProgramChecks checks,
      PlanSearch search,
      MigrationTasks migrations,
      Autoscaler autoscaler,
      PodPoller poller,
      TlsServices certificates,
      InterruptionNotice notice,
      ReconcileMetrics metrics,
      InstantSource clock) {
    this.poller = poller;
    PlanWarnings warnings = new PlanWarnings();
    this.decider =
        new Decider(
            settings,
            planner,
            search,
            autoscaler,
            migrations,
            notice,
            checks,
            new UpgradeQueue(settings.concurrentUpgrades()),
            warnings);
    this.services =
        new Applier.Services(
            settings, migrations, certificates, new DriftRateLimiter(clock), clock);
    this.committer = new Committer(migrations, clock);
    this.reporter = new Reporter(metrics, notice.period(), clock, warnings);
    this.metrics = metrics;
  }

  @Override
  public List<EventSource<?, ProtocolResource>> prepareEventSources(
      EventSourceContext<ProtocolResource> context) {
    SimpleInboundEventSource<ProtocolResource> finished = new SimpleInboundEventSource<>("plans");
    decider.planner().listen(finished::propagateEvent);
    decider.migrations().listen(finished::propagateEvent);
    poller.listen(finished::propagateEvent);
    var deletions =
        new ProtocolDeletions(deleted -> {
          decider.planner().forget(ResourceID.fromResource(deleted));
          decider.upgrades().forget(deleted);
        });
    return Informers.with(List.of(finished, deletions, metrics.lifecycle()), context);
  }

  @Override
  public UpdateControl<ProtocolResource> reconcile(
      ProtocolResource protocol, Context<ProtocolResource> context) {
    return active.run(() -> reconcileOnce(protocol, context)).orElseGet(UpdateControl::noUpdate);
  }

  /** Starts no further reconcile, and returns whether the running ones have finished in time. */
  boolean drain(Duration limit) {
    return active.drain(limit);
  }

  private UpdateControl<ProtocolResource> reconcileOnce(
      ProtocolResource protocol, Context<ProtocolResource> context) {
    ObjectWriter writer = new ObjectWriter(context, protocol);
    try (var _ = metrics.start(protocol)) {
      return runStages(protocol, context, writer);
    } catch (StaleStatusException changed) {
      return skip(protocol, "the status has changed in the meantime", SOON);
    } catch (KubernetesClientException error) {
      if (ApiErrors.isGone(error)) {
        return skip(protocol, "an object or the namespace is being deleted", GONE);
      }
      throw error;
    } finally {
      metrics.wrote(protocol, writer.written().size());
      log.wrote(protocol, writer.written());
      // The protocol may have been deleted before this reconcile asked the planner.
      ResourceID id = ResourceID.fromResource(protocol);
      if (!context.getPrimaryCache().contains(id)) {
        decider.planner().forget(id);
      }
    }
  }

  private UpdateControl<ProtocolResource> runStages(
      ProtocolResource protocol, Context<ProtocolResource> context, ObjectWriter writer) {
    Observation observed = Observation.of(protocol, context, poller);
    addresses.publish(context.getClient(), ResourceID.fromResource(protocol), observed.pods());
    if (Fetch.isStale(observed.fetched(), context.getClient())) {
      return skip(protocol, "the cache is behind the API server", SOON);
    }
    if (CutoverJournal.abortInterrupted(protocol, observed.volumes()::cutoverAttempt, context)) {
      return skip(protocol, "an interrupted cutover was aborted first", SOON);
    }
    if (!observed.orphans().isEmpty()) {
      // A decision would take the orphans' pods and certificates for missing.
      observed.orphans().forEach(writer::adopt);
      return skip(protocol, "objects without an owner were adopted first", SOON);
    }
    // An edit that protects data waits for no pod, and for no check of the program.
    ClaimRetention.correct(observed.fetched(), observed.volumes(), writer);
    if (observed.answers().isAwaited()) {
      return skip(protocol, "the pods have not been polled yet", POLLED);
    }

    Decision decision = decider.decide(observed).orElse(null);
    if (decision == null) {
      return skip(protocol, "the program has not been checked yet", CHECKED);
    }
    log.decided(protocol, decision.action());

    Applier applier = new Applier(services, context, writer, observed, decision);
    applier.storePlans();
    if (decision.action() instanceof ReconcileAction.Commit commit) {
      if (committer.commit(
          observed.fetched(),
          context,
          commit,
          decision.blueprint(commit.to()),
          applier.volumes())) {
        log.committed(protocol, commit.to());
      }
      return UpdateControl.<ProtocolResource>noUpdate().rescheduleAfter(SOON);
    }
    ProtocolTls tls = applier.storeCertificates();

    List<DesiredObject> workload = Workload.build(observed, decision, tls);
    Applier.Outcome outcome = applier.apply(workload, tls);
    Optional<String> deployment =
        decision.workload().map(_ -> DeploymentIdentity.of(observed.fetched(), observed.volumes()));
    return reporter.report(context, writer, decision, outcome, deployment);
  }

  @Override
  public ErrorStatusUpdateControl<ProtocolResource> updateErrorStatus(
      ProtocolResource protocol, Context<ProtocolResource> context, Exception failure) {
    return active
        .run(() -> reporter.failure(protocol, context, failure))
        .orElseGet(ErrorStatusUpdateControl::noStatusUpdate);
  }

  private UpdateControl<ProtocolResource> skip(
      ProtocolResource protocol, String why, Duration delay) {
    log.skipped(protocol, why);
    return UpdateControl.<ProtocolResource>noUpdate().rescheduleAfter(delay);
  }
}
