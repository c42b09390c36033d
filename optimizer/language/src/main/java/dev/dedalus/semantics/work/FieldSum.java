package dev.dedalus.semantics.work;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a number depends on request fields without bounds, as a factor for each field. The factors
 * show that the size of {@code p..p + 9} does not depend on {@code p}.
 */
record FieldSum(Map<Field, Double> factors) {

  static final FieldSum NONE = new FieldSum(Map.of());

  record Field(String request, String name) {}

  /** Returns {@code this + factor * other}. */
  FieldSum plus(double factor, FieldSum other) {
    Map<Field, Double> sum = new LinkedHashMap<>(factors);
    other.factors.forEach((field, own) -> sum.merge(field, factor * own, Double::sum));
    sum.values().removeIf(value -> value == 0);
    return new FieldSum(sum);
  }

  /** Leaves out the fields that cannot raise this number, because they also raise a bounded one. */
  FieldSum without(List<FieldSum> bounded) {
    Map<Field, Double> rest = new LinkedHashMap<>(factors);
    rest.entrySet()
        .removeIf(own ->
            bounded.stream()
                .anyMatch(
                    other -> other.factors.getOrDefault(own.getKey(), 0.0) * own.getValue() > 0));
    return new FieldSum(rest);
  }
}
