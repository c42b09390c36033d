package dev.dedalus.operator.page;

import dev.dedalus.admin.watch.PlanOutline;
import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PlanPods;
import dev.dedalus.planner.search.Planner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/** What the ConfigMap of a plan says, which never changes. */
final class StoredPlan {
  private final ConfigMap map;
  private final PlanOutline outline;
  private Optional<PlanOutline> written = Optional.empty();
  private boolean isCompared;

  private StoredPlan(ConfigMap map, PlanOutline outline) {
    this.map = map;
    this.outline = outline;
  }

  /** Empty if it holds no plan. */
  static Optional<StoredPlan> of(ConfigMap map) {
    try {
      return PlanOutline.read(new PackedPlan(map).text())
          .map(outline -> new StoredPlan(map, outline));
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  PlanOutline outline() {
    return outline;
  }

  /** By the names of their processes. */
  SortedMap<String, String> pods() {
    return PlanPods.of(map);
  }

  /** The program as written, to compare the plan with; empty if that is not possible. */
  synchronized Optional<PlanOutline> written() {
    if (!isCompared) {
      isCompared = true;
      try {
        written = Planner.baseline(new PackedPlan(map).read()).map(PlanOutline::of);
      } catch (IOException damaged) {
        return Optional.empty();
      }
    }
    return written;
  }
}
