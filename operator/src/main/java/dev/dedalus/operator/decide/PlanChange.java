package dev.dedalus.operator.decide;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.validate.Validated;

/** How one plan can replace another. Plans are compared here and nowhere else. */
enum PlanChange {
  /** The plans are the same, except possibly for the pods' resource requests. */
  NONE,
  /**
   * Only the number of routers changes, and the running plan stays active. The number may not fall
   * below the plan's initial one, because idempotency keys are assigned to the initial routers.
   */
  IN_PLACE,
  /** The new plan needs new pods, through a migration or by recreating them. */
  SWITCH;

  /** Under load with idempotency keys, added routers must become homes, which takes a new plan. */
  static PlanChange of(PlanContent running, PlanContent wanted, Validated.Valid valid) {
    boolean isKeyed =
        valid.target().homes() > 0
            || valid.spec().workload().requests().stream()
                .anyMatch(request -> Boolean.TRUE.equals(request.keyed()));
    PlanChange change = of(running, wanted);
    return change == IN_PLACE && isKeyed && wanted.routers() > running.routers() ? SWITCH : change;
  }

  static PlanChange of(PlanContent running, PlanContent wanted) {
    if (running.hash().equals(wanted.hash())) {
      return NONE;
    }
    boolean sameNodes =
        running.nodesHash() != null && running.nodesHash().equals(wanted.nodesHash());
    return sameNodes && wanted.routers() >= running.routers() ? IN_PLACE : SWITCH;
  }
}
