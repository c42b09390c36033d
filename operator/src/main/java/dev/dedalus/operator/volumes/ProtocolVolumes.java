package dev.dedalus.operator.volumes;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.poll.PodAnswers;
import dev.dedalus.operator.upgrade.Upgrade;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes a protocol's claims and volume records in the apply stage: {@link #prepare} runs before
 * the workload is written, and {@link #maintain} afterwards.
 */
public final class ProtocolVolumes {
  /** The number of pods for which the status describes a problem of one kind. */
  private static final int PROBLEMS_MAX = 3;

  private final VolumeApi api;
  private final Fetched fetched;
  private final Consumer<ProtocolEvent> events;
  private final Optional<RecordKeeper> active;
  private final Function<PlanResource, Blueprint> blueprints;

  /**
   * The result of a reconcile for the status.
   *
   * @param fetched includes the problems of the volumes
   * @param applied does not count the operator's own replacement of a StatefulSet as drift
   * @param initialized the value of {@code status.initializedVolumes}
   */
  public record Report(Fetched fetched, Applied applied, @Nullable String initialized) {}

  /**
   * Creates an instance for one reconcile.
   *
   * @param blueprint builds the blueprint of a plan with the current spec
   */
  public ProtocolVolumes(
      Context<ProtocolResource> context,
      ObjectWriter writer,
      Fetched fetched,
      ObservedVolumes observed,
      Optional<PlanResource> activePlan,
      Function<PlanResource, Blueprint> blueprint,
      InstantSource clock) {
    this.api = new VolumeApi(context, fetched.protocol(), writer, observed);
    this.fetched = fetched;
    this.blueprints = blueprint;
    EventWriter eventWriter = new EventWriter(context.getClient(), clock);
    this.events = event -> eventWriter.write(fetched.protocol(), event);
    this.active = activePlan.map(plan -> keeper(plan, blueprint.apply(plan)));
  }

  private RecordKeeper keeper(PlanResource plan, Blueprint blueprint) {
    return new RecordKeeper(api, fetched, blueprint.spec(), plan, VolumeSet.of(blueprint));
  }

  /** Records the active plan, before its pods are created or released from a migration. */
  public void prepare(VolumeDecision decision) {
    decision.staleRecords().forEach(api::deleteRecord);
    // A claim that has changed since the decision may have been bound.
    decision.misconfigured().forEach(api.writer()::deleteUnchanged);
    active.ifPresent(keeper -> keeper.write(decision.adoptsUnrecorded()));
  }

  /** Records an attempt with the volumes that it will fence, because they outlive the status. */
  public void recordCutover(PlanResource source, long attempt) {
    VolumeSet volumes = VolumeSet.of(blueprints.apply(source));
    if (!volumes.isEmpty()) {
      api.update(
          volumes, record -> record.with(VolumeRecord.CUTOVER_ATTEMPT, Long.toString(attempt)));
    }
  }

  /** Retains and records the volumes of a committed migration. Only then may its nodes start. */
  public void recordCommitted(PlanResource target) {
    api.expire();
    keeper(target, blueprints.apply(target)).write(false);
  }

  private ClaimSettings settings(RecordKeeper keeper) {
    return ClaimSettings.of(
        keeper.spec().durability(),
        keeper.volumes(),
        api.claims(),
        api.record(keeper.volumes()),
        fetched.ownSets());
  }

  /** Records first starts, reports losses, resizes claims, and retires unused volumes. */
  public Report maintain(
      ReconcileAction action, Applied applied, List<Pod> pods, PodAnswers answers) {
    // A status that names the plan of a previous protocol also has that protocol's volumes.
    String initialized =
        action.verdict().equals(Refusals.previousProtocol())
            ? null
            : fetched.protocol().getStatus().initializedVolumes();
    if (active.isEmpty()) {
      return new Report(fetched, applied, initialized);
    }
    RecordKeeper keeper = active.get();
    VolumeSet volumes = keeper.volumes();
    boolean mayWrite =
        action instanceof ReconcileAction.Apply || action instanceof ReconcileAction.Migrate;
    String planName = keeper.plan().getMetadata().getName();
    if (mayWrite && planName.equals(fetched.protocol().getStatus().activePlan())) {
      keeper.retireOthers().forEach(events);
    }
    Optional<VolumeRecord> record = api.record(volumes).filter(_ -> !volumes.isEmpty());
    if (record.isEmpty()) {
      return new Report(fetched, applied, null);
    }
    List<StatefulSet> sets = fetched.setsOf(keeper.plan());
    boolean allReady = sets.stream().allMatch(set -> StatefulSetState.of(set).isSettled());
    DiskReports reports = new DiskReports(api.claims(), pods, answers, volumes);
    // This comes first, because the record of a new claim erases the evidence.
    TotalLoss loss =
        new TotalLoss(
            fetched.assessment(),
            Upgrade.hasReason(fetched.protocol().getStatus(), Reason.PodsTooOld));
    api.update(volumes, stored -> loss.update(stored, answers.now()));
    List<PodProblem> problems = new ArrayList<>(recordDisks(reports, record.get(), allReady));
    problems.addAll(reports.exceededQuotas());
    problems.addAll(UnboundClaims.of(api, fetched, answers.now()));
    problems.addAll(new ClaimExpansion(api, volumes, keeper.spec().durability()).run(mayWrite));
    if (mayWrite) {
      api.update(
          volumes,
          current ->
              ClaimSettings.withSmallestVolume(
                  reports.withMemoryNeeded(current),
                  keeper.spec().durability(),
                  volumes,
                  api.claims()));
      boolean isIdle =
          action instanceof ReconcileAction.Apply
              && allReady
              && fetched.assessment().isDataSafe()
              && sets.size() == fetched.ownSets().size()
              && applied.written().isEmpty()
              && applied.conflicts().isEmpty()
              && applied.held().isEmpty();
      new ClaimTemplateUpdate(api, fetched, volumes, settings(keeper)).advance(isIdle);
    }
    return new Report(
        withProblems(problems),
        withoutReplacement(applied, record.get()),
        api.record(volumes).filter(volumes::haveAllStarted).isPresent()
            ? volumes.name()
            : initialized);
  }

  private List<PodProblem> recordDisks(DiskReports reports, VolumeRecord cached, boolean allReady) {
    VolumeSet volumes = reports.volumes();
    List<NodeDisk> disks = reports.observe(cached, allReady);
    if (!NodeDisk.updateAll(disks, cached).equals(cached)) {
      api.refresh();
      Optional<VolumeRecord> before = api.record(volumes);
      if (before.isEmpty()) {
        return List.of();
      }
      disks.stream().flatMap(disk -> disk.events(before.get()).stream()).forEach(events);
      api.update(volumes, record -> NodeDisk.updateAll(disks, record));
    }
    VolumeRecord after = api.record(volumes).orElse(cached);
    return disks.stream()
        .filter(reports::wasAsked)
        .flatMap(disk -> disk.problem(after).stream())
        .toList();
  }

  /** A problem of a pod's volume replaces the symptom that the pod itself shows. */
  private Fetched withProblems(List<PodProblem> found) {
    Map<Reason, Integer> counts = new EnumMap<>(Reason.class);
    List<PodProblem> problems = new ArrayList<>();
    Set<String> explained = new TreeSet<>();
    for (PodProblem problem : found) {
      Reason reason = problem.reason().orElseThrow();
      if (counts.merge(reason, 1, Integer::sum) <= PROBLEMS_MAX) {
        problems.add(problem);
      }
      if (reason != Reason.VolumeMismatch && reason != Reason.QuotaExceeded) {
        explained.add(problem.pod());
      }
    }
    fetched.problems().stream()
        .filter(one -> !explained.contains(one.pod()))
        .forEach(problems::add);
    return fetched.withProblems(problems);
  }

  private static Applied withoutReplacement(Applied applied, VolumeRecord record) {
    String replaced = "StatefulSet/" + record.get(VolumeRecord.REPLACING).orElse("");
    return new Applied(
        applied.written(),
        applied.corrected().stream().filter(key -> !key.equals(replaced)).toList(),
        applied.conflicts(),
        applied.held(),
        applied.complete(),
        applied.migration());
  }
}
