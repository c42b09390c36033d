package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanStatus;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.value.Sha256;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Identifies which objects a workload has, whatever their contents. The spec and the operator's
 * version can add objects to a running plan, so a missing object is drift only if the same
 * inventory was complete before.
 *
 * @param hash the hash of the objects' kinds and names
 */
public record Inventory(String hash) {
  private static final int BYTES = 8;

  /** Returns the inventory of these objects, in any order. */
  public static Inventory of(List<DesiredObject> workload) {
    return new Inventory(
        Sha256.hex(
            workload.stream()
                .map(desired -> ObjectKey.of(desired.object()).toString())
                .sorted()
                .collect(Collectors.joining(",")),
            BYTES));
  }

  /** Whether the plan's status records that all of these objects have existed. */
  public boolean wasComplete(PlanResource plan) {
    PlanStatus status = plan.getStatus();
    return status != null && status.complete() && hash.equals(status.inventory());
  }
}
