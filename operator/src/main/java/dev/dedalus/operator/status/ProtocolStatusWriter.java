package dev.dedalus.operator.status;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.apply.Truncation;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.PodZones;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.scale.GoalReport;
import dev.dedalus.operator.scale.ScaledSpec;
import dev.dedalus.operator.tls.TlsReport;
import dev.dedalus.operator.upgrade.UpgradeReport;
import dev.dedalus.operator.validate.LossPermissions;
import dev.dedalus.operator.validate.ProgramSummary;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Writes a protocol's status, preceded by the events that describe the change. */
public final class ProtocolStatusWriter {
  private static final int WRITE_ATTEMPTS_MAX = 3;

  private final ProtocolResource protocol;
  private final Context<ProtocolResource> context;
  private final InstantSource clock;
  private final EventWriter events;

  /** Creates a writer for one reconcile. */
  public ProtocolStatusWriter(
      ProtocolResource protocol, Context<ProtocolResource> context, InstantSource clock) {
    this.protocol = protocol;
    this.context = context;
    this.clock = clock;
    this.events = new EventWriter(context.getClient(), clock);
  }

  /** Computes the status after an action, writes it if it has changed, and returns it. */
  public ProtocolStatus write(
      Fetched fetched,
      ScaledSpec scaled,
      ReconcileAction action,
      Applied applied,
      Optional<TlsReport> tls,
      Optional<UpgradeReport> upgrade,
      UnaryOperator<ProtocolStatus> addBackups) {
    Function<List<StatefulSet>, ProtocolStatus> build =
        sets ->
            build(
                StatusInputs.of(fetched, scaled.validated(), action, applied, sets, exposure(tls)),
                tls,
                scaled.goal(),
                upgrade,
                scaled.validated() instanceof Validated.Valid valid
                    ? Optional.of(valid.program())
                    : Optional.empty(),
                addBackups);
    ProtocolStatus status = build.apply(sets());
    if (isReady(status) && !isReady(protocol.getStatus())) {
      status = build.apply(TerminatingPods.exclude(context.getClient(), protocol, sets()));
    }
    scaled.event().ifPresent(event -> events.write(protocol, event));
    if (action instanceof ReconcileAction.Migrate migrate
        && StatusEvents.startsMigration(protocol.getStatus(), status)) {
      migrate
          .ruleWarning()
          .ifPresent(warning ->
              events.write(protocol, new ProtocolEvent(EventReason.ReplicasMayDiverge, warning)));
    }
    writeEvents(
        status,
        applied,
        fetched.problems(),
        action instanceof ReconcileAction.Migrate migrate ? migrate.split() : Optional.empty());
    if (hasChanged(status)) {
      // Not left to the SDK, which would log an error and retry if the protocol is gone by now.
      var _ = replace(protocol, status, context);
    }
    return status;
  }

  /**
   * Commits a change of plan by making its target the active plan. There is no way back after this
   * write. A later reconcile reads it, and replaces the pods.
   */
  public void commit(ReconcileAction.Commit change) {
    ProtocolStatus status = committed(protocol, change, clock.instant());
    writeEvents(status, Applied.NOTHING, List.of(), Optional.empty());
    var _ = replace(protocol, status, context);
  }

  static ProtocolStatus committed(
      ProtocolResource protocol, ReconcileAction.Commit change, Instant time) {
    String name = change.to().getMetadata().getName();
    Instant now = time.truncatedTo(ChronoUnit.SECONDS);
    Optional<String> message =
        change
            .loss()
            .map(state -> "at " + now + ", the change to plan " + name + " discarded " + state)
            .map(text -> Truncation.toCharacters(text, Condition.MESSAGE_MAX));
    ProtocolStatus status = protocol.getStatus().committed(name, message.orElse(null));
    LossPermissions permissions = new LossPermissions(protocol);
    return switch (change.kind()) {
      case RECREATE -> change.loss().isPresent() ? permissions.afterRecreate(status) : status;
      case FENCE ->
          permissions.afterMigration(
              status, change.from().orElseThrow().getSpec().plan(), change.to().getSpec().plan());
    };
  }

  /**
   * Writes a status, and returns the protocol as it is afterwards. The write is conditional, so an
   * operator that has lost its lease cannot undo a commit or an abort.
   *
   * @throws StaleStatusException if the status has changed since it was read
   */
  static ProtocolResource replace(
      ProtocolResource protocol, ProtocolStatus status, Context<ProtocolResource> context) {
    ProtocolResource current = protocol;
    for (int attempt = 1; ; attempt++) {
      try {
        return context.resourceOperations().serverSideApplyPrimaryStatus(patch(current, status));
      } catch (KubernetesClientException refusal) {
        if (refusal.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw refusal;
        }
        // A change of the spec or the metadata does not invalidate what this reconcile has done.
        current =
            Fetch.live(protocol, context.getClient())
                .filter(live -> live.getMetadata().getUid().equals(protocol.getMetadata().getUid()))
                .filter(live -> !differ(live.getStatus(), protocol.getStatus(), context))
                .orElseThrow(() -> new StaleStatusException(refusal));
        if (attempt == WRITE_ATTEMPTS_MAX) {
          throw new StaleStatusException(refusal);
        }
      }
    }
  }

  /** The status update for a reconcile that threw. The SDK writes it and retries with backoff. */
  public ErrorStatusUpdateControl<ProtocolResource> errorUpdate(Exception failure) {
    ProtocolStatus before = protocol.getStatus();
    StatusInputs inputs =
        new StatusInputs(
            before,
            protocol.getMetadata().getGeneration(),
            verdict(failure),
            context
                .getSecondaryResourcesAsStream(PlanResource.class)
                .filter(plan -> plan.getMetadata().getName().equals(before.activePlan()))
                .findFirst(),
            Optional.ofNullable(before.proposedPlan()),
            Optional.empty(),
            Optional.empty(),
            before.migration() == null
                ? Applied.NOTHING
                : Applied.NOTHING.during(before.migration()),
            sets(),
            List.of(),
            Assessment.NONE,
            exposure(Optional.empty()));
    Optional<GoalReport> unchanged =
        before.condition(ConditionType.GoalMet).map(_ -> GoalReport.measuring(true));
    ProtocolStatus status =
        build(
            inputs,
            Optional.empty(),
            unchanged,
            Optional.empty(),
            Optional.empty(),
            UnaryOperator.identity());
    return hasChanged(status)
        ? ErrorStatusUpdateControl.patchStatus(patch(protocol, status))
        : ErrorStatusUpdateControl.noStatusUpdate();
  }

  private ProtocolStatus build(
      StatusInputs inputs,
      Optional<TlsReport> tls,
      Optional<GoalReport> goal,
      Optional<UpgradeReport> upgrade,
      Optional<ProgramSummary> program,
      UnaryOperator<ProtocolStatus> addBackups) {
    Instant now = clock.instant();
    ProtocolStatus status =
        StatusBuilder.of(inputs, now).withUsedPermissions(new LossPermissions(protocol).used());
    status = TlsCondition.add(status, inputs.before(), tls, now);
    status = GoalCondition.add(status, inputs.before(), goal, now);
    status = UpgradeCondition.add(status, inputs.before(), upgrade, now);
    status = ProgramCondition.add(status, inputs.before(), program, now);
    PodZones zones = PodZones.of(context.getSecondaryResources(EndpointSlice.class));
    status = addBackups.apply(ZoneCondition.add(status, inputs, zones, specHas("zones"), now));
    return specHas("backup") ? BackupCondition.add(status, inputs.before(), now) : status;
  }

  private boolean specHas(String field) {
    return protocol.getSpec() != null && protocol.getSpec().hasNonNull(field);
  }

  private static boolean isReady(ProtocolStatus status) {
    return status.trueCondition(ConditionType.Ready).isPresent();
  }

  private static Verdict verdict(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof KubernetesClientException refusal) {
        return new Verdict.Waiting(
            Reason.WaitingForCluster, "an API request failed: " + ApiErrors.text(refusal));
      }
    }
    return new Verdict.Stalled(
        Reason.Defect,
        "internal error in the operator; please report it with the details from its log");
  }

  private void writeEvents(
      ProtocolStatus status, Applied applied, List<PodProblem> problems, Optional<String> split) {
    StatusEvents.of(protocol.getStatus(), status, applied, split).stream()
        .map(event -> StatusEvents.withDetails(event, problems))
        .distinct()
        .forEach(event -> events.write(protocol, event));
  }

  private List<StatefulSet> sets() {
    return context.getSecondaryResourcesAsStream(StatefulSet.class).toList();
  }

  private ClientExposure exposure(Optional<TlsReport> tls) {
    List<HasMetadata> objects = new ArrayList<>(sets());
    objects.addAll(context.getSecondaryResources(NetworkPolicy.class));
    return ClientExposure.of(
        protocol.getMetadata().getName(),
        objects,
        tls.isPresent() ? tls.get().summary().orElse(null) : protocol.getStatus().tls());
  }

  private boolean hasChanged(ProtocolStatus status) {
    return differ(protocol.getStatus(), status, context);
  }

  /** Compares JSON, because numbers come back from the API server as different Java types. */
  static boolean differ(
      ProtocolStatus one, ProtocolStatus other, Context<ProtocolResource> context) {
    var serialization = context.getClient().getKubernetesSerialization();
    return !serialization.asJson(one).equals(serialization.asJson(other));
  }

  private static ProtocolResource patch(ProtocolResource protocol, ProtocolStatus status) {
    ProtocolResource patch = new ProtocolResource();
    patch.getMetadata().setName(protocol.getMetadata().getName());
    patch.getMetadata().setNamespace(protocol.getMetadata().getNamespace());
    patch.getMetadata().setResourceVersion(protocol.getMetadata().getResourceVersion());
    patch.setStatus(status);
    return patch;
  }
}
