package dev.dedalus.syntax;

import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** What stands in a body, between commas. */
public sealed interface BodyItem {
  /** Where it stands. */
  Span span();

  /**
   * A relation or function with its columns.
   *
   * @param negated {@code !r(..)}, {@code not r(..)} or {@code notin r(..)}
   * @param fresh {@code new r(..)}
   * @param relation the name, qualified by {@code ::} where included or generated
   * @param rows the columns after {@code |} of a row channel; empty where there are none
   */
  record Literal(
      boolean negated,
      boolean fresh,
      String relation,
      List<Term> arguments,
      List<Term> rows,
      Span span)
      implements BodyItem {
    public Literal {
      arguments = List.copyOf(arguments);
      rows = List.copyOf(rows);
    }

    /** Returns a positive literal without rows. */
    public static Literal of(String relation, List<Term> arguments, Span span) {
      return new Literal(false, false, relation, arguments, List.of(), span);
    }

    /** Returns this literal with other terms. */
    public Literal with(List<Term> columns, List<Term> afterBar) {
      return new Literal(negated, fresh, relation, columns, afterBar, span);
    }

    /** Returns this literal after {@code !}. */
    public Literal negation() {
      return new Literal(true, fresh, relation, arguments, rows, span);
    }
  }

  /** {@code left < right} and the like. */
  record Comparison(Comparator comparator, Term left, Term right, Span span) implements BodyItem {
    /** Returns {@code x in s} if this is {@code x notin s}. */
    public Optional<Element> negatedElement() {
      return comparator == Comparator.EQUAL
              && left instanceof Term.Call(String function, List<Term> arguments, _)
              && function.equals(Element.CONTAINS)
              && arguments.size() == 2
              && right instanceof Term.Constant(Value value, _)
              && value.equals(Value.of(false))
          ? Optional.of(new Element(arguments.getLast(), arguments.getFirst(), span))
          : Optional.empty();
    }
  }

  /** {@code pattern = expression}: binds the pattern's variables, matches what is bound. */
  record Binding(Term pattern, Term expression, Span span) implements BodyItem {}

  /** {@code variable in low..high}, both ends included. */
  record Range(Term variable, Term low, Term high, Span span) implements BodyItem {}

  /** {@code pattern in set}: the pattern matches an element of the set. */
  record Element(Term pattern, Term set, Span span) implements BodyItem {
    /** The function that tests membership. */
    public static final String CONTAINS = "self::contains";

    /** Returns {@code value notin set}, which is {@code self::contains(set, value) == false}. */
    public static Comparison negated(Term value, Term set, Span span) {
      return new Comparison(
          Comparator.EQUAL,
          new Term.Call(CONTAINS, List.of(set, value), span),
          new Term.Constant(Value.of(false), span),
          span);
    }
  }

  /** {@code == != < <= > >=}. */
  enum Comparator {
    EQUAL("=="),
    NOT_EQUAL("!="),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">=");

    private final String symbol;

    Comparator(String symbol) {
      this.symbol = symbol;
    }

    /** As written. */
    public String symbol() {
      return symbol;
    }
  }
}
