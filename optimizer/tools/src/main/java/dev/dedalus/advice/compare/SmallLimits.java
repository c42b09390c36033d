package dev.dedalus.advice.compare;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Small values for the large parameters and constants of a program, so that a few requests fill a
 * window, exhaust a balance or reach a capacity.
 */
record SmallLimits(SortedMap<String, Value> values) {
  /** A smaller number is more likely to count instances or to name an operation. */
  private static final long LARGE_MIN = 8;

  private static final long SMALL = 2;

  /** Chooses values, in their former order, for the limits on which two programs agree. */
  static SmallLimits of(CheckedProgram original, CheckedProgram edited) {
    SortedMap<String, Value> large = settings(original);
    large.entrySet().retainAll(settings(edited).entrySet());
    large.values().removeIf(value -> !(value instanceof Value.IntValue(long n) && n >= LARGE_MIN));
    List<Value> ranks = large.values().stream().distinct().sorted().toList();
    large.replaceAll((name, value) ->
        Value.of(Math.max(SMALL + ranks.indexOf(value), lowerBound(original, name))));
    return new SmallLimits(large);
  }

  private static SortedMap<String, Value> settings(CheckedProgram program) {
    SortedMap<String, Value> settings = new TreeMap<>(program.parameters());
    for (Declaration.Const constant : program.source().declarations(Declaration.Const.class)) {
      if (constant.expression() instanceof Term.Constant literal
          && !constant.name().contains("::")) {
        settings.put(constant.name(), literal.value());
      }
    }
    return settings;
  }

  private static long lowerBound(CheckedProgram program, String name) {
    return program.source().parameters().stream()
        .filter(parameter -> parameter.name().equals(name))
        .flatMap(parameter -> parameter.bounds().stream())
        .mapToLong(
            bounds -> bounds.low() instanceof Term.Constant(Value.IntValue(long low), _) ? low : 0)
        .findFirst()
        .orElse(0);
  }

  /** Returns the program with these values, or empty if there are none or it rejects them. */
  Optional<CheckedProgram> applyTo(CheckedProgram program) {
    if (values.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Value> parameters = new TreeMap<>(program.parameters());
    parameters.replaceAll((name, given) -> values.getOrDefault(name, given));
    List<Declaration> declarations =
        program.source().declarations().stream()
            .filter(each -> !(each instanceof Declaration.Test))
            .map(this::lowered)
            .toList();
    return Checker.checkForErrors(program.source().withDeclarations(declarations), parameters)
        .program()
        .map(small -> program.durable() ? small.logged() : small.ephemeral())
        .map(small -> small.with(program.arithmetic()));
  }

  private Declaration lowered(Declaration declaration) {
    return declaration instanceof Declaration.Const(String name, _, Span span)
            && values.containsKey(name)
        ? new Declaration.Const(name, new Term.Constant(values.get(name), span), span)
        : declaration;
  }
}
