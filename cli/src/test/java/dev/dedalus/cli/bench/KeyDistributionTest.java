package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.router.request.RandomFields;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyDistributionTest {
  private static final int DRAWS = 100_000;

  private static double[] shares(KeyDistribution distribution) {
    IntSupplier sampler = distribution.sampler(new SplittableRandom(1));
    double[] shares = new double[distribution.keys()];
    for (int i = 0; i < DRAWS; i++) {
      shares[sampler.getAsInt()] += 1.0 / DRAWS;
    }
    return shares;
  }

  @Test
  void uniformKeysAreEquallyLikely() {
    assertArrayEquals(
        new double[] {0.25, 0.25, 0.25, 0.25}, shares(new KeyDistribution(4, 0)), 0.005);
  }

  @Test
  void zipfianKeysFollowTheirRank() {
    assertArrayEquals(
        new double[] {0.48, 0.24, 0.16, 0.12}, shares(new KeyDistribution(4, 1)), 0.005);
  }

  @Test
  void eachKeyNumberHasItsOwnValueInEveryGenerator() {
    RandomFields one = new RandomFields(new SplittableRandom(1), 16, 100);
    RandomFields other = new RandomFields(new SplittableRandom(2), 16, 100);
    Type pair = new Type.Tuple(List.of(Type.Basic.BOOL, Type.Basic.INT));
    for (Type type :
        List.of(Type.Basic.INT, Type.Basic.STRING, Type.Basic.BYTES, Type.Basic.CLIENT, pair)) {
      assertEquals(one.key(type, 7), other.key(type, 7));
      assertEquals(
          20_000,
          IntStream.range(0, 20_000).mapToObj(number -> one.key(type, number)).distinct().count());
    }
  }
}
