package dev.dedalus.plan;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * Checks that neither part at a gate has durable state (docs/internals/recovery.md). Batches that
 * cross a gate are not written to the write-ahead log, so after a crash the receiving part would
 * lack steps that the sending part has taken.
 */
public final class GateDurabilityCheck {
  private GateDurabilityCheck() {}

  /** The first gate next to a part with durable state. */
  public static Optional<Gate> first(Placement placement) {
    return placement.gates().stream()
        .filter(gate -> !mayHave(placement, gate.from()) || !mayHave(placement, gate.to()))
        .findFirst();
  }

  /** Whether a gate may split a part: the part has no durable state, or the program has no WAL. */
  public static boolean mayHave(Placement placement, String part) {
    return !placement.program().durable() || !keeps(placement, part);
  }

  private static boolean keeps(Placement placement, String part) {
    return !KeptRelations.of(placement, placement.part(part)).isEmpty();
  }

  /** Refuses a plan that was built from explicit steps if it has such a gate. */
  public static PlanResult check(PlanResult result) {
    if (!(result instanceof PlanResult.Planned(Plan plan)) || first(plan.placement()).isEmpty()) {
      return result;
    }
    Gate gate = first(plan.placement()).get();
    for (int number = 1; number <= plan.steps().size(); number++) {
      var step = plan.steps().get(number - 1).step();
      if (step.into()
          .filter(name -> name.equals(gate.from()) || name.equals(gate.to()))
          .isPresent()) {
        return new PlanResult.StepRefused(
            number,
            new Refusal(
                step.rewrite(),
                step.component(),
                List.of(),
                "keeps",
                "",
                0,
                "the messages from \""
                    + gate.from()
                    + "\" to \""
                    + gate.to()
                    + "\" are not written to a WAL, but these parts have durable state; the step requires"
                    + " durability.mode Ephemeral",
                false));
      }
    }
    throw new IllegalStateException("no step has made the gate of " + gate.to());
  }
}
