package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the readiness relation of {@code component c ready r} after every step. The rules that
 * derive the relation must be in one part, and that part must be a single node. The relation then
 * holds in that part when it would hold in the unoptimized node, or as soon as the rows that are
 * forwarded to the part have arrived.
 */
final class ReadinessCheck {
  private static final String CONDITION = "ready";

  private ReadinessCheck() {}

  static void require(Placement after) throws UnprovenException {
    for (Component component : after.program().components()) {
      if (component.ready().isPresent()) {
        require(after, component, component.ready().get());
      }
      requireStopDelayed(after.partsOf(component.name()));
    }
  }

  /** The runtime also reads {@code self::busy}, in the process that it has told of its stop. */
  private static void requireStopDelayed(List<Part> parts) throws UnprovenException {
    List<Part> told = parts.stream().filter(part -> part.reads(Relation.STOPPING)).toList();
    for (Part part : parts) {
      for (CheckedRule rule : part.rules()) {
        if (!told.isEmpty()
            && !told.contains(part)
            && rule.rule().head().relation().equals(Relation.BUSY)) {
          throw UnprovenException.head(
              "stopping", rule, rule.id() + " delays a stop of which its part does not learn");
        }
      }
    }
  }

  private static void require(Placement after, Component component, String relation)
      throws UnprovenException {
    List<Part> deriving = new ArrayList<>();
    for (Part part : after.partsOf(component.name())) {
      if (after.readiness(part).isPresent()) {
        deriving.add(part);
      }
    }
    if (deriving.size() != 1) {
      throw UnprovenException.of(
          CONDITION, deriving.size() + " parts derive `" + relation + "`, but exactly one must");
    }
    Part only = deriving.getFirst();
    if (only.partitions() != 1 || !(only.distribution() instanceof Distribution.Single)) {
      throw UnprovenException.of(
          CONDITION, "partitions of \"" + only.name() + "\" derive `" + relation + "` separately");
    }
  }

  /**
   * Rejects moving a rule of the readiness relation into a functional part, where forwarded facts
   * are present for only one tick.
   */
  static void requireStays(PartView view, List<CheckedRule> moves) throws UnprovenException {
    Component component = view.placement().program().component(view.part().component());
    for (CheckedRule rule : moves) {
      if (component.ready().filter(rule.rule().head().relation()::equals).isPresent()) {
        throw UnprovenException.head(
            CONDITION, rule, rule.id() + " is part of the node's readiness condition");
      }
    }
  }
}
