package dev.dedalus.operator.status;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.CutoverStatus;
import dev.dedalus.crds.status.CutoverStatus.State;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetch;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.io.IOException;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records a cutover in the protocol's status. Each write is conditional on the one before it, so
 * that at most one of the commit and the abort succeeds, whichever operators attempt them.
 */
public final class CutoverJournal implements CutoverAttempt.Journal {
  private final Context<ProtocolResource> context;
  private final InstantSource clock;
  private final ReconcileAction.Commit change;
  private final ProtocolStatus before;
  private ProtocolResource protocol;
  private CutoverStatus attempt;

  /** Creates the journal of the change that a reconcile has decided to commit. */
  public CutoverJournal(
      ProtocolResource protocol,
      Context<ProtocolResource> context,
      InstantSource clock,
      ReconcileAction.Commit change) {
    this.protocol = protocol;
    this.context = context;
    this.clock = clock;
    this.change = change;
    this.before = protocol.getStatus();
    this.attempt = attempt(before.cutover() == null ? 0 : before.cutover().attempt());
  }

  /**
   * Aborts the attempt that the status reports as running, if any, and returns whether there was
   * one. A cutover runs within a reconcile, so one that the next reconcile finds has been cut
   * short.
   *
   * <p>That includes an attempt of a deleted protocol whose volumes this one has adopted. It has
   * released no node, or the target's volumes would have been adopted instead.
   *
   * @param recorded returns the attempt in the volume record of a plan
   */
  public static boolean abortInterrupted(
      ProtocolResource protocol,
      Function<String, Optional<Long>> recorded,
      Context<ProtocolResource> context) {
    CutoverStatus last = protocol.getStatus().cutover();
    String active = protocol.getStatus().activePlan();
    if (last == null && active != null) {
      last =
          recorded
              .apply(active)
              .map(number -> CutoverStatus.of(active, CutoverStatus.NO_PLAN, number, State.Running))
              .orElse(null);
    }
    if (last == null || !last.is(State.Running)) {
      return false;
    }
    ProtocolStatus aborted = protocol.getStatus().withCutover(last.in(State.Aborted));
    var _ = ProtocolStatusWriter.replace(protocol, aborted, context);
    return true;
  }

  private CutoverStatus attempt(long number) {
    String target = change.to().getMetadata().getName();
    return CutoverStatus.of(String.valueOf(before.activePlan()), target, number, State.Running);
  }

  /**
   * Whether the status on which the reconcile has decided is still the current one. A cache can lag
   * behind.
   */
  public boolean isCurrent() {
    return Fetch.live(protocol, context.getClient())
        .filter(live -> !ProtocolStatusWriter.differ(live.getStatus(), before, context))
        .isPresent();
  }

  /** Returns the number of the latest attempt, or 0. */
  public long lastAttempt() {
    return attempt.attempt();
  }

  /** Whether this journal knows that its commit has succeeded. */
  public boolean hasCommitted() {
    return attempt.targetPlan().equals(protocol.getStatus().activePlan());
  }

  @Override
  public void begin(long number) throws IOException {
    attempt = attempt(number);
    MigrationStatus cutover =
        Objects.requireNonNull(before.migration())
            .in(MigrationStatus.Stage.Cutover, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    write(before.withMigration(cutover).withCutover(attempt));
    if (!attempt.equals(protocol.getStatus().cutover())) {
      throw new IOException("the API server has dropped status.cutover; upgrade the CRDs");
    }
  }

  @Override
  public void commit() throws IOException {
    ProtocolStatus committed = ProtocolStatusWriter.committed(protocol, change, clock.instant());
    write(committed.withCutover(attempt.in(State.Committed)));
  }

  @Override
  public void abort() throws IOException {
    if (hasCommitted()) {
      throw new IOException("the attempt has committed");
    }
    write(protocol.getStatus().withCutover(attempt.in(State.Aborted)));
  }

  /**
   * Writes the events of a committed migration, and then its timeline. No client waits any more.
   *
   * @param relayedBytes null if it is unknown
   */
  public void report(Timeline timeline, @Nullable Long relayedBytes) {
    EventWriter events = new EventWriter(context.getClient(), clock);
    StatusEvents.of(before, protocol.getStatus(), Applied.NOTHING, Optional.empty())
        .forEach(event -> events.write(protocol, event));
    long pause = timeline.pause().toMillis();
    String message =
        "the migration to plan %s paused requests for %d ms; %s"
            .formatted(attempt.targetPlan(), pause, timeline.describe());
    events.write(protocol, new ProtocolEvent(EventReason.MigrationCommitted, message));
    Map<String, Long> stages = new TreeMap<>();
    timeline.stages().forEach((stage, time) -> stages.put(stage.name(), time.toMillis()));
    CutoverStatus measured = attempt.in(State.Committed).measured(stages, pause, relayedBytes);
    protocol =
        ProtocolStatusWriter.replace(protocol, protocol.getStatus().withCutover(measured), context);
  }

  private void write(ProtocolStatus status) throws IOException {
    try {
      protocol = ProtocolStatusWriter.replace(protocol, status, context);
    } catch (StaleStatusException changed) {
      throw new IOException("another operator has written the status", changed);
    } catch (KubernetesClientException refusal) {
      throw new IOException("cannot write the status: " + ApiErrors.text(refusal), refusal);
    }
  }
}
