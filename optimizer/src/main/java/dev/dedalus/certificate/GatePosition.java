package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import java.util.Optional;

/**
 * Checks which steps may change a part at a gate. Only the two ends of an acknowledged gate can
 * change: co-hash partitioning applies before the gate, and partial partitioning behind it. In both
 * cases the other end must be a single node.
 */
final class GatePosition {
  private static final String BEFORE = "co-hash-partitioning";
  private static final String BEHIND = "partial-partitioning";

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

  /** Whether a part is behind an acknowledged gate, so that it takes both batches and arrivals. */
  static boolean isBehindAcknowledged(Placement placement, Part part) {
    return placement.acknowledgedGateTo(part.name()).isPresent();
  }
}
