package dev.dedalus.cost;

import dev.dedalus.semantics.CheckedProgram;
import java.util.Optional;

/**
 * The calibrated costs of one program, as multiples of what the coefficients of a profile predict.
 * They therefore also apply to the parts of a component, and to another mix of requests.
 *
 * @param program its name; empty for {@link #NONE}
 * @param fixed multiply the cost of a batch: steps, socket operations and fsyncs
 * @param marginal multiply all other costs
 */
public record ComponentCosts(String program, CostFactors fixed, CostFactors marginal) {
  /** The costs of a profile that was not calibrated for a program. */
  public static final ComponentCosts NONE =
      new ComponentCosts("", CostFactors.NONE, CostFactors.NONE);

  /** Says why these costs do not apply to a program, if they are those of another one. */
  public Optional<String> mismatch(CheckedProgram other) {
    String name = other.source().name();
    return program.isEmpty() || program.equals(name)
        ? Optional.empty()
        : Optional.of("was calibrated for the program %s, and not for %s".formatted(program, name));
  }
}
