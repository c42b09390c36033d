package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a part must find again after a crash. A part that keeps nothing needs no disk. */
public final class KeptRelations {
  private KeptRelations() {}

  /** The relations that the part carries and its component keeps, in order of names. */
  public static List<String> of(Placement placement, Part part) {
    Component component = placement.program().component(part.component());
    return carried(part.rules()).filter(component::keeps).toList();
  }

  /** The same, but none if the program runs without WALs. */
  public static List<String> durable(Placement placement, Part part) {
    return placement.program().durable() ? of(placement, part) : List.of();
  }

  /** Whether the nodes of a part have WALs, for durable relations or for a gate. */
  public static boolean hasWal(Placement placement, Part part) {
    return !durable(placement, part).isEmpty()
        || (placement.program().durable() && loggingGateAt(placement, part).isPresent());
  }

  /**
   * The gate at a part, if its upstream node records what the partitions may lack after a crash.
   */
  public static Optional<Gate> loggingGateAt(Placement placement, Part part) {
    return placement
        .gateAt(part.name())
        .filter(gate ->
            gate.isLogged()
                || (gate.isJoint() && !durable(placement, placement.part(gate.to())).isEmpty()));
  }

  /** The relations that rules carry from step to step, in order of names. */
  public static Stream<String> carried(List<CheckedRule> rules) {
    return rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
        .map(rule -> rule.rule().head().relation())
        .filter(GeneratedNames::isWritten)
        .distinct()
        .sorted();
  }
}
