package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.RandomTransactions;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The model and both engines agree on random services, and on which requests fail, in any order of
 * the bodies.
 */
class RandomTransactionsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("transactions", 1, 150).withQuickCount(3).withDatedCount(10);
  private static final int REQUESTS = 200;
  private static final long[] EXTREMES = {Long.MIN_VALUE, Long.MAX_VALUE, 1L << 62, -1};

  @Test
  void aFewAgree() {
    assertTrue(compare(SEEDS.quick()).contains("overflows"));
  }

  @Test
  @Tag("slow-simulation")
  void allAgreeAndTogetherHaveEveryOutcome() {
    StringBuilder replies = new StringBuilder();
    SEEDS.slow().forEach(seeds -> replies.append(compare(seeds)));
    for (String outcome :
        List.of(
            "number(",
            "page(",
            "none(",
            "invalid",
            "constraint",
            "` overflows",
            "divides by zero",
            "has no value",
            "`sum(",
            "(for `v0`)",
            "different rows",
            "different replies",
            "no rule answers")) {
      assertTrue(replies.indexOf(outcome) >= 0, outcome);
    }
  }

  private static String compare(Seeds seeds) {
    Set<String> replies = new TreeSet<>();
    for (long seed : seeds) {
      String text = RandomTransactions.text(seed, 0, 0);
      try {
        TwinService one = new TwinService(text);
        TwinService shuffled = new TwinService(RandomTransactions.text(seed, seed, 0));
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < REQUESTS; i++) {
          String request = "r" + random.nextInt(RandomTransactions.REQUESTS);
          Object[] fields = {random.nextInt(2), number(random), number(random), box(random)};
          String reply = one.ask(request, fields);
          assertEquals(withoutOperation(reply), withoutOperation(shuffled.ask(request, fields)));
          assertEquals(one.rows(), shuffled.rows());
          replies.add(reply);
        }
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("seed " + seed + ":\n" + text, failure);
      }
    }
    return replies.toString();
  }

  /** If several operations fail, the error can name any of them. */
  private static String withoutOperation(String reply) {
    return reply.replaceFirst("\"`.*", "");
  }

  private static Value number(SplittableRandom random) {
    return Value.of(
        random.nextInt(6) == 0 ? EXTREMES[random.nextInt(EXTREMES.length)] : random.nextInt(4));
  }

  private static Value box(SplittableRandom random) {
    List<Value> items =
        IntStream.range(0, random.nextInt(4))
            .<Value>mapToObj(i -> new Value.TupleValue(List.of(Value.of(i), number(random))))
            .toList();
    return new Value.TupleValue(
        List.of(
            number(random),
            new Value.SetValue(random.nextBoolean() ? List.of() : List.of(number(random))),
            new Value.SetValue(items)));
  }
}
