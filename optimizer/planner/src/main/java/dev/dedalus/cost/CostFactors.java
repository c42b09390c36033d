package dev.dedalus.cost;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Measured corrections of the cost model for one program. A factor multiplies the predicted CPU
 * time of all nodes of a component, or of the routers.
 *
 * @param byName by a component's name, or {@link #ROUTER}; an absent factor is 1
 */
public record CostFactors(SortedMap<String, Double> byName) {
  /** No correction. */
  public static final CostFactors NONE = new CostFactors(new TreeMap<>());

  /** The name of the routers' factor, which no component can have. */
  public static final String ROUTER = "router";

  public static final double MIN = 0.001;
  public static final double MAX = 10_000;

  /** A smaller difference between a measurement and its prediction is noise. */
  private static final double STEP = 1.25;

  private static final MathContext DIGITS = new MathContext(2);

  public CostFactors {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
  }

  /** Returns the factors of a map. */
  public static CostFactors from(Map<String, Double> byName) {
    return new CostFactors(new TreeMap<>(byName));
  }

  /** Returns the factor of a component, or of the routers. */
  public double of(String name) {
    return byName.getOrDefault(name, 1.0);
  }

  /** Returns the effect of applying both corrections. */
  public CostFactors times(CostFactors other) {
    SortedMap<String, Double> product = new TreeMap<>(byName);
    other.byName.forEach((name, factor) -> product.put(name, of(name) * factor));
    return new CostFactors(product);
  }

  /**
   * The CPU time per request of a part's busiest node, or of a router.
   *
   * @param name that of the factor
   * @param predictedMicros with the current factors
   * @param isLoaded whether more load would hardly lower its time per request
   */
  public record Measured(String name, double micros, double predictedMicros, boolean isLoaded) {
    private double ratio() {
      return micros / predictedMicros;
    }
  }

  /**
   * Returns the factors that predict some measurements. A factor changes by at least 25%, or not at
   * all. The busiest part of a component decides its factor. If that part is not loaded, its factor
   * rises no more than that of a loaded node.
   */
  public CostFactors corrected(List<Measured> measured) {
    Map<String, Measured> busiest = new TreeMap<>();
    measured.stream()
        .filter(one -> one.micros() > 0 && one.predictedMicros() > 0)
        .forEach(one ->
            busiest.merge(
                one.name(),
                one,
                BinaryOperator.maxBy(Comparator.comparingDouble(Measured::micros))));
    double unloadedMax =
        busiest.values().stream()
            .filter(one -> one.isLoaded() && !one.name().equals(ROUTER))
            .mapToDouble(Measured::ratio)
            .reduce(1, Math::max);
    SortedMap<String, Double> next = new TreeMap<>(byName);
    busiest.forEach((name, one) -> {
      double ratio = one.isLoaded() ? one.ratio() : Math.min(one.ratio(), unloadedMax);
      if (ratio >= STEP || ratio <= 1 / STEP) {
        double factor = Math.clamp(of(name) * ratio, MIN, MAX);
        next.put(name, BigDecimal.valueOf(factor).round(DIGITS).doubleValue());
      }
    });
    return new CostFactors(next);
  }
}
