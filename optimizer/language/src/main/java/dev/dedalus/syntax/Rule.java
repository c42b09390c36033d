package dev.dedalus.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * {@code head :- body}, {@code head :+ body} or {@code head :~ body}; and what {@code forget} and
 * keyed timers say, as rules.
 *
 * @param span from the head's first character to the body's last
 */
public record Rule(Kind kind, Head head, List<BodyItem> body, Span span) {
  public Rule {
    body = List.copyOf(body);
  }

  /** Returns the {@code :-} rule that derives a literal's row, at the position of the literal. */
  public static Rule deriving(BodyItem.Literal row, List<BodyItem> body) {
    return new Rule(Kind.NOW, Head.of(row), body, row.span());
  }

  /** Returns a rule of the same kind and position. */
  public Rule with(Head otherHead, List<BodyItem> otherBody) {
    return new Rule(kind, otherHead, otherBody, span);
  }

  /** Returns the literals of the body, including those of functions. */
  public List<BodyItem.Literal> literals() {
    List<BodyItem.Literal> literals = new ArrayList<>(body.size());
    for (BodyItem item : body) {
      if (item instanceof BodyItem.Literal literal) {
        literals.add(literal);
      }
    }
    return Collections.unmodifiableList(literals);
  }

  /** When and where the head holds. */
  public enum Kind {
    /** {@code :-}, in the same tick. */
    NOW(":-"),
    /** {@code :+}, in the next tick. */
    NEXT(":+"),
    /** {@code :~}, sent to the head's location. */
    SEND(":~"),
    /** {@code forget r(x) :- ..}: the row r(x), which the body reads first, may vanish. */
    FORGET("forget"),
    /** {@code timer t(x) 1s after r(x, _)}: t(x) arrives once the body's row has stood so long. */
    AFTER("after");

    private final String symbol;

    Kind(String symbol) {
      this.symbol = symbol;
    }

    /** As written. */
    public String symbol() {
      return symbol;
    }

    /** Whether the text has it as a rule; else a declaration says it. */
    public boolean isWritten() {
      return switch (this) {
        case NOW, NEXT, SEND -> true;
        case FORGET, AFTER -> false;
      };
    }
  }

  /**
   * {@code relation@location(arguments | rows)}.
   *
   * @param location present exactly where {@code @} is written
   */
  public record Head(
      String relation, Optional<Term> location, List<Term> arguments, List<Term> rows, Span span) {
    public Head {
      arguments = List.copyOf(arguments);
      rows = List.copyOf(rows);
    }

    /** Returns the head that derives a literal's row. */
    public static Head of(BodyItem.Literal row) {
      return new Head(row.relation(), Optional.empty(), row.arguments(), row.rows(), row.span());
    }

    /** Returns the literal that reads this row. */
    public BodyItem.Literal literal() {
      return new BodyItem.Literal(false, false, relation, arguments, rows, span);
    }

    /** Returns this head with other terms. */
    public Head with(List<Term> columns, List<Term> afterBar) {
      return new Head(relation, location, columns, afterBar, span);
    }
  }
}
