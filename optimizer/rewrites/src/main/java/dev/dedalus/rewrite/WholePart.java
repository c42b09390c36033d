package dev.dedalus.rewrite;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Looks up the part that a step changes, and refuses the step if the part does not exist or is
 * already partitioned.
 */
final class WholePart {
  private WholePart() {}

  /** Returns the part, which must not be at a gate. */
  static Part of(Placement placement, Step step) throws RefusedException {
    Part part = whole(placement, step);
    if (placement.gateAt(part.name()).isPresent()) {
      throw atGate(step, part);
    }
    return part;
  }

  /**
   * Returns the part, which may be at a gate only if it is before an acknowledged gate with a
   * single node behind it, or behind a keyed gate.
   */
  static Part before(Placement placement, Step step) throws RefusedException {
    Part part = whole(placement, step);
    return placement.gateAt(part.name()).filter(at -> isBeforeOne(placement, at, part)).isPresent()
        ? part
        : keyed(placement, step);
  }

  /** Returns the part, which may be at a gate only if it is behind a keyed gate. */
  static Part keyed(Placement placement, Step step) throws RefusedException {
    Part part = whole(placement, step);
    return placement.keyedGateTo(part.name()).isPresent() ? part : of(placement, step);
  }

  private static boolean isBeforeOne(Placement placement, Gate gate, Part part) {
    return gate.from().equals(part.name())
        && gate.delivery() == Gate.Delivery.ACKNOWLEDGED
        && placement.part(gate.to()).partitions() == 1;
  }

  /** Returns the part, which must be behind an acknowledged gate with a single node before it. */
  static Part behind(Placement placement, Step step) throws RefusedException {
    Part part = whole(placement, step);
    Optional<Gate> gate = placement.acknowledgedGateTo(part.name());
    if (gate.isEmpty()) {
      throw RefusedException.wrongStep(
          step,
          "part \""
              + part.name()
              + "\" is not behind an acknowledged gate: apply asymmetric-decoupling first");
    }
    if (placement.part(gate.get().from()).partitions() != 1) {
      throw RefusedException.wrongStep(
          step,
          "part \""
              + gate.get().from()
              + "\" before the gate is partitioned: only one side of a gate can be partitioned");
    }
    return part;
  }

  private static RefusedException atGate(Step step, Part part) {
    return RefusedException.wrongStep(
        step,
        "part \""
            + part.name()
            + "\" is at a gate and cannot be rewritten further:"
            + " make the step that adds the gate the last one");
  }

  /** Refuses the step if any of the given parts is partitioned or at a gate. */
  static void require(Placement placement, Step step, List<Part> parts) throws RefusedException {
    for (Part part : parts) {
      requireWhole(step, part);
      if (placement.gateAt(part.name()).isPresent()) {
        throw atGate(step, part);
      }
    }
  }

  private static Part whole(Placement placement, Step step) throws RefusedException {
    Part part = named(placement, step);
    requireWhole(step, part);
    return part;
  }

  /** The part that a step names, partitioned or not. */
  static Part named(Placement placement, Step step) throws RefusedException {
    return placement.parts().stream()
        .filter(candidate -> candidate.name().equals(step.component()))
        .findFirst()
        .orElseThrow(() -> {
          List<String> names = placement.parts().stream().map(Part::name).toList();
          return RefusedException.wrongStep(
              step, "there is no part \"" + step.component() + "\"; the parts are " + names);
        });
  }

  private static void requireWhole(Step step, Part part) throws RefusedException {
    if (part.partitions() != 1 || !(part.distribution() instanceof Distribution.Single)) {
      throw RefusedException.wrongStep(
          step, "part \"" + part.name() + "\" is partitioned: decouple first, then partition");
    }
  }

  /** Returns the parts of a placement, with one part replaced by the given parts. */
  static List<Part> replaced(Placement placement, Part old, List<Part> by) {
    List<Part> parts = new ArrayList<>();
    for (Part part : placement.parts()) {
      if (part.name().equals(old.name())) {
        parts.addAll(by);
      } else {
        parts.add(part);
      }
    }
    return parts;
  }
}
