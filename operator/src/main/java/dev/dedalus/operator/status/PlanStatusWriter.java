package dev.dedalus.operator.status;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanStatus;
import dev.dedalus.crds.resource.PlanStatus.State;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.apply.Inventory;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.Verdict;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the status of a protocol's plans and deletes old finished plans. */
public final class PlanStatusWriter {
  /** Finished plans are kept as a history, up to this many. */
  private static final int FINISHED_MAX = 10;

  private final Context<ProtocolResource> context;
  private final ObjectWriter writer;

  /** Creates a writer for one reconcile. */
  public PlanStatusWriter(Context<ProtocolResource> context, ObjectWriter writer) {
    this.context = context;
    this.writer = writer;
  }

  /**
   * Updates every plan whose status has changed, and then prunes the history.
   *
   * @param inventory the objects that the active plan needs; empty if the action did not build them
   * @param complete whether all of them exist
   */
  public void write(ReconcileAction action, Optional<Inventory> inventory, boolean complete) {
    for (PlanResource plan : plans()) {
      String name = plan.getMetadata().getName();
      boolean isActive =
          action.activePlan().filter(one -> one.getMetadata().getName().equals(name)).isPresent();
      PlanStatus status = isActive ? active(plan, inventory, complete) : inactive(plan, action);
      if (!status.equals(plan.getStatus())) {
        PlanResource patch = new PlanResource();
        patch.getMetadata().setName(name);
        patch.getMetadata().setNamespace(plan.getMetadata().getNamespace());
        patch.setStatus(status);
        context.resourceOperations().serverSideApplyStatus(patch);
      }
    }
    expired(plans()).forEach(old -> writer.delete(old, DeletionPropagation.BACKGROUND));
  }

  private static PlanStatus active(
      PlanResource plan, Optional<Inventory> written, boolean complete) {
    Optional<Inventory> inventory =
        written.or(() ->
            Optional.ofNullable(plan.getStatus()).map(PlanStatus::inventory).map(Inventory::new));
    return status(plan, State.Active, "the plan is running or starting")
        .withInventory(
            inventory.map(Inventory::hash).orElse(null),
            complete || inventory.filter(same -> same.wasComplete(plan)).isPresent());
  }

  private static PlanStatus inactive(PlanResource plan, ReconcileAction action) {
    String name = plan.getMetadata().getName();
    if (action instanceof ReconcileAction.Migrate migrate
        && migrate.to().getMetadata().getName().equals(name)) {
      return status(plan, State.Moving, "a live migration to the plan is in progress");
    }
    if (action instanceof ReconcileAction.Recreate recreate
        && recreate.to().getMetadata().getName().equals(name)) {
      return status(plan, State.Proposed, "the plan starts after the notice period");
    }
    if (action.verdict() instanceof Verdict.AwaitingApproval awaiting
        && awaiting.plan().equals(name)) {
      return status(plan, State.Proposed, "the plan is waiting for approval");
    }
    if (action.verdict() instanceof Verdict.Refused refused && refused.plan().equals(name)) {
      return status(plan, State.Refused, "the plan would lose state of the active plan");
    }
    return copy(plan, action)
        .map(copy -> status(plan, State.Copied, "the plan runs as " + copy))
        .orElseGet(() -> status(plan, State.Finished, "the plan is not in use"));
  }

  private static PlanStatus status(PlanResource plan, State state, String message) {
    PlanContent current = plan.getSpec().current();
    return new PlanStatus(
        state.name(),
        message,
        false,
        null,
        RecordedState.shards(current),
        current.predicted().pods(),
        current.predicted().throughputPerSecond());
  }

  /** Returns the name of the plan in use that is a copy of this one with an ID for its volumes. */
  private static Optional<String> copy(PlanResource plan, ReconcileAction action) {
    Optional<PlanResource> next =
        switch (action) {
          case ReconcileAction.Migrate migrate -> Optional.of(migrate.to());
          case ReconcileAction.Recreate recreate -> Optional.of(recreate.to());
          default -> Optional.empty();
        };
    return Stream.concat(next.stream(), action.activePlan().stream())
        .filter(_ -> plan.getSpec().move() == null)
        .filter(copy -> copy.getSpec().plan().hash().equals(plan.getSpec().plan().hash()))
        .map(copy -> copy.getMetadata().getName())
        .findFirst();
  }

  private static List<PlanResource> expired(List<PlanResource> plans) {
    return plans.stream()
        .filter(plan ->
            plan.getStatus() != null && plan.getStatus().state().equals(State.Finished.name()))
        .filter(plan -> !plan.isMarkedForDeletion())
        .sorted(
            Comparator.comparing((PlanResource plan) -> plan.getMetadata().getCreationTimestamp())
                .reversed())
        .skip(FINISHED_MAX)
        .toList();
  }

  private List<PlanResource> plans() {
    return context.getSecondaryResourcesAsStream(PlanResource.class).toList();
  }
}
