package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.RejectReply;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.SetLiterals;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Puts named columns into their positions, and fills in the omitted and the implicit ones. */
record NamedColumns(Scope scope, boolean isService) {
  /** Rewrites the relations in a statement of a component. */
  Declaration statement(Declaration statement) {
    return switch (statement) {
      case Declaration.Update(Rule rule) ->
          new Declaration.Update(
              rule.with(Rule.Head.of(pattern(rule.head().literal())), body(rule)));
      case Declaration.Convert conversion -> conversion(conversion);
      case Declaration.Timer(var name, var key, var period, var jitter, var after, var span) ->
          new Declaration.Timer(name, key, period, jitter, after.map(this::pattern), span);
      default -> Statements.map(statement, rule -> rule.with(head(rule), body(rule)));
    };
  }

  private List<BodyItem> body(Rule rule) {
    return rule.body().stream()
        .map(item -> item instanceof BodyItem.Literal literal ? pattern(literal) : item)
        .toList();
  }

  /** Returns a literal in which each omitted column is {@code _}. */
  BodyItem.Literal pattern(BodyItem.Literal literal) {
    return positional(
        literal,
        scope.declared(literal.relation()),
        _ -> Optional.of(new Term.Wildcard(literal.span())));
  }

  /**
   * A stored column keeps its value unless the statement names it, even if the new one has a
   * default.
   */
  private Declaration conversion(Declaration.Convert conversion) {
    Rule rule = conversion.rule();
    List<String> stored = names(conversion.columns());
    BodyItem.Literal row =
        positional(
            rule.head().literal(),
            scope.declared(rule.head().relation()),
            column ->
                stored.contains(column.name())
                    ? Optional.of(new Term.Variable(column.name(), rule.head().span()))
                    : defaultOf(column));
    return new Declaration.Convert(
        conversion.former(), conversion.columns(), rule.with(Rule.Head.of(row), body(rule)));
  }

  private Rule.Head head(Rule rule) {
    Rule.Head head = rule.head();
    Span span = head.span();
    boolean answers = isService && rule.kind() == Rule.Kind.SEND;
    Optional<Scope.Declared> declared = scope.declared(head.relation());
    if (answers && head.location().isEmpty()) {
      declared =
          declared.map(one ->
              one.source() instanceof Declaration.Reply reply
                      && reply.name().equals(RejectReply.NAME)
                  ? new Scope.Declared(reply, one.columns(), one.rows(), 1)
                  : one);
    }
    BodyItem.Literal row =
        positional(
            head.literal(),
            declared,
            column ->
                answers && column.name().equals("id")
                    ? Optional.of(new Term.Variable(Callers.ID, span))
                    : defaultOf(column));
    Optional<Term> location =
        answers && head.location().isEmpty()
            ? Optional.of(new Term.Variable(Callers.CLIENT, span))
            : head.location();
    return new Rule.Head(head.relation(), location, row.arguments(), row.rows(), span);
  }

  /**
   * Returns the declared default of a column, or else the absent value if the column is optional.
   */
  Optional<Term> defaultOf(Declaration.Column column) {
    return column
        .defaultValue()
        .or(() ->
            SetLiterals.constant(List.of(), column.span())
                .filter(_ -> scope.types.of(column.type()).kind() == DeclaredType.Kind.OPTIONAL));
  }

  /**
   * Returns a literal with all its columns in order.
   *
   * @param omitted returns the term for a column that is not written, or empty if it must be
   */
  BodyItem.Literal positional(
      BodyItem.Literal literal,
      Optional<Scope.Declared> found,
      Function<Declaration.Column, Optional<Term>> omitted) {
    Optional<Term.Sugar> named = named(literal.arguments());
    if (named.isEmpty()) {
      return found
          .filter(one -> one.implicit() > 0)
          .map(one -> withImplicit(literal, one, omitted))
          .orElse(literal);
    }
    if (found.isEmpty() && literal.relation().startsWith(Handling.FIRED)) {
      return literal;
    }
    if (found.isEmpty()) {
      scope.report(
          DiagnosticCode.UNKNOWN_RELATION,
          literal.span(),
          "no table, request, reply or channel is named `" + literal.relation() + "`",
          Suggestion.or(
              literal.relation(),
              scope.isFull() ? Set.of() : scope.names(),
              "the columns of a derived relation have no names; write them in parentheses"));
      return literal;
    }
    List<Declaration.Column> columns = new ArrayList<>(found.get().columns());
    if (found.get().source() instanceof Declaration.Reply reply
        && !reply.rows().isEmpty()
        && named.get().names().contains(Declaration.Reply.ROWS)) {
      columns.add(reply.columns().getLast());
    }
    return literal.with(
        ordered(literal, named.get(), columns, omitted),
        named(literal.rows())
            .map(rows -> ordered(literal, rows, found.get().rows(), omitted))
            .orElse(List.of()));
  }

  private static Optional<Term.Sugar> named(List<Term> terms) {
    return !terms.isEmpty()
            && terms.getFirst() instanceof Term.Sugar sugar
            && sugar.kind() == Term.SugarKind.COLUMNS
        ? Optional.of(sugar)
        : Optional.empty();
  }

  private BodyItem.Literal withImplicit(
      BodyItem.Literal literal,
      Scope.Declared declared,
      Function<Declaration.Column, Optional<Term>> omitted) {
    int expected = declared.columns().size() - declared.implicit();
    int given = literal.arguments().size();
    if (given != expected && !(given == expected + 1 && !declared.rows().isEmpty())) {
      scope.report(
          DiagnosticCode.ARITY,
          literal.span(),
          "`%s` has %d column%s, not %d"
              .formatted(literal.relation(), expected, expected == 1 ? "" : "s", given),
          "leave out the client and the id, which are implicit; or name the columns, as in `"
              + literal.relation()
              + "{..}`");
    }
    List<Term> implicit =
        declared.columns().stream()
            .limit(declared.implicit())
            .map(column -> omitted.apply(column).orElse(new Term.Wildcard(literal.span())))
            .toList();
    return literal.with(Statements.joined(implicit, literal.arguments()), literal.rows());
  }

  private List<Term> ordered(
      BodyItem.Literal literal,
      Term.Sugar given,
      List<Declaration.Column> columns,
      Function<Declaration.Column, Optional<Term>> omitted) {
    List<String> names = names(columns);
    if (!checkNames(given, names, "`" + literal.relation() + "`", "column", scope)) {
      return List.of();
    }
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      // A declared column hides the implicit one of the same name.
      int place = names.lastIndexOf(name) == i ? given.names().indexOf(name) : -1;
      Optional<Term> term =
          place >= 0 ? Optional.of(given.operands().get(place)) : omitted.apply(columns.get(i));
      term.ifPresentOrElse(
          terms::add,
          () ->
              scope.report(
                  DiagnosticCode.UNKNOWN_COLUMN,
                  literal.span(),
                  "column `%s` of `%s` has no value".formatted(name, literal.relation()),
                  "add `" + name + ": VALUE`"));
    }
    return Collections.unmodifiableList(terms);
  }

  /** Reports the given names that are not known, and returns whether there are none. */
  static boolean checkNames(
      Term.Sugar given, List<String> known, String owner, String noun, Scope scope) {
    for (int i = 0; i < given.names().size(); i++) {
      String name = given.names().get(i);
      if (!known.contains(name)) {
        scope.report(
            DiagnosticCode.UNKNOWN_COLUMN,
            given.operands().get(i).span(),
            "%s has no %s `%s`".formatted(owner, noun, name),
            Suggestion.or(
                name,
                known,
                known.isEmpty() ? "remove it" : "use one of " + String.join(", ", known)));
      }
    }
    return known.containsAll(given.names());
  }

  static List<String> names(List<Declaration.Column> columns) {
    return columns.stream().map(Declaration.Column::name).toList();
  }
}
