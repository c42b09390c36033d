package dev.dedalus.operator.validate;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanResource;
import java.util.Optional;

/** Keeps the wrapping arithmetic of stored data, until the author changes the program. */
final class KeptArithmetic {
  private KeptArithmetic() {}

  /**
   * Returns the spec with the arithmetic of its next plan.
   *
   * @param stored the plan that runs, or that was recorded with the volumes that were found
   */
  static Validated.Valid apply(Validated.Valid valid, Optional<PlanResource> stored) {
    ProgramSummary program = valid.program();
    Restore restore = valid.spec().restore();
    boolean wraps =
        stored
            .map(plan -> continuesWrapping(valid, plan))
            .orElse(restore != null && restore.arithmetic() == Restore.Arithmetic.Wrapping);
    // The plans of a service are the same either way.
    if (!wraps || program.hash().equals(program.wrappingHash())) {
      return valid;
    }
    CheckRequest source = valid.source();
    return new Validated.Valid(
        valid.spec(),
        new CheckRequest(
            source.manifest(), source.configMap(), source.revision(), true, source.keepsBinary()),
        program,
        valid.goals(),
        InputsHash.withRevision(InputsHash.ofSpec(valid.inputsHash()), source.revision(), true));
  }

  /**
   * The hashes cannot tell an edit from a new library revision if the spec has changed too. Such a
   * program keeps wrapping. The library's own programs do not depend on it.
   */
  private static boolean continuesWrapping(Validated.Valid valid, PlanResource plan) {
    if (valid.isProgramOf(plan)) {
      return valid.program().wrappingHash().equals(plan.getSpec().plan().program());
    }
    return InputsHash.wraps(plan)
        && valid.spec().program().library() == null
        && (valid.isSpecOf(plan)
            || (valid.program().includesLibrary()
                && !InputsHash.revision(plan).equals(valid.source().revision())));
  }
}
