package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Random programs of {@link ConstructProgramText}, and what all rewrites make of them: clients see
 * nothing that they could not see of the program as written, and each certificate is accepted.
 *
 * <p>{@code -Dconstructs.seeds=20000} tries more programs than a build does, {@code
 * -Dconstructs.first=N} begins at another one.
 */
@Order(2)
class ConstructEquivalenceTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("constructs", 0, 100).withQuickCount(8).withDatedCount(10);
  private static final int SCRIPTS = 4;
  private static final int PLACEMENTS_PER_REWRITE = 3;
  private static final List<String> DECOUPLINGS =
      List.of(
          "mutually-independent-decoupling",
          "functional-decoupling",
          "monotone-decoupling",
          "both-monotone-decoupling",
          "state-machine-decoupling",
          "asymmetric-decoupling",
          "keyed-decoupling");

  private final Coverage coverage = new Coverage();
  private long programs;
  private long placements;
  private long timers;
  private long outcomes;
  private long unknown;

  @Test
  @Tag("tier-2")
  void clientsSeeNothingNew(TestReporter reporter) {
    clientsSeeNothingNew(SEEDS.quick(), reporter);
  }

  @Test
  @Tag("slow-rewrites")
  void allSeeds(TestReporter reporter) {
    for (Seeds seeds : SEEDS.slow()) {
      clientsSeeNothingNew(seeds, reporter);
    }
  }

  private void clientsSeeNothingNew(Seeds seeds, TestReporter reporter) {
    for (long seed : seeds) {
      check(seed);
    }
    reporter.publishEntry(
        programs
            + " programs, "
            + placements
            + " placements, "
            + timers
            + " with timers that have a key, "
            + outcomes
            + " outcomes, "
            + unknown
            + " undecided, "
            + coverage.counts());
    if (seeds.isFixed()) {
      assertTrue(programs > seeds.count() / 2, "few programs: " + programs);
      assertTrue(timers > seeds.count(), "few timers with a key: " + timers);
      assertTrue(unknown <= outcomes / 200, "undecided: " + unknown + " of " + outcomes);
    }
  }

  private void check(long seed) {
    Optional<Placement> written =
        RandomTrial.program(ConstructProgramText.of(seed)).map(Placement::asWritten);
    Optional<RandomTrial> trial =
        written.flatMap(
            program -> RandomTrial.of(ConstructProgramText.deciding(seed), seed, SCRIPTS));
    if (trial.isPresent()) {
      programs++;
      check(seed, trial.get(), written.get());
      outcomes += trial.get().outcomes();
      unknown += trial.get().unknown();
    }
  }

  private void check(long seed, RandomTrial trial, Placement written) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Chain> all = new ArrayList<>();
    for (Step step : steps(written, random)) {
      Chain.first(written, step, coverage).ifPresent(all::add);
    }
    TreeMap<String, Integer> counts = new TreeMap<>();
    Set<Placement> tried = new HashSet<>();
    compare(seed, trial, Chain.on(written), tried);
    while (!all.isEmpty()) {
      Chain chain = all.remove(random.nextInt(all.size()));
      String rewrite = chain.steps().getFirst().rewrite();
      if (counts.merge(rewrite, 1, Integer::sum) <= PLACEMENTS_PER_REWRITE) {
        compare(seed, trial, chain, tried);
        compare(seed, trial, chain.further(3, 20, random, coverage), tried);
      }
    }
  }

  /** Those of other programs, and decouplings of rules that belong together. */
  static List<Step> steps(Placement base, SplittableRandom random) {
    List<Step> steps = new ArrayList<>(StepChoices.of(base, random));
    for (Part part : base.parts()) {
      for (List<String> rules : ClosedRules.of(base, part)) {
        for (String rewrite : DECOUPLINGS) {
          steps.add(Step.moving(rewrite, part.name(), rules, "first"));
        }
      }
    }
    return steps;
  }

  private void compare(long seed, RandomTrial trial, Chain chain, Set<Placement> tried) {
    if (tried.add(chain.placement())) {
      placements++;
      boolean waits =
          chain.placement().parts().stream()
              .flatMap(part -> part.rules().stream())
              .anyMatch(rule -> rule.rule().kind() == Rule.Kind.AFTER);
      timers += waits ? 1 : 0;
      Finding.requireNone(seed, trial, chain);
    }
  }
}
