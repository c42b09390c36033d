package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the certificate of a plan (docs/internals/planner.md#the-certificate-checker).
 *
 * <p>The checker starts from the program and the parameters in the plan's JSON, and applies every
 * step itself. It checks each precondition with the keys and arguments that the step states. The
 * step's evidence must equal the checker's own findings. At the end, the plan's parts, rules,
 * channels and routes must be those that the steps produce.
 *
 * <p>The checker shares no code with the analyses and rewrites that made the plan. It rejects every
 * step that it cannot prove.
 */
public final class CertificateChecker {
  private CertificateChecker() {}

  /**
   * Checks a plan.
   *
   * @param plan the plan as JSON (docs/internals/planner.md#plan-format)
   */
  public static Certificate check(String plan) {
    return check(plan, Set.of(), CertificateChecker::compile, true);
  }

  /** The parser and the type checker, which the certificate checker trusts. */
  public interface FrontEnd {
    /** Returns the same as {@link CertificateChecker#compile}, possibly from an earlier call. */
    Optional<CheckedProgram> compile(String text, Map<String, Value> parameters);
  }

  /** Parses and checks a program, and returns empty if it has errors. */
  public static Optional<CheckedProgram> compile(String text, Map<String, Value> parameters) {
    return Parser.parse("program", text)
        .program()
        .flatMap(program -> Checker.checkForErrors(program, parameters).program());
  }

  /**
   * Checks a stored plan under the assumptions that earlier releases made. They did not require
   * {@link FirstStepCheck}.
   *
   * @param repeating the channels that count as declared {@code may repeat}
   */
  public static Certificate checkStored(String plan, Set<String> repeating, FrontEnd frontEnd) {
    return check(plan, repeating, frontEnd, false);
  }

  private static Certificate check(
      String plan, Set<String> repeating, FrontEnd frontEnd, boolean isNew) {
    int number = 0;
    try {
      StatedPlan stated = StatedPlan.read(plan);
      Placement placement =
          Placement.asWritten(program(stated, frontEnd).assumingRepeats(repeating));
      for (StatedStep step : stated.steps()) {
        number = step.number();
        placement = next(placement, step, isNew);
      }
      Optional<Certificate.Fails> difference = new PlanComparison(stated, placement).difference();
      return difference.isPresent()
          ? difference.get()
          : new Certificate.Holds(stated.steps().size());
    } catch (UnprovenException unproven) {
      return unproven.at(number);
    }
  }

  private static CheckedProgram program(StatedPlan stated, FrontEnd frontEnd)
      throws UnprovenException {
    return frontEnd
        .compile(stated.program(), stated.parameters())
        .filter(program -> program.parameters().equals(stated.parameters()))
        .map(program -> stated.isLogged() ? program.logged() : program.ephemeral())
        .map(program -> program.with(stated.arithmetic()))
        .orElseThrow(
            () -> UnprovenException.of("program", "the program of the plan does not compile"));
  }

  private static Placement next(Placement placement, StatedStep step, boolean isNew)
      throws UnprovenException {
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
    KnownConstructs.requireNoClock(placement, part, step);
    PartView view = GatePosition.view(placement, part, step);
    KnownConstructs.require(view);
    VerifiedStep proven = StepCheck.of(step.rewrite()).check(view, step);
    KnownConstructs.requireClockReadersUnchanged(placement, proven.placement(), step);
    TimerLocalityCheck.require(proven.placement());
    ReadinessCheck.require(proven.placement());
    GatePosition.requireNewGateRecovers(placement, proven.placement());
    if (isNew) {
      FirstStepCheck.require(proven.placement());
    }
    proven.require(step);
    return proven.placement();
  }
}
