package dev.dedalus.semantics.notation;

import static dev.dedalus.semantics.DeclaredTypes.UNKNOWN;

import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.SetLiterals;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.DeclaredType.Kind;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Replaces the records, members, lists and sets of one rule or constant by the tuples and sets that
 * store them.
 *
 * <pre>
 * {zip: z, street: s}     (s, z)
 * home.zip                a variable v, with (_, v) = home in the body
 * [a, b]                  {(0, a), (1, b)}
 * {1, x}                  self::set_with({1}, x)
 * </pre>
 */
final class StructuredValues {
  /** The limit of the elements of the sets and lists of a rule that are not literal values. */
  static final int COMPUTED_ELEMENTS_MAX = 64;

  private final Scope scope;
  private final ValueShapes shapes;
  private final Map<String, DeclaredType> variables;
  private final Set<BodyItem> members = new LinkedHashSet<>();
  private int computedElements;

  /** How a term is used. */
  enum Use {
    PATTERN,
    VALUE,
    /**
     * A value that is only compared, or is validated later, so a set may stand for an optional
     * value.
     */
    UNCHECKED
  }

  private StructuredValues(Scope scope, ValueShapes shapes, Map<String, DeclaredType> variables) {
    this.scope = scope;
    this.shapes = shapes;
    this.variables = variables;
  }

  /** Lowers a rule, in which some columns are variables too. */
  static Rule lower(Rule rule, List<Declaration.Column> given, Scope scope, ValueShapes shapes) {
    StructuredValues values =
        new StructuredValues(scope, shapes, shapes.variables(rule.body(), given));
    List<BodyItem> body = rule.body().stream().map(values::item).toList();
    BodyItem.Literal row =
        values.literal(rule.head().literal(), given.isEmpty() ? Use.VALUE : Use.UNCHECKED);
    Optional<Term> location =
        rule.head().location().map(term -> values.term(term, UNKNOWN, Use.VALUE));
    return rule.with(
        new Rule.Head(row.relation(), location, row.arguments(), row.rows(), row.span()),
        Statements.joined(body, List.copyOf(values.members)));
  }

  /** Lowers a constant expression. One that selects a member is left for the checker to refuse. */
  static Term constant(Term term, DeclaredType expected, Scope scope, ValueShapes shapes) {
    StructuredValues values = new StructuredValues(scope, shapes, Map.of());
    Term lowered = values.term(term, expected, Use.VALUE);
    return values.members.isEmpty() ? lowered : term;
  }

  private BodyItem item(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal literal -> literal(literal, Use.PATTERN);
      case BodyItem.Comparison(var comparator, var left, var right, var span) ->
          new BodyItem.Comparison(
              comparator,
              term(left, shape(right), Use.UNCHECKED),
              term(right, shape(left), Use.UNCHECKED),
              span);
      case BodyItem.Binding(var pattern, var value, var span) ->
          new BodyItem.Binding(
              term(pattern, shape(value), Use.PATTERN),
              term(value, shape(pattern), Use.UNCHECKED),
              span);
      case BodyItem.Element(var pattern, var set, var span) ->
          new BodyItem.Element(
              term(pattern, ValueShapes.element(shape(set)), Use.PATTERN),
              term(set, UNKNOWN, Use.VALUE),
              span);
      case BodyItem.Range range -> TermTree.replace(range, term -> term(term, UNKNOWN, Use.VALUE));
    };
  }

  private BodyItem.Literal literal(BodyItem.Literal literal, Use use) {
    List<Term> terms = terms(TermTree.of(literal), i -> shapes.column(literal, i), use);
    int bar = literal.arguments().size();
    return literal.with(terms.subList(0, bar), terms.subList(bar, terms.size()));
  }

  private DeclaredType shape(Term term) {
    return shapes.of(term, variables);
  }

  private List<Term> terms(List<Term> terms, IntFunction<DeclaredType> expected, Use use) {
    List<Term> lowered = new ArrayList<>();
    for (Term term : terms) {
      lowered.add(term(term, expected.apply(lowered.size()), use));
    }
    return lowered;
  }

  private Term term(Term term, DeclaredType expected, Use use) {
    Optional<Term.Sugar> record = ValueShapes.asRecord(term, expected);
    if (record.isPresent()) {
      return record(record.get(), expected.kind() == Kind.RECORD ? expected : shape(term), use);
    }
    if (term instanceof Term.Tuple tuple) {
      List<DeclaredType> parts =
          expected.parts().size() == tuple.elements().size() ? expected.parts() : List.of();
      return new Term.Tuple(
          terms(tuple.elements(), i -> ValueShapes.at(parts, i), use), tuple.span());
    }
    if (term instanceof Term.Sugar sugar) {
      return sugar(sugar, expected, use);
    }
    if (!expected.isPlain()) {
      checkShape(shape(term), expected, use, term.span());
    }
    DeclaredType operand =
        switch (term) {
          case Term.Aggregate one when one.kind() == Term.AggregateKind.COLLECT ->
              ValueShapes.element(expected);
          case Term.Aggregate _, Term.Extremum _ -> expected;
          default -> UNKNOWN;
        };
    return TermTree.replaceChildren(term, child -> term(child, operand, Use.VALUE));
  }

  private Term sugar(Term.Sugar sugar, DeclaredType expected, Use use) {
    List<Term> operands = sugar.operands();
    Span span = sugar.span();
    return switch (sugar.kind()) {
      case COLUMNS, RECORD -> sugar;
      case ELSE ->
          new Term.Sugar(
              sugar.kind(),
              List.of(),
              List.of(
                  term(operands.getFirst(), expected, use),
                  term(operands.getLast(), expected, Use.VALUE)),
              span);
      case MEMBER -> {
        checkShape(shape(sugar), expected, use, span);
        yield member(sugar);
      }
      case SET -> set(operands, expected, span);
      case LIST ->
          set(
              IntStream.range(0, operands.size())
                  .<Term>mapToObj(i ->
                      new Term.Tuple(
                          List.of(new Term.Constant(Value.of(i), span), operands.get(i)),
                          operands.get(i).span()))
                  .toList(),
              expected,
              span);
    };
  }

  /** The stored types do not tell these shapes apart, so the checker would accept them. */
  private void checkShape(DeclaredType found, DeclaredType expected, Use use, Span span) {
    if (found.kind() == Kind.RECORD
        && expected.kind() == Kind.RECORD
        && !found.names().equals(expected.names())) {
      scope.report(
          DiagnosticCode.TYPE_MISMATCH,
          span,
          "this value is " + found + ", but " + expected + " is needed",
          "use one type in both places, or build the record from its members");
    } else if (use == Use.VALUE
        && expected.kind() == Kind.OPTIONAL
        && found.isCollection()
        && found.kind() != Kind.OPTIONAL) {
      scope.report(
          DiagnosticCode.TYPE_MISMATCH,
          span,
          "an optional value is needed, but this one can have several elements",
          "write `{x}` for a value, or `{}` for none");
    } else if (found.isCollection()) {
      checkShape(ValueShapes.element(found), ValueShapes.element(expected), use, span);
    } else {
      for (int i = 0; i < found.parts().size(); i++) {
        checkShape(found.part(i), ValueShapes.at(expected.parts(), i), use, span);
      }
    }
  }

  private Term record(Term.Sugar record, DeclaredType type, Use use) {
    Span span = record.span();
    if (type.kind() != Kind.RECORD) {
      scope.report(
          DiagnosticCode.TYPE_MISMATCH,
          span,
          "the type of this record is not clear",
          "declare one record type with these members, or write the record directly into a declared column");
      return record;
    }
    if (!NamedColumns.checkNames(record, type.names(), "the record", "member", scope)) {
      return record;
    }
    List<Term> values = new ArrayList<>();
    for (String name : type.names()) {
      int place = record.names().indexOf(name);
      DeclaredType member = ValueShapes.member(type, name);
      if (place >= 0) {
        values.add(term(record.operands().get(place), member, use));
      } else if (use == Use.PATTERN) {
        values.add(new Term.Wildcard(span));
      } else if (member.kind() == Kind.OPTIONAL) {
        values.add(set(List.of(), member, span));
      } else {
        scope.report(
            DiagnosticCode.UNKNOWN_COLUMN,
            span,
            "member `" + name + "` has no value",
            "add `" + name + ": VALUE`");
      }
    }
    return stored(values, span);
  }

  private static Term stored(List<Term> members, Span span) {
    return members.size() == 1 ? members.getFirst() : new Term.Tuple(members, span);
  }

  private Term member(Term.Sugar path) {
    Span span = path.span();
    Term owner = path.operands().getFirst();
    DeclaredType type = shape(owner);
    for (String name : path.names()) {
      if (!type.names().contains(name)) {
        scope.report(
            DiagnosticCode.UNKNOWN_COLUMN,
            span,
            "`%s` has no member `%s`"
                .formatted(GeneratedNames.withMembers(Printer.print(owner)), name),
            type.kind() == Kind.RECORD
                ? Suggestion.or(name, type.names(), "use one of " + String.join(", ", type.names()))
                : "it is not a record; read an optional value with `x in maybe`, and a list with `(i, x) in lines`");
        break;
      }
      Term member = new Term.Variable(GeneratedNames.member(Printer.print(owner), name), span);
      members.add(
          new BodyItem.Binding(
              stored(
                  type.names().stream()
                      .map(one -> one.equals(name) ? member : new Term.Wildcard(span))
                      .toList(),
                  span),
              owner,
              span));
      owner = member;
      type = ValueShapes.member(type, name);
    }
    return owner;
  }

  private Term set(List<Term> written, DeclaredType expected, Span span) {
    if (written.size() > 1) {
      checkShape(DeclaredType.collection(Kind.SET, UNKNOWN), expected, Use.VALUE, span);
    }
    List<Term> literal = new ArrayList<>();
    List<Term> computed = new ArrayList<>();
    for (Term element : terms(written, _ -> ValueShapes.element(expected), Use.VALUE)) {
      (SetLiterals.constant(List.of(element), span).isPresent() ? literal : computed).add(element);
    }
    Term set = SetLiterals.constant(literal, span).orElse(null);
    if (set == null) {
      scope.report(
          DiagnosticCode.TYPE_MISMATCH,
          span,
          "the elements have different types",
          "use one type for all elements");
      return new Term.Wildcard(span);
    }
    computedElements += computed.size();
    if (computedElements > COMPUTED_ELEMENTS_MAX) {
      scope.report(
          DiagnosticCode.TOO_LARGE,
          span,
          "more than "
              + COMPUTED_ELEMENTS_MAX
              + " elements of this statement are not literal values",
          "derive the elements as rows of a relation, and build the set with `collect(x)`");
      return set;
    }
    for (Term element : computed) {
      set = new Term.Call("self::set_with", List.of(set, element), span);
    }
    return set;
  }
}
