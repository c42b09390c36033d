package dev.dedalus.semantics.check;

import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Declares, resolves and checks the uses of the built-in {@link RejectReply}. */
final class RejectRules {
  private static final Signature SIGNATURE =
      Signature.builtIn(
          RejectReply.NAME,
          Relation.Kind.REPLY,
          Span.NONE,
          Signature.column("id", Type.Basic.INT),
          Signature.column("kind", Type.Basic.STRING),
          Signature.column("detail", Type.Basic.STRING));

  private RejectRules() {}

  /** Declares the reply if a rule sends it. All other names must have been declared. */
  static void declare(ProgramScope program) {
    for (ComponentScope component : program.components()) {
      for (Declaration declaration : component.source().body()) {
        if (declaration instanceof Declaration.RuleStatement(Rule rule)
            && rule.kind() == Rule.Kind.SEND
            && isName(rule.head().relation())
            && isUndefined(rule.head().relation(), program, component)) {
          program.globals().putIfAbsent(RejectReply.NAME, SIGNATURE);
        }
      }
    }
  }

  /** Returns whether {@link #declare} has declared the reply. */
  static boolean isDeclared(ProgramScope program) {
    return SIGNATURE.equals(program.globals().get(RejectReply.NAME));
  }

  /** Returns whether a name is one of the two names of the reply. */
  static boolean isName(String name) {
    return name.equals(RejectReply.NAME) || name.equals(RejectReply.SHORT_NAME);
  }

  /** Replaces the short name in a rule by the full name, if the short name has no other meaning. */
  static Rule resolve(Rule rule, ProgramScope program, ComponentScope component) {
    if (!program.globals().containsKey(RejectReply.NAME)
        || !isUndefined(RejectReply.SHORT_NAME, program, component)) {
      return rule;
    }
    Rule.Head head = rule.head();
    return new Rule(
        rule.kind(),
        new Rule.Head(
            fullName(head.relation()), head.location(), head.arguments(), head.rows(), head.span()),
        rule.body().stream().map(RejectRules::resolve).toList(),
        rule.span());
  }

  private static BodyItem resolve(BodyItem item) {
    return item instanceof BodyItem.Literal literal
        ? new BodyItem.Literal(
            literal.negated(),
            literal.fresh(),
            fullName(literal.relation()),
            literal.arguments(),
            literal.rows(),
            literal.span())
        : item;
  }

  /** Reports a constant kind that does not exist. The rule's names must have been resolved. */
  static void checkKind(Rule rule, ProgramScope program, DiagnosticCollector report) {
    List<Term> arguments = rule.head().arguments();
    if (!isDeclared(program)
        || !rule.head().relation().equals(RejectReply.NAME)
        || arguments.size() != SIGNATURE.arity()) {
      return;
    }
    Term kind = arguments.get(RejectReply.KIND_COLUMN);
    constantText(kind)
        .filter(text -> RejectReply.Kind.of(text).isEmpty())
        .ifPresent(text ->
            report.add(
                DiagnosticCode.REJECT_KIND,
                kind.span(),
                Value.of(text) + " is not a kind of `reject`",
                Suggestion.or(
                    text,
                    Arrays.stream(RejectReply.Kind.values()).map(RejectReply.Kind::text).toList(),
                    "write \"invalid\", \"constraint\", \"key-reused\" or \"failed\"; for another HTTP status,"
                        + " declare a reply with it, as in `reply unknown(id: int) status 404;`")));
  }

  private static Optional<String> constantText(Term term) {
    return switch (term) {
      case Term.Constant(Value.StringValue text, var _) -> Optional.of(text.value());
      case Term.Named(var _, Value.StringValue text, var _) -> Optional.of(text.value());
      default -> Optional.empty();
    };
  }

  private static String fullName(String name) {
    return name.equals(RejectReply.SHORT_NAME) ? RejectReply.NAME : name;
  }

  private static boolean isUndefined(String name, ProgramScope program, ComponentScope component) {
    return !program.isGlobal(name) && !component.relations().containsKey(name);
  }
}
