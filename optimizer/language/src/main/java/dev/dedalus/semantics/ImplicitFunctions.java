package dev.dedalus.semantics;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The functions on sets, strings, bytes and integers, which a rule can call without a declaration.
 * A call such as {@code size(s)} is resolved to {@code self::size(s)}, so that it cannot be
 * confused with a relation or with an installed function. {@code starts_with(k, p)} is resolved to
 * {@code self::starts_with(k, p, true)}.
 */
public final class ImplicitFunctions {
  /** Their names, without the qualifier. */
  public static final List<String> NAMES =
      List.of(
          "concat",
          "contains",
          "index_of",
          "length",
          "lower",
          "prefix_end",
          "size",
          "starts_with",
          "substring",
          "to_int",
          "to_string",
          "trim",
          "upper",
          "wrapping_add",
          "wrapping_mul",
          "wrapping_sub");

  private ImplicitFunctions() {}

  /** Whether a name, with or without {@code self::}, is that of such a function. */
  public static boolean isName(String name) {
    return NAMES.contains(unqualified(name)) || FunctionRegistry.INTERNAL.contains(name);
  }

  /**
   * Returns the declaration that such a function has implicitly. Its argument types are
   * placeholders, because the types of each call are inferred.
   */
  public static Function declaration(String name) {
    ProgramFunction function = FunctionRegistry.INSTALLED.find(qualified(name)).orElseThrow();
    List<Type> arguments =
        function.arguments().stream().map(type -> type.orElse(Type.Basic.STRING)).toList();
    return new Function(qualified(name), arguments, function.results());
  }

  /**
   * Returns the rule with the full names of these functions.
   *
   * @param isFunction whether the program declares a function with a name
   * @param isRelation whether the program has a relation with a name
   * @param used receives the declaration of each function that the rule calls implicitly
   */
  public static Rule resolve(
      Rule rule,
      Predicate<String> isFunction,
      Predicate<String> isRelation,
      Consumer<Function> used) {
    Predicate<String> isImplicit =
        name -> isName(name) && (name.startsWith(FunctionRegistry.SELF) || !isFunction.test(name));
    Rule calls = TermTree.replace(rule, term -> resolve(term, isImplicit, used));
    List<BodyItem> body = new ArrayList<>();
    for (BodyItem item : calls.body()) {
      body.add(
          item instanceof BodyItem.Literal literal
                  && isImplicit.test(literal.relation())
                  && !isRelation.test(literal.relation())
              ? resolve(literal, used)
              : item);
    }
    return new Rule(rule.kind(), calls.head(), body, rule.span());
  }

  private static Term resolve(Term term, Predicate<String> isImplicit, Consumer<Function> used) {
    Term resolved = TermTree.replaceChildren(term, child -> resolve(child, isImplicit, used));
    if (resolved instanceof Term.Call call && isImplicit.test(call.function())) {
      used.accept(declaration(call.function()));
      return new Term.Call(qualified(call.function()), call.arguments(), call.span());
    }
    return resolved;
  }

  private static BodyItem resolve(BodyItem.Literal literal, Consumer<Function> used) {
    Function function = declaration(literal.relation());
    used.accept(function);
    List<Term> columns = new ArrayList<>(literal.arguments());
    if (columns.size() == function.arguments().size()
        && function.results().equals(List.of(Type.Basic.BOOL))) {
      columns.add(new Term.Constant(Value.of(true), literal.span()));
    }
    return new BodyItem.Literal(
        literal.negated(),
        literal.fresh(),
        function.name(),
        columns,
        literal.rows(),
        literal.span());
  }

  private static String qualified(String name) {
    return FunctionRegistry.SELF + unqualified(name);
  }

  private static String unqualified(String name) {
    return name.startsWith(FunctionRegistry.SELF)
        ? name.substring(FunctionRegistry.SELF.length())
        : name;
  }
}
