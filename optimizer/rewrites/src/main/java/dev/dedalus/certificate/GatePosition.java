package dev.dedalus.certificate;

import dev.dedalus.certificate.gates.GateCheck;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks where a gate may be, and which steps may change a part at a gate. Co-hash partitioning
 * applies before an acknowledged gate, and partial partitioning behind it. In both cases the other
 * end must be a single node. Co-hash and watermark partitioning apply behind a keyed gate.
 */
final class GatePosition {
  private static final String BEFORE = "co-hash-partitioning";
  private static final String BEHIND = "partial-partitioning";
  private static final Set<String> BEHIND_KEYED = Set.of(BEFORE, "watermark-partitioning");

  private GatePosition() {}

  /** Returns the view of a part for a step, or rejects the step if a gate forbids it. */
  static PartView view(Placement placement, Part part, StatedStep step) throws UnprovenException {
    Optional<Gate> at = placement.gateAt(part.name());
    if (step.rewrite().equals(BEHIND)) {
      Gate gate =
          placement
              .acknowledgedGateTo(part.name())
              .orElseThrow(() ->
                  UnprovenException.of(
                      "step", "part \"" + part.name() + "\" is not behind an acknowledged gate"));
      requireOneNode(placement, gate.from());
      return new PartView(placement, part, gate.channels());
    }
    Optional<Gate> keyed = placement.keyedGateTo(part.name());
    if (keyed.isPresent()
        && (keyed.get().hasLinksUp() ? Set.of(BEFORE) : BEHIND_KEYED).contains(step.rewrite())) {
      Set<String> keyless = new TreeSet<>(keyed.get().broadcast());
      if (keyed.get().isJoint() && placement.readsClock(part)) {
        keyless.add(Relation.CLOCK);
      }
      return new PartView(placement, part, keyless);
    }
    if (at.isPresent()) {
      Gate gate = at.get();
      if (!step.rewrite().equals(BEFORE)
          || !gate.from().equals(part.name())
          || gate.delivery() != Gate.Delivery.ACKNOWLEDGED) {
        throw UnprovenException.of("step", "part \"" + part.name() + "\" already has a gate");
      }
      requireOneNode(placement, gate.to());
    }
    return new PartView(placement, part);
  }

  private static void requireOneNode(Placement placement, String part) throws UnprovenException {
    if (placement.part(part).partitions() != 1) {
      throw UnprovenException.of(
          "step", "part \"" + part + "\" at the other end of the gate is partitioned");
    }
  }

  /** Requires the conditions {@code keeps} and {@code batch} of a gate that a step has added. */
  static void requireNewGateRecovers(Placement before, Placement after) throws UnprovenException {
    for (Gate gate : after.gates().subList(before.gates().size(), after.gates().size())) {
      GateCheck.Failure failure = new GateCheck(after, gate).failure().orElse(null);
      if (failure != null) {
        throw UnprovenException.head(failure.condition(), failure.rule(), failure.message());
      }
    }
  }
}
