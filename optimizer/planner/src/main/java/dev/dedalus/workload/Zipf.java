package dev.dedalus.workload;

import java.util.random.RandomGenerator;

/**
 * Draws ranks from a Zipfian distribution in constant memory, by rejection from the density {@code
 * min(1, x^-s)}. The result does not depend on the host.
 */
final class Zipf {
  private final int count;
  private final double exponent;
  private final double area;

  Zipf(int count, double exponent) {
    this.count = count;
    this.exponent = exponent;
    this.area =
        1
            + (exponent == 1
                ? StrictMath.log(count)
                : (StrictMath.pow(count, 1 - exponent) - 1) / (1 - exponent));
  }

  /** Returns a rank, from 0. */
  int next(RandomGenerator random) {
    while (true) {
      double beyondFirst = random.nextDouble(area) - 1;
      if (beyondFirst < 0) {
        return 0;
      }
      double x =
          exponent == 1
              ? StrictMath.exp(beyondFirst)
              : StrictMath.pow(1 + beyondFirst * (1 - exponent), 1 / (1 - exponent));
      int rank = Math.min((int) x, count - 1);
      if (random.nextDouble() < StrictMath.pow(x / (rank + 1), exponent)) {
        return rank;
      }
    }
  }
}
