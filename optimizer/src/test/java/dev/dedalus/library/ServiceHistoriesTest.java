package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.HistoryRun;
import dev.dedalus.history.Operation;
import dev.dedalus.history.PaxosService;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.Service;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RandomComposition;
import dev.dedalus.rewrite.Rewrite;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.Step;
import dev.dedalus.simulation.network.StepFunctionCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What concurrent clients see of the services on Paxos while nodes crash and messages are lost, is
 * what one machine could have answered: keys and logs are linearizable, offsets dense, locks had by
 * one at a time, tokens rise; and each request has one answer, however often it is sent. So for the
 * program as written, as planned, and after random steps.
 *
 * <p>{@code -Dhistories.seeds=500} tries more runs than a build does, {@code -Dhistories.first=N}
 * begins at another one.
 */
@Order(6)
class ServiceHistoriesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("histories", 0, 1);

  /** Of a service with a mistake so many runs are tried at most. */
  private static final int WRONG_SEEDS = 400;

  private static final Set<String> ANSWERS =
      Set.of(
          "stored",
          "found",
          "absent",
          "deleted",
          "swapped",
          "unchanged",
          "acquired",
          "busy",
          "renewed",
          "lost",
          "released",
          "appended",
          "entry",
          "trimmed",
          "beyond",
          "starts");

  private final SortedMap<String, Integer> answers = new TreeMap<>();
  private long crashes;

  @Test
  @Tag("tier-2")
  void oneMachineCouldHaveAnsweredSo(TestReporter reporter) {
    oneMachineCouldHaveAnsweredSo(List.of(PaxosService.KV), SEEDS.quick(), reporter);
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds(TestReporter reporter) {
    for (Seeds seeds : SEEDS.slow()) {
      oneMachineCouldHaveAnsweredSo(List.of(PaxosService.values()), seeds, reporter);
    }
  }

  private void oneMachineCouldHaveAnsweredSo(
      List<Service> services, Seeds seeds, TestReporter reporter) {
    long runs = 0;
    for (Service service : services) {
      List<StepFunctionCache> known = new ArrayList<>();
      PaxosPlacements.durable(service.program())
          .forEach(each -> known.add(new StepFunctionCache(each)));
      PaxosPlacements.ephemeral(service.program())
          .forEach(each -> known.add(new StepFunctionCache(each)));
      for (long seed : seeds) {
        List<StepFunctionCache> placements = new ArrayList<>(known);
        for (StepFunctionCache base : List.of(known.getFirst(), known.getLast())) {
          placements.add(
              new StepFunctionCache(RandomComposition.of(base.placement().program(), seed)));
        }
        for (int i = 0; i < placements.size(); i++) {
          String what = service + ", placement " + i + ", seed " + seed;
          assertEquals(Optional.empty(), problem(placements.get(i), service, seed), what);
          runs++;
        }
      }
    }
    reporter.publishEntry(runs + " runs, " + crashes + " crashes, " + answers);
    if (seeds.isFixed()) {
      assertTrue(crashes > runs, "few crashes: " + crashes);
    }
    if (seeds.isFixed() && seeds.count() >= 20) {
      Set<String> missing = new TreeSet<>(ANSWERS);
      missing.removeAll(answers.keySet());
      assertEquals(Set.of(), missing, "never given");
    }
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.library.WrongService#all")
  @Tag("tier-2")
  void aWrongServiceIsFound(WrongService wrong) {
    assertWrong(wrong.placement(), wrong.service(), wrong.firstSeed());
  }

  /** What was promised, and what is accepted, are in different places. */
  @Test
  void aCarelessStepIsFound() {
    Rewrite careless = RewriteCatalogue.find("any-partitioning").orElseThrow();
    Step step = Step.partitioning(careless.name(), "acceptor", new TreeMap<>(), 2);
    Placement written = LibraryVariant.asWritten("kv");
    assertWrong(careless.rewrite(written, step, 1), PaxosService.KV, 1);
  }

  private void assertWrong(Placement placement, Service service, long firstSeed) {
    StepFunctionCache functions = new StepFunctionCache(placement);
    assertTrue(
        LongStream.range(firstSeed, firstSeed + WRONG_SEEDS)
            .anyMatch(seed -> problem(functions, service, seed).isPresent()),
        service + ": nothing is seen in " + WRONG_SEEDS + " runs");
  }

  private Optional<String> problem(StepFunctionCache functions, Service service, long seed) {
    HistoryRun run;
    try {
      run = HistoryRun.of(functions, service, seed);
    } catch (WrongAnswerException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
    crashes += run.crashes();
    for (Operation operation : run.history()) {
      operation.reply().ifPresent(reply -> answers.merge(reply.relation(), 1, Integer::sum));
    }
    return service.canAnswerSo(run.history())
        ? Optional.empty()
        : Optional.of("no machine answers so:\n" + run);
  }
}
