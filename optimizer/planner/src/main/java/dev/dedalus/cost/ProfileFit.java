package dev.dedalus.cost;

import java.util.List;

/**
 * Fits the coefficients of a profile to measured CPU times. It minimizes the squared relative
 * errors by coordinate descent, with non-negative coefficients.
 */
public final class ProfileFit {
  private static final int PRICES = 12;
  private static final int ROUNDS_MAX = 10_000;
  private static final double SMALL = 1e-9;

  /**
   * The measurement of one node.
   *
   * @param work its work per request
   * @param isRouter whether the coefficients of routers apply
   * @param micros its CPU time per request, above 0
   */
  public record Sample(NodeWork work, boolean isRouter, double micros) {}

  private ProfileFit() {}

  /** Returns the fitted profile with a size of batches at saturation, and without skew. */
  public static MachineProfile of(List<Sample> samples, int outstanding) {
    double[][] amounts = new double[samples.size()][PRICES];
    for (int i = 0; i < amounts.length; i++) {
      Sample sample = samples.get(i);
      for (int price = 0; price < PRICES; price++) {
        double[] one = new double[PRICES];
        one[price] = 1;
        MachineProfile unit = profile(one, outstanding);
        amounts[i][price] =
            CostTerm.micros(sample.work(), sample.isRouter() ? unit.ofRouters() : unit)
                / sample.micros();
      }
    }
    return profile(solve(amounts, PRICES), outstanding);
  }

  private static MachineProfile profile(double[] prices, int outstanding) {
    return new MachineProfile(
        prices[0],
        prices[1],
        prices[2],
        prices[3],
        new RowKindVector(prices[4], prices[5], prices[6], prices[7]),
        prices[8],
        prices[9],
        prices[10],
        prices[11],
        MachineProfile.httpCallMicros(prices[0]),
        outstanding,
        1);
  }

  /** Returns the coefficients that bring the weighted sum of each row as close to 1 as possible. */
  public static double[] solve(double[][] amounts, int coefficients) {
    double[] prices = new double[coefficients];
    for (int round = 0; round < ROUNDS_MAX; round++) {
      double changed = 0;
      for (int price = 0; price < prices.length; price++) {
        double better = Math.max(0, best(amounts, prices, price));
        changed = Math.max(changed, Math.abs(better - prices[price]));
        prices[price] = better;
      }
      if (changed < SMALL) {
        break;
      }
    }
    return prices;
  }

  /** Returns the best coefficient while the others are fixed; 0 if no sample has such work. */
  private static double best(double[][] amounts, double[] prices, int price) {
    double above = 0;
    double below = 0;
    for (double[] row : amounts) {
      double rest = 1;
      for (int other = 0; other < prices.length; other++) {
        rest -= other == price ? 0 : row[other] * prices[other];
      }
      above += row[price] * rest;
      below += row[price] * row[price];
    }
    return below == 0 ? 0 : above / below;
  }
}
