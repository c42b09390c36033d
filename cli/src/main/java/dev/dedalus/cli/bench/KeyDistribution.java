package dev.dedalus.cli.bench;

import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/**
 * How often a benchmark uses each key of a sharded program.
 *
 * @param keys the number of distinct keys
 * @param zipfExponent the key of rank r, from 1, is used in proportion to {@code 1 / r^exponent}; 0
 *     makes the distribution uniform
 */
public record KeyDistribution(int keys, double zipfExponent) {
  /** The number of keys unless the user chooses one. */
  public static final int KEYS_DEFAULT = 10_000;

  /** The limit on the keys, because a Zipfian distribution needs 8 bytes for each key. */
  public static final int KEYS_MAX = 10_000_000;

  /** The largest exponent, with which the first key gets more than 90 % of the requests. */
  public static final int EXPONENT_MAX = 4;

  /** The distribution unless the user chooses one. */
  public static final KeyDistribution DEFAULT = new KeyDistribution(KEYS_DEFAULT, 0);

  /** Returns a source of key numbers, from 0. */
  IntSupplier sampler(RandomGenerator random) {
    if (zipfExponent == 0) {
      return () -> random.nextInt(keys);
    }
    double[] cumulative = new double[keys];
    Arrays.setAll(cumulative, key -> Math.pow(key + 1, -zipfExponent));
    Arrays.parallelPrefix(cumulative, Double::sum);
    return () -> {
      int found = Arrays.binarySearch(cumulative, random.nextDouble(cumulative[keys - 1]));
      return Math.min(keys - 1, found < 0 ? -found - 1 : found);
    };
  }
}
