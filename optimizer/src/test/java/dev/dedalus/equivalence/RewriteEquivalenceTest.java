package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Random programs, and what the rewrites make of them: clients see nothing that they could not see
 * of the program as written ({@link Histories}), and the certificate of each is accepted.
 *
 * <p>{@code -Drewrite.seeds=20000} tries more programs than a build does, {@code -Drewrite.first=N}
 * begins at another one.
 */
@Order(1)
class RewriteEquivalenceTest {
  /** The seeds of tier 2 are picked so that together they reach all {@link #VERDICTS}. */
  private static final TestSeeds SEEDS =
      TestSeeds.of("rewrite", 70, 210)
          .withQuickSeeds(77, 82, 102, 133, 182, 241, 247)
          .withDatedCount(20);

  private static final int PLACEMENTS_PER_REWRITE = 4;
  private static final int COMPOSITIONS = 5;
  private static final List<String> VERDICTS =
      List.of(
          "relay: applies",
          "factoring: applies",
          "factoring: factor",
          "naming: common",
          "projection: applies",
          "projection: project",
          "sharing: applies",
          "sharing: factor",
          "splitting: split",
          "inlining: applies",
          "inlining: inline",
          "mutually-independent-decoupling: applies",
          "mutually-independent-decoupling: independence",
          "mutually-independent-decoupling: shared-arrival",
          "mutually-independent-decoupling: S1",
          "mutually-independent-decoupling: S7",
          "mutually-independent-decoupling: pinned",
          "functional-decoupling: applies",
          "functional-decoupling: independence",
          "functional-decoupling: shared-arrival",
          "functional-decoupling: functional",
          "functional-decoupling: S1",
          "functional-decoupling: S7",
          "functional-decoupling: S10",
          "functional-decoupling: pinned",
          "monotone-decoupling: applies",
          "monotone-decoupling: independence",
          "monotone-decoupling: shared-arrival",
          "monotone-decoupling: monotone",
          "monotone-decoupling: persistence",
          "monotone-decoupling: S7",
          "monotone-decoupling: pinned",
          "both-monotone-decoupling: shared-arrival",
          "both-monotone-decoupling: monotone",
          "both-monotone-decoupling: persistence",
          "both-monotone-decoupling: S7",
          "both-monotone-decoupling: pinned",
          "state-machine-decoupling: applies",
          "state-machine-decoupling: independence",
          "state-machine-decoupling: S1",
          "state-machine-decoupling: S7",
          "state-machine-decoupling: pinned",
          "asymmetric-decoupling: applies",
          "asymmetric-decoupling: independence",
          "asymmetric-decoupling: S1",
          "asymmetric-decoupling: S7",
          "asymmetric-decoupling: pinned",
          "asymmetric-decoupling: keeps",
          "keyed-decoupling: applies",
          "keyed-decoupling: independence",
          "keyed-decoupling: S1",
          "keyed-decoupling: keeps",
          "partial-partitioning: applies",
          "partial-partitioning: key",
          "partial-partitioning: pinned",
          "co-hash-partitioning: applies",
          "co-hash-partitioning: key",
          "co-hash-partitioning: group",
          "co-hash-partitioning: S1",
          "co-hash-partitioning: S4",
          "co-hash-partitioning: S7",
          "co-hash-partitioning: S10",
          "co-hash-partitioning: pinned",
          "any-partitioning: applies",
          "any-partitioning: functional",
          "any-partitioning: S7",
          "any-partitioning: S10",
          "any-partitioning: pinned");

  private final Coverage coverage = new Coverage();
  private long programs;
  private long placements;
  private long outcomes;
  private long unknown;
  private long sampled;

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
      Optional<RandomTrial> trial = RandomTrial.of(seed);
      if (trial.isPresent()) {
        check(seed, trial.get());
        programs++;
        outcomes += trial.get().outcomes();
        unknown += trial.get().unknown();
        sampled += trial.get().sampled();
      }
    }
    reporter.publishEntry(
        programs
            + " programs, "
            + placements
            + " placements, "
            + outcomes
            + " outcomes, "
            + unknown
            + " undecided, "
            + sampled
            + " scripts sampled, "
            + coverage.counts());
    if (seeds.isFixed()) {
      assertTrue(programs > seeds.count() / 2, "few programs: " + programs);
      assertTrue(unknown <= outcomes / 500, "undecided: " + unknown + " of " + outcomes);
      Set<String> missing = new TreeSet<>(VERDICTS);
      missing.removeAll(coverage.counts().keySet());
      assertEquals(Set.of(), missing, "never met: " + coverage.counts());
    }
  }

  private void check(long seed, RandomTrial trial) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Placement> tried = new HashSet<>();
    for (Chain chain : chains(trial.base(), random)) {
      if (tried.add(chain.placement())) {
        placements++;
        Finding.requireNone(seed, trial, chain);
      }
    }
  }

  /** Parts before and behind the gates of a decoupling that are partitioned, one of each. */
  private void addSplitAtGates(String decoupling, SplittableRandom random, List<Chain> all) {
    List<Chain> gates =
        all.stream().filter(chain -> chain.steps().getLast().rewrite().equals(decoupling)).toList();
    for (String rewrite : List.of("partial-partitioning", "co-hash-partitioning")) {
      gates.stream()
          .flatMap(chain ->
              StepChoices.of(chain.placement(), random).stream()
                  .filter(step -> step.rewrite().equals(rewrite))
                  .filter(step -> chain.placement().gateAt(step.component()).isPresent())
                  .flatMap(step -> chain.then(step, coverage).stream())
                  // The coverage also needs the refusals that follow the first admissible step.
                  .toList()
                  .stream())
          .findFirst()
          .ifPresent(all::add);
    }
  }

  /** Some of the admissible steps, of each rewrite, and some sequences of such. */
  private List<Chain> chains(Placement base, SplittableRandom random) {
    List<Chain> all = new ArrayList<>();
    for (Step step : StepChoices.of(base, random)) {
      Chain.first(base, step, coverage).ifPresent(all::add);
    }
    for (int i = all.size() - 1; i > 0; i--) {
      all.add(all.remove(random.nextInt(i + 1)));
    }
    TreeMap<String, Integer> counts = new TreeMap<>();
    all.removeIf(chain ->
        counts.merge(chain.steps().getFirst().rewrite(), 1, Integer::sum) > PLACEMENTS_PER_REWRITE);
    addSplitAtGates("asymmetric-decoupling", random, all);
    addSplitAtGates("keyed-decoupling", random, all);
    for (int i = 0; i < COMPOSITIONS; i++) {
      all.add(Chain.random(base, random, coverage));
    }
    return all;
  }
}
