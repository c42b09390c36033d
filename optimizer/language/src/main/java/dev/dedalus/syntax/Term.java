package dev.dedalus.syntax;

import dev.dedalus.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pattern or expression: what stands in the columns of heads and literals, in comparisons and
 * bindings.
 */
public sealed interface Term {
  /** Where it stands. */
  Span span();

  /** A variable; before checking also the name of a parameter or constant. */
  record Variable(String name, Span span) implements Term {}

  /** A parameter or constant, resolved by the checker. */
  record Named(String name, Value value, Span span) implements Term {}

  /** {@code _}: any value; under negation: none whatever. */
  record Wildcard(Span span) implements Term {}

  /** A literal value. */
  record Constant(Value value, Span span) implements Term {}

  /** A tuple: builds in heads and expressions, matches in bodies. */
  record Tuple(List<Term> elements, Span span) implements Term {
    public Tuple {
      elements = List.copyOf(elements);
    }
  }

  /** Arithmetic over integers. */
  record Arithmetic(Operator operator, Term left, Term right, Span span) implements Term {}

  /**
   * {@code min(a, b)} or {@code max(a, b)}: one of two values of the same type, by the order of
   * values. It has no value if an operand has none.
   */
  record Extremum(boolean max, Term left, Term right, Span span) implements Term {
    /** The name in a program. */
    public String function() {
      return max ? "max" : "min";
    }
  }

  /** A function of the registry as an expression; the function has exactly one result. */
  record Call(String function, List<Term> arguments, Span span) implements Term {
    public Call {
      arguments = List.copyOf(arguments);
    }
  }

  /**
   * An aggregate; stands only as a column of a head.
   *
   * @param arguments what is aggregated: {@code x} of {@code sum(x; k)}; empty for {@code count(*)}
   *     and {@code index()}
   * @param keys what follows the semicolon: {@code k} of {@code sum(x; k)}, {@code g} of {@code
   *     index(; g)}
   */
  record Aggregate(AggregateKind kind, List<Term> arguments, List<Term> keys, Span span)
      implements Term {
    public Aggregate {
      arguments = List.copyOf(arguments);
      keys = List.copyOf(keys);
    }
  }

  /**
   * Notation that the checker replaces before its other passes, so no checked program has it.
   *
   * @param names one for each operand of named columns or a record; the path to a member
   */
  record Sugar(SugarKind kind, List<String> names, List<Term> operands, Span span) implements Term {
    public Sugar {
      names = List.copyOf(names);
      operands = List.copyOf(operands);
    }

    /** Returns the exception for a pass that takes only checked programs. */
    public IllegalStateException unchecked() {
      return new IllegalStateException("unchecked notation: " + Printer.print(this));
    }
  }

  /** The kinds of {@link Sugar}. */
  enum SugarKind {
    /** The columns of {@code t{a, b: x}}, as the only term before the bar, or after it. */
    COLUMNS,
    /** {@code {street: s, zip}}. */
    RECORD,
    /** {@code home.zip}; the operand is a variable. */
    MEMBER,
    /** {@code x else 0}. */
    ELSE,
    /** {@code {x, y}}, unless it is a constant. */
    SET,
    /** {@code [x, y]}. */
    LIST
  }

  /**
   * {@code + - * / %}; division by 0 does not match. Unary minus is {@code 0 - x}, folded for
   * literals.
   */
  enum Operator {
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    DIVIDE("/"),
    REMAINDER("%");

    private final String symbol;

    Operator(String symbol) {
      this.symbol = symbol;
    }

    /** As written. */
    public String symbol() {
      return symbol;
    }

    /** The result before any check for overflow; null for a division by 0. */
    public @Nullable Value apply(long a, long b) {
      return takes(b) ? Value.of(of(a, b)) : null;
    }

    /** Whether there is a result with this on the right. */
    public boolean takes(long b) {
      return b != 0 || (this != DIVIDE && this != REMAINDER);
    }

    /** The result where there is one. */
    public long of(long a, long b) {
      return switch (this) {
        case ADD -> a + b;
        case SUBTRACT -> a - b;
        case MULTIPLY -> a * b;
        case DIVIDE -> a / b;
        case REMAINDER -> a % b;
      };
    }
  }

  /** The aggregates; written in lower case. */
  enum AggregateKind {
    COUNT,
    MIN,
    MAX,
    SUM,
    CHOOSE,
    COLLECT,
    INDEX
  }
}
