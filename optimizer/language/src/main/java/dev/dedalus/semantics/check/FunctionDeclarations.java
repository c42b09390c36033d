package dev.dedalus.semantics.check;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.GenericFunction;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.function.Unpack;
import dev.dedalus.semantics.Function;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A {@code function} statement names a function of the registry, as that is. */
final class FunctionDeclarations {
  private final FunctionRegistry registry;
  private final TypeNames types;
  private final DiagnosticCollector report;

  FunctionDeclarations(FunctionRegistry registry, TypeNames types, DiagnosticCollector report) {
    this.registry = registry;
    this.types = types;
    this.report = report;
  }

  /** The function; absent after a diagnostic. */
  Optional<Function> check(Declaration.Function declared) {
    Optional<ProgramFunction> function = registry.find(declared.name());
    List<Type> arguments = types(declared.arguments());
    List<Type> results = types(declared.results());
    if (function.isEmpty()) {
      unknown(declared);
      return Optional.empty();
    }
    if (arguments.size() != declared.arguments().size()
        || results.size() != declared.results().size()) {
      return Optional.empty();
    }
    if (!declared.pure()) {
      mismatch(
          declared,
          "is not declared `pure`",
          "add `pure` at the end of the declaration; only pure functions are supported");
      return Optional.empty();
    }
    return matches(declared, function.get(), arguments, results)
        ? Optional.of(new Function(declared.name(), arguments, results))
        : Optional.empty();
  }

  /** Compares the declared types with those of the implementation, and reports a difference. */
  private boolean matches(
      Declaration.Function declared,
      ProgramFunction function,
      List<Type> arguments,
      List<Type> results) {
    if (!takes(function.arguments(), arguments)) {
      mismatch(
          declared,
          "takes " + arguments(function.arguments()) + ", not " + columns(arguments),
          "declare the same argument types as the implementation; use a tuple to pass several values as one");
      return false;
    }
    if (function instanceof GenericFunction generic && generic.result(arguments).isEmpty()) {
      mismatch(
          declared,
          "takes " + generic.takes() + ", not " + columns(arguments),
          "declare arguments that the function takes");
      return false;
    }
    if (function instanceof Unpack && results.size() != 1) {
      mismatch(declared, "returns one value", "use a tuple to return several values as one");
      return false;
    }
    List<Type> returned =
        function instanceof Unpack ? results : GenericFunction.results(function, arguments);
    if (!results.equals(returned)) {
      mismatch(
          declared,
          "returns " + columns(returned) + ", not " + columns(results),
          "declare the same result types as the implementation");
      return false;
    }
    return true;
  }

  private void unknown(Declaration.Function declared) {
    List<String> origins = registry.ambiguous(declared.name());
    if (!origins.isEmpty()) {
      report.add(
          DiagnosticCode.UNKNOWN_FUNCTION,
          declared.span(),
          "function `"
              + declared.name()
              + "` is installed more than once, by "
              + String.join(" and ", origins),
          "keep only one of these JARs on the class path, or rename the functions");
      return;
    }
    String known = "available functions: " + String.join(", ", registry.functions().keySet());
    String broken =
        registry.broken().isEmpty() ? "" : "; not usable: " + String.join("; ", registry.broken());
    report.add(
        DiagnosticCode.UNKNOWN_FUNCTION,
        declared.span(),
        "no function `" + declared.name() + "` is built in or installed",
        Suggestion.or(declared.name(), registry.functions().keySet(), known) + broken);
  }

  private static boolean takes(List<Optional<Type>> wanted, List<Type> given) {
    if (wanted.size() != given.size()) {
      return false;
    }
    for (int i = 0; i < given.size(); i++) {
      if (wanted.get(i).isPresent() && !wanted.get(i).get().equals(given.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static String arguments(List<Optional<Type>> types) {
    return String.join(
        ", ", types.stream().map(type -> type.map(Type::toString).orElse("any type")).toList());
  }

  private void mismatch(Declaration.Function declared, String what, String help) {
    report.add(
        DiagnosticCode.FUNCTION_MISMATCH,
        declared.span(),
        "function `" + declared.name() + "` " + what,
        help);
  }

  private List<Type> types(List<Declaration.Column> columns) {
    List<Type> found = new ArrayList<>();
    if (types.checkDistinct(columns)) {
      columns.forEach(column -> types.resolve(column.type()).ifPresent(found::add));
    }
    return found;
  }

  private static String columns(List<Type> types) {
    return String.join(", ", types.stream().map(Type::toString).toList());
  }
}
