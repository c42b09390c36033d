package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.Parser;
import java.util.Optional;

/**
 * Looks at a plan's certificate. From the program and the parameters of the plan's JSON it takes
 * each step itself: every condition of docs/rewrites.md is looked at, with the keys and arguments
 * that the plan gives; then the evidence has to say what was found, and parts, rules, channels and
 * routes have to be those that come of the steps. It is written apart from the analyses and
 * rewrites that made the plan, and where it is not sure it rejects.
 */
public final class CertificateChecker {
  private CertificateChecker() {}

  /**
   * Looks at a plan.
   *
   * @param plan its JSON (docs/plans.md)
   */
  public static Certificate check(String plan) {
    int number = 0;
    try {
      StatedPlan stated = StatedPlan.read(plan);
      Placement placement = Placement.asWritten(program(stated));
      for (StatedStep step : stated.steps()) {
        number = step.number();
        placement = next(placement, step);
      }
      Optional<Certificate.Fails> difference = new PlanComparison(stated, placement).difference();
      return difference.isPresent()
          ? difference.get()
          : new Certificate.Holds(stated.steps().size());
    } catch (UnprovenException unproven) {
      return unproven.at(number);
    }
  }

  private static CheckedProgram program(StatedPlan stated) throws UnprovenException {
    ParseResult parsed = Parser.parse("program", stated.program());
    return parsed
        .program()
        .flatMap(program -> Checker.checkForErrors(program, stated.parameters()).program())
        .filter(program -> program.parameters().equals(stated.parameters()))
        .map(program -> stated.isLogged() ? program.logged() : program.ephemeral())
        .orElseThrow(
            () -> UnprovenException.of("program", "the program of the plan does not compile"));
  }

  private static Placement next(Placement placement, StatedStep step) throws UnprovenException {
    if (ShardingCheck.applies(placement, step)) {
      VerifiedStep sharded = ShardingCheck.check(placement, step);
      sharded.require(step);
      return sharded.placement();
    }
    Part part =
        placement.parts().stream()
            .filter(one -> one.name().equals(step.component()))
            .findFirst()
            .orElseThrow(() ->
                UnprovenException.of(
                    "step", "there is no part \"" + step.component() + "\" to change"));
    if (part.partitions() != 1 || !(part.distribution() instanceof Distribution.Single)) {
      throw UnprovenException.of("step", "part \"" + part.name() + "\" is already partitioned");
    }
    PartView view = GatePosition.view(placement, part, step);
    KnownConstructs.require(view);
    VerifiedStep proven = StepCheck.of(step.rewrite()).check(view, step);
    TimerLocalityCheck.require(proven.placement());
    ReadinessCheck.require(proven.placement());
    proven.require(step);
    return proven.placement();
  }
}
