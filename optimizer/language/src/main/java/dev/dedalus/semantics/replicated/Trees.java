package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Builds the parts of generated rules. {@link GeneratedRules} gives them their positions. */
final class Trees {

  static final Term ANY = new Term.Wildcard(Span.NONE);
  static final Term NO_BYTES = constant(Value.BytesValue.wrap(new byte[0]));
  static final Term INDEX =
      new Term.Aggregate(Term.AggregateKind.INDEX, List.of(), List.of(), Span.NONE);

  // The variables that several generators use.
  static final Term CLIENT = variable("c");
  static final Term ID = variable("id");
  static final Term BYTES = variable("b");
  static final Term READ = variable("q");

  private Trees() {}

  static Term variable(String name) {
    return new Term.Variable(name, Span.NONE);
  }

  /** Returns the variables {@code x1, x2, ..} for some columns. */
  static List<Term> variables(List<Relation.Column> columns) {
    return IntStream.rangeClosed(1, columns.size()).mapToObj(i -> variable("x" + i)).toList();
  }

  /** Returns a row with wildcards in place of all but some of its terms. */
  static List<Term> only(List<Term> kept, List<Term> row) {
    return row.stream().map(term -> kept.contains(term) ? term : ANY).toList();
  }

  static Term constant(Value value) {
    return new Term.Constant(value, Span.NONE);
  }

  /** Returns a constant that {@code lib/raft} declares. */
  static Term libraryConstant(String name) {
    return variable(Names.PREFIX + name);
  }

  /** Returns a tuple of such elements as {@link #atom} takes, or the only element. */
  static Term tuple(Object... elements) {
    List<Term> terms = flatten(Term.class, elements);
    return terms.size() == 1 ? terms.getFirst() : new Term.Tuple(terms, Span.NONE);
  }

  static Term aggregate(Term.AggregateKind kind, Term argument) {
    return new Term.Aggregate(kind, List.of(argument), List.of(), Span.NONE);
  }

  static Term choose(Term argument) {
    return aggregate(Term.AggregateKind.CHOOSE, argument);
  }

  /** Returns a literal. Each column is a term, a whole number, or a list of terms. */
  static BodyItem.Literal atom(String relation, Object... columns) {
    return new BodyItem.Literal(
        false, false, relation, flatten(Term.class, columns), List.of(), Span.NONE);
  }

  /** Returns an {@link #atom} of a relation of {@code lib/raft}. */
  static BodyItem.Literal raft(String relation, Object... columns) {
    return atom(Names.PREFIX + relation, columns);
  }

  static BodyItem not(BodyItem.Literal literal) {
    return new BodyItem.Literal(
        true, false, literal.relation(), literal.arguments(), List.of(), Span.NONE);
  }

  static BodyItem compare(Term left, BodyItem.Comparator comparator, Term right) {
    return new BodyItem.Comparison(comparator, left, right, Span.NONE);
  }

  /** Returns the item if the condition holds. */
  static List<BodyItem> onlyIf(boolean condition, BodyItem item) {
    return condition ? List.of(item) : List.of();
  }

  /** Replaces each list by its elements, and each number by a constant. */
  static <T> List<T> flatten(Class<T> type, Object... parts) {
    List<T> flat = new ArrayList<>();
    for (Object part : parts) {
      switch (part) {
        case List<?> many -> many.forEach(one -> flat.add(type.cast(one)));
        case Number number -> flat.add(type.cast(constant(Value.of(number.longValue()))));
        default -> flat.add(type.cast(part));
      }
    }
    return flat;
  }

  static Term compute(Term left, Term.Operator operator, Term right) {
    return new Term.Arithmetic(operator, left, right, Span.NONE);
  }

  static TypeName typeName(Type type, Span span) {
    return switch (type) {
      case Type.Basic basic -> new TypeName.Simple(basic.toString(), span);
      case Type.Tuple tuple ->
          new TypeName.Tuple(
              tuple.elements().stream().map(one -> typeName(one, span)).toList(), span);
      case Type.SetOf set -> new TypeName.SetOf(typeName(set.element(), span), span);
    };
  }

  static Term text(String text) {
    return constant(Value.of(text));
  }
}
