package dev.dedalus.operator.decide;

import dev.dedalus.crds.PlanPolicy;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.Sizing;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanOutcome;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.validate.LossPermissions;
import dev.dedalus.operator.validate.Validated;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Chooses the {@link ReconcileAction} for a protocol: which plan runs, and whether and how another
 * plan may replace it. It hands newly found plans to a {@link PlanStore}.
 */
public final class PlanSelector {
  private final AsyncPlanner planner;
  private final PlanSearch search;
  private final PlanStore store;
  private final OperatorSettings settings;
  private final int backupShards;

  /**
   * Creates a selector for one reconcile.
   *
   * @param backupShards the shards of a backup that no node has started from yet, or else 1
   */
  public PlanSelector(
      AsyncPlanner planner,
      PlanSearch search,
      PlanStore store,
      OperatorSettings settings,
      int backupShards) {
    this.planner = planner;
    this.search = search;
    this.store = store;
    this.settings = settings;
    this.backupShards = backupShards;
  }

  /** Chooses the action, and starts a background search if the spec has no plan yet. */
  public ReconcileAction select(Fetched fetched, Validated validated) {
    Optional<PlanResource> running = fetched.activePlan();
    return switch (validated) {
      case Validated.Paused _ -> hold(new Verdict.Paused(), running);
      case Validated.Hibernated _ -> hold(hibernation(fetched, running), running);
      case Validated.Incomplete(Reason reason, String message) ->
          hold(new Verdict.Waiting(reason, message), running);
      case Validated.Uncompilable(ProtocolSpec spec, String message) ->
          keep(
              running.isPresent()
                  ? new Verdict.Running("")
                  : new Verdict.Stalled(Reason.ProgramInvalid, message),
              running,
              spec);
      case Validated.Invalid(Reason reason, String message) ->
          hold(new Verdict.Stalled(reason, message), running);
      case Validated.Valid valid ->
          plan(fetched, ShardFloor.apply(valid, running, backupShards), running);
    };
  }

  /** Refuses to stop pods whose state is not known to be on volumes. */
  private static Verdict hibernation(Fetched fetched, Optional<PlanResource> running) {
    Optional<String> terminating = fetched.problem(Reason.VolumeTerminating);
    if (terminating.isPresent()) {
      return new Verdict.Stalled(
          Reason.VolumeTerminating,
          "the protocol does not hibernate, because " + terminating.get());
    }
    Optional<String> loss =
        running.isPresent()
            ? running
                .filter(plan -> !StateLoss.isLogged(plan.getSpec().plan()))
                .flatMap(plan -> StateLoss.ofRecreate(name(plan), plan.getSpec().plan()))
            : StateLoss.ofUnknown(
                fetched.ownSets().stream()
                    .filter(set -> StatefulSetState.of(set).wanted() > 0)
                    .toList(),
                "");
    return loss.<Verdict>map(state ->
            new Verdict.Stalled(
                Reason.StateWouldBeLost,
                "hibernation could lose "
                    + state
                    + "; set spec.hibernated to false, or delete the"
                    + " protocol if you do not need that state"))
        .orElseGet(Verdict.Hibernated::new);
  }

  private ReconcileAction plan(
      Fetched fetched, Validated.Valid valid, Optional<PlanResource> running) {
    Optional<PlanResource> recorded = recorded(fetched, valid.inputsHash(), running);
    if (recorded.isPresent() && fetched.hasConfigMap(recorded.get())) {
      PlanSpec spec = recorded.get().getSpec();
      PlanResource sized = store.resize(fetched, valid, spec.plan(), Sizing.of(spec.current()));
      return choose(fetched, valid, sized, running);
    }
    OptionalInt routers =
        recorded
            .map(plan -> OptionalInt.of(plan.getSpec().plan().routers()))
            .orElse(OptionalInt.empty());
    Optional<PlanOutcome> outcome =
        ask(fetched, valid, routers, "")
            .flatMap(first ->
                predecessor(fetched, valid, first)
                    .map(plan ->
                        ask(
                            fetched,
                            valid.succeeding(store.packed(plan)),
                            routers,
                            "/" + name(plan)))
                    .orElse(Optional.of(first)));
    if (outcome.isEmpty()) {
      return whilePlanning(fetched, valid, running);
    }
    return switch (outcome.get()) {
      case PlanOutcome.Failed(Reason reason, String message) ->
          keep(new Verdict.Stalled(reason, message), running, valid.spec());
      case PlanOutcome.Made made when isOf(recorded, made) -> {
        store.ensureConfigMap(fetched, valid, recorded.get(), made);
        yield choose(fetched, valid, recorded.get(), running);
      }
      case PlanOutcome.Made made ->
          refusal(valid, made.content(), running)
              .or(() -> inPlace(fetched, valid, made.content(), running))
              .orElseGet(() -> choose(fetched, valid, store.record(fetched, valid, made), running));
    };
  }

  private Optional<PlanOutcome> ask(
      Fetched fetched, Validated.Valid valid, OptionalInt routers, String question) {
    return planner.ask(
        ResourceID.fromResource(fetched.protocol()),
        valid.inputsHash() + "/" + routers + question,
        cancellation -> search.plan(valid, settings.nodeImage(), routers, cancellation));
  }

  /** Returns the running plan if an unreachable goal would block an upgrade or a new program. */
  private static Optional<PlanResource> predecessor(
      Fetched fetched, Validated.Valid valid, PlanOutcome outcome) {
    boolean isUnreachable =
        outcome instanceof PlanOutcome.Failed failed && failed.reason() == Reason.GoalUnreachable;
    return fetched
        .activePlan()
        .filter(_ -> isUnreachable && valid.spec().goals().throughput() != null)
        .filter(plan -> valid.isSpecOf(plan) || !valid.isProgramOf(plan))
        .filter(fetched::hasConfigMap);
  }

  /** If only the autoscaler's target is new, the running plan is still a plan for the spec. */
  private ReconcileAction whilePlanning(
      Fetched fetched, Validated.Valid valid, Optional<PlanResource> running) {
    return running
        .filter(plan -> valid.isAutoscaled() && valid.isSameSpec(PlanObject.inputs(plan)))
        .filter(plan -> RecordedState.shards(plan.getSpec().plan()) >= backupShards)
        .filter(fetched::hasConfigMap)
        .filter(_ -> fetched.protocol().getStatus().migration() == null)
        .map(plan -> apply(fetched, valid, plan))
        .orElseGet(() ->
            hold(new Verdict.Waiting(Reason.Planning, "the planner is computing a plan"), running));
  }

  /** Keeps the running plan if the next one would be slower for a cause that no goal states. */
  private static Optional<ReconcileAction> refusal(
      Validated.Valid valid, PlanContent next, Optional<PlanResource> running) {
    return running
        .map(plan -> plan.getSpec().plan())
        .flatMap(now ->
            MissingEstimate.refusal(now, next).or(() -> ClientPartitions.refusal(valid, now, next)))
        .map(verdict -> keep(verdict, running, valid.spec()));
  }

  private static boolean isOf(Optional<PlanResource> recorded, PlanOutcome.Made made) {
    return recorded
        .filter(plan -> plan.getSpec().plan().hash().equals(made.content().hash()))
        .isPresent();
  }

  /**
   * A stored plan with the same inputs, preferably the running one. A plan with an id is never
   * reused, because the id names its volumes.
   */
  private static Optional<PlanResource> recorded(
      Fetched fetched, String inputs, Optional<PlanResource> running) {
    return Stream.concat(
            running.stream(),
            fetched.plans().stream().filter(plan -> plan.getSpec().move() == null))
        .filter(plan -> PlanStore.hasInputs(plan, inputs))
        .findFirst();
  }

  /** Resizes the running plan to match the wanted one, if that can be done in place. */
  private Optional<ReconcileAction> inPlace(
      Fetched fetched, Validated.Valid valid, PlanContent wanted, Optional<PlanResource> running) {
    return running
        .filter(fetched::hasConfigMap)
        .map(plan -> plan.getSpec().plan())
        .filter(plan -> PlanChange.of(plan, wanted, valid) == PlanChange.IN_PLACE)
        .map(plan -> apply(fetched, valid, store.resize(fetched, valid, plan, Sizing.of(wanted))));
  }

  /** The spec cannot be used, or has no plan yet: the workload is left alone. */
  private static ReconcileAction hold(Verdict verdict, Optional<PlanResource> running) {
    return running.isPresent()
        ? new ReconcileAction.Hold(verdict, running.get())
        : new ReconcileAction.Wait(verdict);
  }

  /**
   * The spec is valid but its plan may not run: the running plan stays, with the settings in force.
   */
  private static ReconcileAction keep(
      Verdict verdict, Optional<PlanResource> running, ProtocolSpec spec) {
    return running.isPresent()
        ? new ReconcileAction.Apply(verdict, running.get(), spec)
        : new ReconcileAction.Wait(verdict);
  }

  private ReconcileAction apply(Fetched fetched, Validated.Valid valid, PlanResource plan) {
    String remark = remarks(fetched, valid).ofAccepted(plan.getSpec().current());
    return new ReconcileAction.Apply(new Verdict.Running(remark), plan, valid.spec());
  }

  private PlanRemarks remarks(Fetched fetched, Validated.Valid valid) {
    return new PlanRemarks(
        planner, search, settings.nodeImage(), ResourceID.fromResource(fetched.protocol()), valid);
  }

  private ReconcileAction choose(
      Fetched fetched, Validated.Valid valid, PlanResource wanted, Optional<PlanResource> running) {
    if (running.isPresent()) {
      PlanContent now = running.get().getSpec().plan();
      switch (PlanChange.of(now, wanted.getSpec().plan(), valid)) {
        case NONE -> {
          return apply(fetched, valid, wanted);
        }
        case IN_PLACE -> {
          Optional<ReconcileAction> sized =
              inPlace(fetched, valid, wanted.getSpec().current(), running);
          if (sized.isPresent()) {
            return sized.get();
          }
        }
        case SWITCH -> {}
      }
    }
    return replace(fetched, valid, wanted, running);
  }

  /** Migrates if that is possible. Otherwise recreates the pods, if the spec allows the loss. */
  private ReconcileAction replace(
      Fetched fetched, Validated.Valid valid, PlanResource wanted, Optional<PlanResource> running) {
    ProtocolSpec spec = valid.spec();
    PlanContent next = wanted.getSpec().plan();
    Optional<PlanContent> now = running.map(plan -> plan.getSpec().plan());
    Optional<String> loss = loss(fetched, wanted, running);
    boolean isLogged = loss.isPresent() && now.filter(StateLoss::isLogged).isPresent();
    Optional<String> obstacle =
        isLogged
            ? StateLoss.obstacle(now.orElseThrow(), next, spec.plan().discard())
            : Optional.empty();
    boolean migrates = isLogged && obstacle.isEmpty();
    if (loss.isPresent() && !migrates && !allowsLoss(spec, now, next)) {
      String reason =
          obstacle.isPresent()
              ? "cannot receive the state of plan "
                  + name(running.orElseThrow())
                  + ": "
                  + obstacle.get()
              : "would lose "
                  + loss.get()
                  + now.map(remarks(fetched, valid)::maxPodsHint).orElse("");
      String message =
          "plan "
              + name(wanted)
              + " "
              + reason
              + "; "
              + remedy(spec, now, next)
              + new LossPermissions(fetched.protocol()).note();
      return keep(new Verdict.Refused(name(wanted), message), running, spec);
    }
    boolean needsApproval =
        spec.plan().approval() == PlanPolicy.Approval.Manual
            || (migrates && mayDiverge(valid, running.orElseThrow(), next));
    if (needsApproval && !wanted.getSpec().hasApproval()) {
      String message = approvalRequest(wanted, now.filter(_ -> migrates));
      return keep(new Verdict.AwaitingApproval(name(wanted), message), running, spec);
    }
    if (migrates) {
      PlanResource target =
          store.recordMigrationTarget(fetched, valid, running.orElseThrow(), wanted);
      return new ReconcileAction.Migrate(
          running.orElseThrow(), target, spec, StateLoss.ofMigration(now.orElseThrow(), next));
    }
    if (running.isEmpty() && loss.isEmpty()) {
      return apply(fetched, valid, wanted);
    }
    PlanResource target =
        StateLoss.hasLogs(next) ? store.recordOnNewVolumes(fetched, valid, wanted) : wanted;
    return new ReconcileAction.Recreate(running, target, loss);
  }

  /** The library's own changes never alter what a write stores. */
  private static boolean mayDiverge(Validated.Valid valid, PlanResource running, PlanContent next) {
    return valid.spec().program().library() == null
        && !valid.isSpecOf(running)
        && RecordedState.divergence(running.getSpec().plan(), next).isPresent();
  }

  /** A plan with too few shards for its backup can never receive it, and so holds no state. */
  private Optional<String> loss(
      Fetched fetched, PlanResource wanted, Optional<PlanResource> running) {
    if (running.isEmpty()) {
      return StateLoss.ofUnknown(fetched.ownSets(), name(wanted));
    }
    PlanContent now = running.get().getSpec().plan();
    return RecordedState.shards(now) < backupShards
        ? Optional.empty()
        : StateLoss.ofRecreate(name(running.get()), now);
  }

  /** Says how to approve a plan, and what a migration from {@code source} would change. */
  private static String approvalRequest(PlanResource wanted, Optional<PlanContent> source) {
    PlanContent next = wanted.getSpec().plan();
    Optional<String> split = source.flatMap(now -> RecordedState.split(now, next));
    Optional<String> warning = source.flatMap(now -> RecordedState.ruleWarning(now, next));
    return "approval of plan %s%s: run kubectl dedalus approve %s -n %s%s"
        .formatted(
            name(wanted),
            split.map(", which "::concat).orElse(""),
            wanted.getSpec().protocol(),
            wanted.getMetadata().getNamespace(),
            warning.map("; warning: "::concat).orElse(""));
  }

  private static boolean allowsLoss(
      ProtocolSpec spec, Optional<PlanContent> now, PlanContent next) {
    return spec.plan().switchMode() == PlanPolicy.SwitchMode.Recreate
        && !mayBeAutoscaling(spec, now, next);
  }

  /** Whether the autoscaler can be the cause of a change. It never changes the program. */
  private static boolean mayBeAutoscaling(
      ProtocolSpec spec, Optional<PlanContent> now, PlanContent next) {
    return spec.goals().autoscale() != null
        && now.map(PlanContent::program)
            .map(program -> program.equals(next.program()))
            .orElse(true);
  }

  private static String remedy(ProtocolSpec spec, Optional<PlanContent> now, PlanContent next) {
    return mayBeAutoscaling(spec, now, next)
        ? "the autoscaler never discards state, so replace spec.goals.autoscale with fixed goals"
        : "revert the change, or set spec.plan.switch to Recreate to accept downtime and the loss"
            + " of all data";
  }

  private static String name(PlanResource plan) {
    return plan.getMetadata().getName();
  }
}
