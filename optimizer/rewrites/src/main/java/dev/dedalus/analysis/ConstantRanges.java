package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes ranges of a constant size, such as {@code s in k * 256..k * 256 + 255}. If the upper
 * bound wraps, such a range is empty.
 */
final class ConstantRanges {
  /** The language's limit on the values of a range. */
  private static final long SIZE_MAX = 1_000_000;

  /** How often each term that is neither a sum nor a constant has been added. */
  private final Map<String, Integer> terms = new HashMap<>();

  private long constant;

  private ConstantRanges() {}

  /** Whether a rule has a range of another kind, or ranges that exceed the limit together. */
  static boolean hasOther(CheckedRule rule) {
    long values = 1;
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Range range && values <= SIZE_MAX) {
        values *= size(range);
      }
    }
    return values > SIZE_MAX;
  }

  /** Returns one more than the limit if the size is larger, or not constant. */
  private static long size(BodyItem.Range range) {
    ConstantRanges distance = new ConstantRanges();
    distance.add(range.high(), 1);
    distance.add(range.low(), -1);
    return distance.terms.values().stream().allMatch(count -> count == 0)
            && distance.constant >= 0
            && distance.constant < SIZE_MAX
        ? distance.constant + 1
        : SIZE_MAX + 1;
  }

  private void add(Term term, int sign) {
    switch (folded(term)) {
      case Term.Constant(Value.IntValue(long value), _) -> constant += sign * value;
      case Term.Arithmetic(Term.Operator operator, Term left, Term right, _)
          when operator == Term.Operator.ADD || operator == Term.Operator.SUBTRACT -> {
        add(left, sign);
        add(right, operator == Term.Operator.ADD ? sign : -sign);
      }
      default -> terms.merge(Printer.print(term), sign, Integer::sum);
    }
  }

  /** Replaces a parameter, or arithmetic on constants, with its value. */
  private static Term folded(Term term) {
    if (term instanceof Term.Arithmetic(Term.Operator operator, Term left, Term right, _)
        && folded(left) instanceof Term.Constant(Value.IntValue(long a), _)
        && folded(right) instanceof Term.Constant(Value.IntValue(long b), _)
        && operator.takes(b)) {
      return new Term.Constant(Value.of(operator.of(a, b)), term.span());
    }
    return term instanceof Term.Named named ? new Term.Constant(named.value(), term.span()) : term;
  }
}
