package dev.dedalus.semantics;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the terms that rules pass as the key of a cryptographic function. A {@link SecretParameter}
 * may occur nowhere else. Its value then reaches no row, message or error, and no plan depends on
 * it.
 */
public final class KeyArguments {
  private KeyArguments() {}

  /** Returns the keys of all calls in a program. */
  public static List<Term> of(CheckedProgram program) {
    return rules(program).flatMap(rule -> of(program, rule)).toList();
  }

  private static Stream<Term> of(CheckedProgram program, Rule rule) {
    Stream<List<Term>> ofLiterals =
        rule.literals().stream()
            .filter(literal -> takesKey(program, literal.relation()))
            .map(literal -> literal.arguments());
    Stream<List<Term>> ofCalls =
        TermTree.all(TermTree.of(rule)).stream()
            .flatMap(term ->
                term instanceof Term.Call call && takesKey(program, call.function())
                    ? Stream.of(call.arguments())
                    : Stream.empty());
    return Stream.concat(ofLiterals, ofCalls).map(List::getFirst);
  }

  private static boolean takesKey(CheckedProgram program, String name) {
    return program.functions().containsKey(name) && FunctionRegistry.INSTALLED.takesKey(name);
  }

  /**
   * Reports the other uses of secrets in rules.
   *
   * @param secrets the names of the secret parameters, and of the constants that repeat them
   */
  public static List<Diagnostic> misuses(CheckedProgram program, Set<String> secrets) {
    if (secrets.isEmpty()) {
      return List.of();
    }
    Set<Term> keys = Collections.newSetFromMap(new IdentityHashMap<>());
    keys.addAll(of(program));
    return rules(program)
        .flatMap(rule -> TermTree.all(TermTree.of(rule)).stream())
        .filter(term -> !keys.contains(term))
        .flatMap(term ->
            term instanceof Term.Named named && secrets.contains(named.name())
                ? Stream.of(misuse(named.name(), named.span()))
                : Stream.empty())
        .distinct()
        .toList();
  }

  /** Returns the error for a secret that is not used as a key. */
  public static Diagnostic misuse(String name, Span span) {
    return new Diagnostic(
        DiagnosticCode.SECRET_USE,
        span,
        "`" + name + "` comes from a Secret, so only a rule can use it, and only as a key",
        "pass it directly as the first argument of `sign`, `verify`, `encrypt` or `decrypt`");
  }

  private static Stream<Rule> rules(CheckedProgram program) {
    return program.components().stream()
        .flatMap(component -> component.rules().stream())
        .map(CheckedRule::rule);
  }
}
