package dev.dedalus.syntax;

import dev.dedalus.encoding.UniformValues;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns a set of literal values into a constant, which is how the printer writes one. */
public final class SetLiterals {
  private SetLiterals() {}

  /** Returns the constant, or empty unless all elements are literal values of one type. */
  public static Optional<Term> constant(List<Term> elements, Span span) {
    return values(elements)
        .filter(UniformValues::haveOneType)
        .map(values -> new Term.Constant(new Value.SetValue(values), span));
  }

  private static Optional<List<Value>> values(List<Term> terms) {
    List<Value> values = new ArrayList<>();
    for (Term term : terms) {
      if (term instanceof Term.Constant constant) {
        values.add(constant.value());
      } else if (term instanceof Term.Tuple tuple) {
        values(tuple.elements()).map(Value.TupleValue::new).ifPresent(values::add);
      }
    }
    return values.size() == terms.size() ? Optional.of(values) : Optional.empty();
  }
}
