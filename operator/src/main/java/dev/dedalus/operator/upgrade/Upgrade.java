package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.PlanPolicy;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.StateLoss;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.validate.InputsHash;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.operator.validate.Validation;
import dev.dedalus.plan.ShardBounds;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The upgrade of one protocol in one reconcile. It has two steps: a rolling update to the
 * operator's node image, and then a live migration if the plan is outdated. A plan is outdated if
 * it is unsafe, or if the operator's library gives its spec another program.
 *
 * <p>The stored plan keeps running while a step waits or is impossible. Call the instance methods
 * in the order of their declaration.
 */
public final class Upgrade {
  private static final Wait NOT_IN_FORCE =
      new Wait(
          Reason.UpgradeQueued,
          "the upgrade waits until the spec is in force, and is neither paused nor hibernated");

  private final UpgradeFacts facts;
  private final UpgradeQueue queue;
  private final Validated validated;
  private Optional<Wait> wait = Optional.empty();

  /** Why a step does not happen now. */
  private record Wait(Reason reason, String message) {}

  /** Creates the upgrade of a protocol whose spec has been validated. */
  public Upgrade(UpgradeFacts facts, UpgradeQueue queue, Validated validated) {
    this.facts = facts;
    this.queue = queue;
    this.validated =
        OldPods.screen(facts, validated)
            .or(() -> AccessChoice.screen(facts.fetched(), validated))
            .orElse(validated);
  }

  /** Whether a status gives this reason for the condition {@code UpToDate}. */
  public static boolean hasReason(ProtocolStatus status, Reason reason) {
    return status
        .condition(ConditionType.UpToDate)
        .filter(condition -> condition.reason().equals(reason.name()))
        .isPresent();
  }

  /**
   * Returns the spec to decide on. A new revision that leaves its program as it is changes nothing.
   */
  public Validated spec() {
    return validated instanceof Validated.Valid valid
        ? facts
            .fetched()
            .activePlan()
            .filter(plan -> valid.isSpecOf(plan) && !isOutdated(plan))
            .<Validated>map(valid::withRevisionOf)
            .orElse(valid)
        : validated;
  }

  /**
   * Chooses the plan. The selector replaces an outdated plan only in the protocol's turn, and with
   * no more shards.
   *
   * @param scaled the result of {@link #spec}, with the autoscaler's target
   */
  public ReconcileAction select(Validated scaled, Function<Validated, ReconcileAction> selector) {
    Optional<PlanResource> outdated = facts.fetched().activePlan().filter(this::isOutdated);
    if (outdated.isEmpty() || !(scaled instanceof Validated.Valid valid)) {
      return selector.apply(scaled);
    }
    PlanResource plan = outdated.get();
    ReconcileAction stay = new ReconcileAction.Apply(new Verdict.Running(""), plan, valid.spec());
    if (!valid.isSpecOf(plan)) {
      ReconcileAction action = selector.apply(valid);
      // Without the upgrade, the edit might have kept the pods.
      return action instanceof ReconcileAction.Recreate && lacksConsent(plan)
          ? new ReconcileAction.Hold(new Verdict.Stalled(Reason.StateWouldBeLost, consent()), plan)
          : action;
    }
    if (!mayReplace(plan)) {
      return stay;
    }
    ShardBounds same = new ShardBounds(1, RecordedState.shards(plan.getSpec().plan()));
    ReconcileAction action = selector.apply(valid.withGoals(valid.goals().withShards(same)));
    wait = obstacle(plan, action).map(message -> new Wait(Reason.UpgradeBlocked, message));
    return switch (action.verdict()) {
      case Verdict.AwaitingApproval _ -> action;
      case Verdict.Running _ when wait.isEmpty() -> action;
      default -> stay;
    };
  }

  /** Gives the plan that runs the operator's node image, if it is the protocol's turn. */
  public ReconcileAction followImage(ReconcileAction action, PlanStore store) {
    if (!(action instanceof ReconcileAction.Apply(var verdict, var plan, var spec))
        || !needsImage(plan)) {
      return action;
    }
    if (facts.release() != PodRelease.NONE) {
      // Only the status of an accepted spec announces the restart of a node without redundancy.
      boolean interrupts =
          plan.getSpec().plan().components().stream().anyMatch(part -> part.survives() == 0);
      wait =
          interrupts && !(verdict instanceof Verdict.Running)
              ? Optional.of(NOT_IN_FORCE)
              : imageWait(plan);
      if (wait.isPresent()) {
        return action;
      }
    }
    return new ReconcileAction.Apply(
        verdict, store.withOperatorImage(facts.fetched(), spec, plan), spec);
  }

  /** Returns the state of the upgrade with the final action; empty if no plan is active. */
  public Optional<UpgradeReport> report(ReconcileAction action) {
    return action
        .activePlan()
        .map(plan -> {
          Wait state = state(plan, action);
          queue.record(facts.protocol(), state.reason());
          ProtocolStatus before = facts.protocol().getStatus();
          return new UpgradeReport(
              state.reason(),
              state.message(),
              Optional.of(
                      Objects.requireNonNullElse(
                          before.queuedGeneration(), before.observedGeneration()))
                  .filter(_ -> state.reason() == Reason.UpgradeQueued),
              hasOtherImage(plan) && wouldLoseMemory(plan));
        });
  }

  private boolean isOutdated(PlanResource plan) {
    if (facts.unsafety().isPresent()) {
      return true;
    }
    if (InputsHash.revision(plan).equals(LibraryRevision.LATEST)) {
      return false;
    }
    if (validated instanceof Validated.Valid valid
        && (valid.isProgramOf(plan) || valid.isSpecOf(plan))) {
      return !valid.isProgramOf(plan) || !valid.source().revision().equals(LibraryRevision.LATEST);
    }
    // An edited or ignored spec does not tell what the library has changed.
    return validated instanceof Validated.Uncompilable || !facts.was(Reason.Current);
  }

  private boolean hasOtherImage(PlanResource plan) {
    return !plan.getSpec().current().nodeImage().equals(facts.image());
  }

  private boolean needsImage(PlanResource plan) {
    return hasOtherImage(plan) && !keepsImage();
  }

  private boolean keepsImage() {
    boolean wantsToKeep =
        Validation.specOrDefaults(facts.protocol()).plan().nodeImage() == PlanPolicy.NodeImage.Keep;
    boolean mayKeep =
        switch (facts.release()) {
          case SAFE, NEWER -> true;
          case UNKNOWN -> facts.was(Reason.Current);
          case NONE, FAULTY, UNSUPPORTED -> false;
        };
    return wantsToKeep && mayKeep && !facts.isRequested();
  }

  private boolean wouldLoseMemory(PlanResource plan) {
    return facts.release() != PodRelease.NONE
        && !facts.isForced()
        && !MemoryState.components(plan.getSpec().plan()).isEmpty();
  }

  /** A message that offers to force the upgrade names every risk that this accepts. */
  private Optional<Wait> imageWait(PlanResource plan) {
    if (facts.isForced()) {
      return Optional.empty();
    }
    String force = facts.command(UpgradeRequest.FORCE);
    if (facts.release() == PodRelease.NEWER) {
      return blocked(
          "the pods are newer than the operator, whose node image may not read their data. "
              + memoryLoss(plan).map(loss -> "Also, " + loss + ". ").orElse("")
              + "Upgrade the operator, or if the release notes allow a downgrade, run "
              + force);
    }
    return memoryLoss(plan)
        .map(loss ->
            new Wait(
                Reason.StateInMemory,
                "%s. The nodes keep their image and their pod settings. To accept the loss, run %s"
                    .formatted(loss, force)))
        .or(() -> turn(plan));
  }

  private Optional<String> memoryLoss(PlanResource plan) {
    if (!wouldLoseMemory(plan)) {
      return Optional.empty();
    }
    String restart =
        "a restart would lose the state of "
            + String.join(", ", MemoryState.components(plan.getSpec().plan()));
    return Optional.of(
        isOutdated(plan) && lacksConsent(plan)
            ? restart + ", and with spec.plan.switch: Recreate, the new plan would start empty"
            : restart);
  }

  /**
   * Whether the plan step may proceed. Otherwise it notes why not, unless the image comes first.
   */
  private boolean mayReplace(PlanResource plan) {
    if (facts.protocol().getStatus().migration() != null) {
      return true;
    }
    if (needsImage(plan) || isRolling(plan)) {
      return false;
    }
    if (InputsHash.revision(plan).number() > LibraryRevision.LATEST.number()) {
      wait =
          blocked("the plan has a newer library revision than the operator; upgrade the operator");
    } else if (lacksConsent(plan)) {
      wait = Optional.of(new Wait(Reason.StateInMemory, consent()));
    } else if (!facts.was(Reason.UpgradeBlocked)) {
      wait = turn(plan);
    }
    return wait.isEmpty();
  }

  private boolean lacksConsent(PlanResource plan) {
    return !StateLoss.isLogged(plan.getSpec().plan()) && !facts.isForced();
  }

  private String consent() {
    return "the plan is outdated, but its state is not in WALs and cannot migrate. To start empty"
        + " with a new plan, set spec.plan.switch to Recreate and run "
        + facts.command(UpgradeRequest.FORCE);
  }

  /** Returns why the selector's action cannot upgrade the plan. No upgrade discards stored data. */
  private static Optional<String> obstacle(PlanResource plan, ReconcileAction action) {
    Optional<String> loss =
        switch (action) {
          case ReconcileAction.Migrate migrate -> migrate.loss();
          case ReconcileAction.Recreate recreate when StateLoss.isLogged(plan.getSpec().plan()) ->
              recreate.loss();
          default -> Optional.empty();
        };
    return switch (action.verdict()) {
      case Verdict.Stalled stalled -> Optional.of(stalled.message());
      case Verdict.Refused refused -> Optional.of(refused.message());
      case Verdict.AwaitingApproval awaiting -> Optional.of("waiting for " + awaiting.message());
      default ->
          loss.map(
              state -> "the new plan would discard " + state + "; edit the spec to accept that");
    };
  }

  /** A protocol keeps its turn for both steps, and also for an image that repairs the last one. */
  private Optional<Wait> turn(PlanResource plan) {
    if (facts.isRequested() || facts.was(Reason.Upgrading, Reason.UpgradeHalted)) {
      return Optional.empty();
    }
    if (facts.release() == PodRelease.UNKNOWN && hasOtherImage(plan)) {
      return Optional.of(queued(OldPods.VERSION));
    }
    return facts.isSettled(plan)
        ? queue.enter(facts.protocol(), facts.all().get()).map(this::queued)
        : Optional.of(queued("all pods to be ready"));
  }

  private boolean isRolling(PlanResource plan) {
    return facts.lacksImage(plan)
        || (!facts.isSettled(plan) && facts.was(Reason.Upgrading, Reason.UpgradeHalted));
  }

  private Wait state(PlanResource plan, ReconcileAction action) {
    Optional<String> oldPods = OldPods.refusal(facts);
    if (oldPods.isPresent()) {
      return new Wait(Reason.PodsTooOld, oldPods.get());
    }
    if (validated instanceof Validated.Invalid(Reason reason, String message)
        && reason == Reason.AccessUndecided) {
      return new Wait(Reason.UpgradeBlocked, message);
    }
    if (!isOutdated(plan) && !needsImage(plan) && !isRolling(plan)) {
      // Only the full plan shows whether it is safe, and an adoption is about to store that.
      if (!facts.fetched().hasConfigMap(plan)
          && !InputsHash.revision(plan).equals(LibraryRevision.LATEST)) {
        return new Wait(Reason.UpgradeQueued, "the upgrade waits for the stored plan to start");
      }
      String image = plan.getSpec().current().nodeImage();
      return new Wait(
          Reason.Current,
          hasOtherImage(plan)
              ? "spec.plan.nodeImage keeps the pods on " + image
              : "the pods run " + image);
    }
    if (isRolling(plan) && !(action instanceof ReconcileAction.Hold)) {
      return inProgress(plan);
    }
    if (wait.isPresent()) {
      return wait.get();
    }
    if (!(action.verdict() instanceof Verdict.Running)) {
      return NOT_IN_FORCE;
    }
    if (validated instanceof Validated.Uncompilable(var _, String message)) {
      return new Wait(
          Reason.UpgradeBlocked,
          "the stored plan keeps running, but the program needs an edit before it can be planned again:\n"
              + message);
    }
    return inProgress(plan);
  }

  /** An obstacle that leaves all pods ready is the protocol's own, and does not hold up others. */
  private Wait inProgress(PlanResource plan) {
    String target =
        "%s and library revision %d".formatted(facts.image(), LibraryRevision.LATEST.number());
    return facts
        .stuckPod(plan)
        .map(pod ->
            new Wait(
                Reason.UpgradeHalted,
                ("%s has not been ready for %d minutes of the upgrade to %s, so no other"
                        + " protocol starts its upgrade. Repair the pod, or pause this protocol")
                    .formatted(pod, UpgradeFacts.UNREADY_MAX.toMinutes(), target)))
        .or(() -> facts.obstacle().filter(_ -> facts.isServing(plan)).flatMap(Upgrade::blocked))
        .orElse(new Wait(Reason.Upgrading, "upgrading to " + target));
  }

  private Wait queued(String awaited) {
    return new Wait(
        Reason.UpgradeQueued,
        "the upgrade waits for %s. To start it now, run %s"
            .formatted(awaited, facts.command(UpgradeRequest.START)));
  }

  private static Optional<Wait> blocked(String message) {
    return Optional.of(new Wait(Reason.UpgradeBlocked, message));
  }
}
