package dev.dedalus.semantics.replicated;

import dev.dedalus.function.ArithmeticFailure;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The expressions that can fail a request of a {@code service}, and the conditions under which they
 * do.
 */
final class Operations {
  private Operations() {}

  /** Returns the expressions within some terms that can fail, each after its operands. */
  static List<Term> fallible(List<Term> terms) {
    return terms.stream()
        .flatMap(term -> TermTree.all(List.of(term)).reversed().stream())
        .filter(Operations::canFail)
        .distinct()
        .toList();
  }

  private static boolean canFail(Term term) {
    if (!(term instanceof Term.Arithmetic arithmetic)) {
      return term instanceof Term.Call call
          && FunctionRegistry.INSTALLED.isPartial(call.function());
    }
    // If an operation fails at all, it fails for one of these values.
    return values(arithmetic.left())
        .anyMatch(a -> values(arithmetic.right()).anyMatch(b -> test(arithmetic).fails(a, b)));
  }

  private static LongStream values(Term operand) {
    return switch (operand) {
      case Term.Constant(Value.IntValue(long number), _) -> LongStream.of(number);
      case Term.Named(_, Value.IntValue(long number), _) -> LongStream.of(number);
      default -> LongStream.of(Long.MIN_VALUE, -1, 0, Long.MAX_VALUE);
    };
  }

  private static ArithmeticFailure test(Term.Arithmetic arithmetic) {
    return new ArithmeticFailure(ArithmeticFailure.Kind.valueOf(arithmetic.operator().name()));
  }

  /**
   * Returns the item that holds if a fallible expression fails, although its operands have values.
   */
  static BodyItem fails(Term operation) {
    if (operation instanceof Term.Call call) {
      int results = FunctionRegistry.INSTALLED.find(call.function()).orElseThrow().results().size();
      return Trees.not(
          Trees.atom(call.function(), call.arguments(), Collections.nCopies(results, Trees.ANY)));
    }
    Term.Arithmetic arithmetic = (Term.Arithmetic) operation;
    // Rules sort by `0 - x` for a descending order. A bound lets the engine use that index for the
    // test too.
    return arithmetic.operator() == Term.Operator.SUBTRACT
            && arithmetic.left().equals(Trees.tuple(0))
        ? Trees.compare(
            arithmetic.right(), BodyItem.Comparator.LESS_OR_EQUAL, Trees.tuple(Long.MIN_VALUE))
        : outcome(arithmetic, true);
  }

  /** Returns the items that hold if none of the expressions in some items fails. */
  static List<BodyItem> succeed(List<BodyItem> items) {
    return fallible(TermTree.of(items)).stream()
        .map(one ->
            one instanceof Term.Arithmetic arithmetic
                ? outcome(arithmetic, false)
                : new BodyItem.Binding(Trees.ANY, one, Span.NONE))
        .toList();
  }

  private static BodyItem outcome(Term.Arithmetic arithmetic, boolean fails) {
    Term call =
        new Term.Call(
            FunctionRegistry.SELF + test(arithmetic).name(),
            List.of(arithmetic.left(), arithmetic.right()),
            arithmetic.span());
    return Trees.compare(call, BodyItem.Comparator.EQUAL, Trees.constant(Value.of(fails)));
  }
}
