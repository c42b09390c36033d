package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code component c ready r}: after every step the rules that derive r stand in one part, which is
 * on one node. So r holds there exactly when it would in the logical node, or once what that part
 * is told has arrived.
 */
final class ReadinessCheck {
  private static final String CONDITION = "ready";

  private ReadinessCheck() {}

  static void require(Placement after) throws UnprovenException {
    for (Component component : after.program().components()) {
      if (component.ready().isPresent()) {
        require(after, component, component.ready().get());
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

  /** No rule that derives it moves to where facts stand for one tick only. */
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
