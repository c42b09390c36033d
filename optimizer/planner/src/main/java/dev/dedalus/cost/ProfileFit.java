package dev.dedalus.cost;

import java.util.List;

/**
 * Finds the prices at which the work of nodes costs what it was measured to: non-negative least
 * squares of the relative errors, one price after the other until none changes.
 */
public final class ProfileFit {
  private static final int PRICES = 12;
  private static final int ROUNDS_MAX = 10_000;
  private static final double SMALL = 1e-9;

  /**
   * A node that was measured.
   *
   * @param work what a request made it do
   * @param isRouter whether it has the prices of routers
   * @param outstanding requests that were under way
   * @param micros what a request took it, above 0
   */
  public record Sample(NodeWork work, boolean isRouter, int outstanding, double micros) {}

  private ProfileFit() {}

  /** The profile, for so many requests under way, without skew. */
  public static MachineProfile of(List<Sample> samples, int outstanding) {
    double[][] amounts = new double[samples.size()][PRICES];
    for (int i = 0; i < amounts.length; i++) {
      Sample sample = samples.get(i);
      for (int price = 0; price < PRICES; price++) {
        double[] one = new double[PRICES];
        one[price] = 1;
        MachineProfile unit = profile(one, sample.outstanding());
        amounts[i][price] =
            CostTerm.micros(sample.work(), sample.isRouter() ? unit.ofRouters() : unit)
                / sample.micros();
      }
    }
    return profile(solve(amounts), outstanding);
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

  /** The prices at which each row comes as near to 1 as possible. */
  private static double[] solve(double[][] amounts) {
    double[] prices = new double[PRICES];
    for (int round = 0; round < ROUNDS_MAX; round++) {
      double changed = 0;
      for (int price = 0; price < PRICES; price++) {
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

  /** The best price if the others stay; 0 for what nobody did. */
  private static double best(double[][] amounts, double[] prices, int price) {
    double above = 0;
    double below = 0;
    for (double[] row : amounts) {
      double rest = 1;
      for (int other = 0; other < PRICES; other++) {
        rest -= other == price ? 0 : row[other] * prices[other];
      }
      above += row[price] * rest;
      below += row[price] * row[price];
    }
    return below == 0 ? 0 : above / below;
  }
}
