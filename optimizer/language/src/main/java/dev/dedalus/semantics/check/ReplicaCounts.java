package dev.dedalus.semantics.check;

import dev.dedalus.semantics.replicated.Expansion;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import java.util.Optional;

/**
 * The number of instances of a component, and how many of them may be down at once.
 *
 * @param instances the number of instances, or 1 if the declared value is invalid
 * @param survives the number of tolerated failures, or 0 if the declared value is invalid
 */
record ReplicaCounts(int instances, int survives) {
  private static final int MOST_INSTANCES = 10_000;

  static ReplicaCounts of(
      Declaration.Component component, ConstantEvaluation constants, DiagnosticCollector report) {
    int instances = 1;
    boolean known = true;
    if (component.instances().isPresent()) {
      Optional<Long> written = evaluate(component.instances().get(), constants, report);
      known = written.isPresent();
      if (known && (written.get() < 1 || written.get() > MOST_INSTANCES)) {
        report.add(
            DiagnosticCode.OUT_OF_RANGE,
            component.instances().get().span(),
            "component `" + component.name() + "` has " + written.get() + " instances",
            "a component must have 1 to " + MOST_INSTANCES + " instances");
        known = false;
      }
      instances = known ? Math.toIntExact(written.get()) : 1;
    }
    int survives = 0;
    if (component.survives().isPresent()) {
      Term term = component.survives().get();
      long written = evaluate(term, constants, report).orElse(0L);
      if (known && (written < 0 || written > instances)) {
        report.add(
            DiagnosticCode.SURVIVES,
            term.span(),
            "component `"
                + component.name()
                + "` cannot survive "
                + written
                + " failed instances: its instance count is "
                + instances,
            "give a number from 0 to the number of instances");
      } else {
        survives = known ? Math.toIntExact(written) : 0;
      }
    }
    return new ReplicaCounts(instances, survives);
  }

  /**
   * Returns the counts of a replicated component, or empty after an error. It survives 1 by
   * default.
   */
  static Optional<ReplicaCounts> ofService(
      Declaration.Component component, ConstantEvaluation constants, DiagnosticCollector report) {
    Optional<Long> survives =
        component.survives().map(term -> evaluate(term, constants, report)).orElse(Optional.of(1L));
    if (survives.filter(f -> f < 0 || f > Expansion.SURVIVES_MAX).isPresent()) {
      report.add(
          DiagnosticCode.OUT_OF_RANGE,
          component.survives().orElseThrow().span(),
          "a replicated component cannot survive " + survives.get() + " failed servers",
          "give 0, 1 or 2, which run 1, 3 or 5 servers");
      return Optional.empty();
    }
    return survives.map(Math::toIntExact).map(f -> new ReplicaCounts(2 * f + 1, f));
  }

  private static Optional<Long> evaluate(
      Term term, ConstantEvaluation constants, DiagnosticCollector report) {
    Optional<Value> value = constants.evaluate(term);
    if (value.isPresent() && !(value.get() instanceof IntValue)) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          term.span(),
          value.get() + " is not a valid number of instances",
          "give an int");
    }
    return value
        .filter(found -> found instanceof IntValue)
        .map(found -> ((IntValue) found).value());
  }
}
