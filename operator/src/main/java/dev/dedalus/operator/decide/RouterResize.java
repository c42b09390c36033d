package dev.dedalus.operator.decide;

import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.plan.PlanStore;
import java.util.OptionalInt;

/** Applies the autoscaler's number of routers to the active plan, without a search. */
public final class RouterResize {
  private RouterResize() {}

  /** Returns the action with the resized plan, unless it does more than keep the active plan. */
  public static ReconcileAction apply(
      ReconcileAction action, OptionalInt routers, Fetched fetched, PlanStore store) {
    if (routers.isEmpty()
        || !(action instanceof ReconcileAction.Apply(var verdict, var plan, var spec))
        || !plan.getMetadata().getName().equals(fetched.protocol().getStatus().activePlan())) {
      return action;
    }
    return new ReconcileAction.Apply(
        verdict, store.withRouters(fetched, spec, plan, routers.getAsInt()), spec);
  }
}
