package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.RandomService;
import dev.dedalus.history.RandomTransactions;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The servers of random services behave like their one-node meaning. */
class RandomServicesTest {
  private static final int PROGRAMS = 200;
  private static final TestSeeds SEEDS =
      TestSeeds.of("services", 1, PROGRAMS).withQuickCount(3).withDatedCount(10);
  private static final TestSeeds TRANSACTIONS =
      TestSeeds.of("transactions", 1, 30).withQuickCount(1).withDatedCount(4);

  @Test
  void aFewPassAVeryShortSearch() {
    explore(SEEDS.quick(), Integer.getInteger("services.runs", 3), RandomService::text);
  }

  @Test
  @Tag("slow-explore")
  void allPassAShortSearch() {
    SEEDS.slow().forEach(seeds -> explore(seeds, 24, RandomService::text));
  }

  @Test
  @Tag("slow-explore")
  void transactionsPassAShortSearch() {
    TRANSACTIONS.slow().forEach(seeds -> explore(seeds, 12, RandomServicesTest::withTransactions));
  }

  @Test
  void oneWithTransactionsPassesAVeryShortSearch() {
    explore(
        TRANSACTIONS.quick(),
        System.getProperty("transactions.first") == null ? 2 : 12,
        RandomServicesTest::withTransactions);
  }

  private static String withTransactions(long seed) {
    return RandomTransactions.text(seed, seed, 1);
  }

  @Test
  void togetherTheyUseEveryConstruct() {
    String all =
        LongStream.rangeClosed(1, PROGRAMS)
            .mapToObj(RandomService::text)
            .collect(Collectors.joining());

    for (String construct :
        List.of(
            "survives 0",
            "survives 2",
            "sharded by",
            "key ()",
            "key (k, a)",
            "keep max",
            "keep min",
            "init",
            "expires at",
            "delete",
            "now(",
            "revision(",
            "reject",
            "count(*)",
            "sum(",
            "choose(",
            "collect(",
            "index(",
            "y in x",
            "| y, s",
            "size(",
            "concat(",
            "hash(",
            "weight(n")) {
      assertTrue(all.contains(construct), construct);
    }
  }

  private static void explore(Seeds seeds, int runs, LongFunction<String> programs) {
    for (long seed : seeds) {
      String text = programs.apply(seed);
      try {
        CheckedProgram program =
            seed % 2 == 0 ? Tested.program(text) : Services.withSmallLimits(text);
        Tested.assertPasses(Services.explore(program, Services.withClients(program), seed, runs));
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("seed " + seed + ":\n" + text, failure);
      }
    }
  }
}
