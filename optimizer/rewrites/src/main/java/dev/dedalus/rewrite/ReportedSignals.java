package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.RouterSignals;
import java.util.List;
import java.util.Optional;

/** Checks that a step leaves the {@link RouterSignals} in a part that routers ask for them. */
final class ReportedSignals {
  private ReportedSignals() {}

  static Optional<Violation> check(Placement after) {
    List<PhysicalNode> asked = CarryingParts.nodes(after);
    return after.parts().stream()
        .filter(part ->
            asked.stream().noneMatch(node -> node.part().equals(part.name()))
                && asked.stream().anyMatch(node -> node.component().equals(part.component())))
        .flatMap(part -> part.rules().stream())
        .filter(rule -> RouterSignals.isSignal(rule.rule().head().relation()))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "reported",
                rule,
                rule.id() + " informs routers, so it must stay in a part with state"));
  }
}
