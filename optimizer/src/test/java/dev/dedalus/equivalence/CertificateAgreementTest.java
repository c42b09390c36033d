package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * The certificate checker and the rewrites, written apart, agree on steps of random programs, after
 * no step and after some: what one accepts the other certifies, what one refuses the other rejects
 * by the same condition.
 *
 * <p>{@code -Dcertificate.seeds=2000} tries more programs than a build does.
 */
@Order(4)
class CertificateAgreementTest {
  // The seeds of tier 1 are picked so that together they reach all the verdicts below.
  private static final TestSeeds SEEDS =
      TestSeeds.of("certificate", 0, 60).withQuickSeeds(14, 15, 20, 34, 52);
  private static final TestSeeds MONOTONE_SEEDS =
      TestSeeds.of("certificate", 0, 30).withQuickSeeds(0, 10);
  private static final TestSeeds CONSTRUCT_SEEDS =
      TestSeeds.of("certificate", 0, 30).withQuickSeeds(23);

  private static final int STEPS_PER_VERDICT = 2;
  private static final Set<String> REFUSED =
      Set.of(
          "mutually-independent-decoupling: independence",
          "mutually-independent-decoupling: shared-arrival",
          "mutually-independent-decoupling: pinned",
          "functional-decoupling: independence",
          "functional-decoupling: shared-arrival",
          "functional-decoupling: functional",
          "functional-decoupling: S1",
          "functional-decoupling: pinned",
          "state-machine-decoupling: independence",
          "state-machine-decoupling: S1",
          "state-machine-decoupling: pinned",
          "asymmetric-decoupling: independence",
          "asymmetric-decoupling: S1",
          "asymmetric-decoupling: S10",
          "asymmetric-decoupling: pinned",
          "partial-partitioning: applies",
          "partial-partitioning: key",
          "partial-partitioning: pinned",
          "co-hash-partitioning: key",
          "co-hash-partitioning: group",
          "co-hash-partitioning: S4",
          "any-partitioning: functional");

  private static final Set<String> REFUSED_OF_WHAT_LEARNS =
      Set.of(
          "monotone-decoupling: applies",
          "monotone-decoupling: independence",
          "monotone-decoupling: shared-arrival",
          "monotone-decoupling: monotone",
          "monotone-decoupling: persistence",
          "both-monotone-decoupling: shared-arrival",
          "both-monotone-decoupling: monotone",
          "both-monotone-decoupling: persistence");

  private static final Set<String> REFUSED_OF_MORE_CONSTRUCTS =
      Set.of(
          "monotone-decoupling: S10",
          "state-machine-decoupling: S10",
          "asymmetric-decoupling: S10",
          "co-hash-partitioning: applies",
          "partial-partitioning: pinned");

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void onSteps(TestReporter reporter) {
    onSteps(SEEDS.quick(), reporter);
  }

  @Test
  @Tag("slow-rewrites")
  void onStepsWithAllSeeds(TestReporter reporter) {
    for (Seeds seeds : SEEDS.slow()) {
      onSteps(seeds, reporter);
    }
  }

  private void onSteps(Seeds seeds, TestReporter reporter) {
    compare(RandomProgramText::of, seeds, REFUSED, reporter);
    if (seeds.isFixed()) {
      assertTrue(counts.keySet().stream().filter(key -> key.endsWith(": applies")).count() >= 5);
    }
  }

  @Test
  void onStepsOfProgramsThatLearn(TestReporter reporter) {
    compare(MonotoneProgramText::of, MONOTONE_SEEDS.quick(), REFUSED_OF_WHAT_LEARNS, reporter);
  }

  @Test
  @Tag("slow-rewrites")
  void onStepsOfProgramsThatLearnWithAllSeeds(TestReporter reporter) {
    for (Seeds seeds : MONOTONE_SEEDS.slow()) {
      compare(MonotoneProgramText::of, seeds, REFUSED_OF_WHAT_LEARNS, reporter);
    }
  }

  @Test
  void onStepsOfProgramsWithMoreConstructs(TestReporter reporter) {
    compare(
        ConstructProgramText::of, CONSTRUCT_SEEDS.quick(), REFUSED_OF_MORE_CONSTRUCTS, reporter);
  }

  @Test
  @Tag("slow-rewrites")
  void onStepsOfProgramsWithMoreConstructsWithAllSeeds(TestReporter reporter) {
    for (Seeds seeds : CONSTRUCT_SEEDS.slow()) {
      compare(ConstructProgramText::of, seeds, REFUSED_OF_MORE_CONSTRUCTS, reporter);
    }
  }

  private void compare(
      LongFunction<String> texts, Seeds seeds, Set<String> verdicts, TestReporter reporter) {
    for (long seed : seeds) {
      Placement base =
          RandomTrial.program(texts.apply(seed)).map(Placement::asWritten).orElse(null);
      if (base != null) {
        SplittableRandom random = new SplittableRandom(seed);
        Chain chain = seed % 2 == 0 ? Chain.on(base) : Chain.random(base, random, new Coverage());
        compare(chain, StepChoices.of(chain.placement(), random));
        compareAtGate("asymmetric-decoupling", base, random);
        compareAtGate("keyed-decoupling", base, random);
        compareAtGate("asymmetric-decoupling", Placement.asWritten(base.program().ephemeral()), random);
      }
    }
    reporter.publishEntry(counts.toString());
    if (seeds.isFixed()) {
      Set<String> missing = new TreeSet<>(verdicts);
      missing.removeAll(counts.keySet());
      assertEquals(Set.of(), missing, counts.toString());
    }
  }

  private void compareAtGate(String rewrite, Placement base, SplittableRandom random) {
    StepChoices.of(base, random).stream()
        .filter(step -> step.rewrite().equals(rewrite))
        .flatMap(step -> Chain.on(base).then(step, new Coverage()).stream())
        .findFirst()
        .ifPresent(gated ->
            compare(
                gated,
                StepChoices.of(gated.placement(), random).stream()
                    .filter(step -> step.rewrite().endsWith("-partitioning"))
                    .toList()));
  }

  private void compare(Chain chain, List<Step> steps) {
    Map<String, Integer> tried = new TreeMap<>();
    for (Step step : steps) {
      RewriteResult outcome =
          RewriteCatalogue.apply(chain.placement(), step, chain.applied().size() + 1);
      String verdict = new Coverage().count(step, outcome);
      String name = step.rewrite() + ": " + verdict;
      if (tried.merge(name, 1, Integer::sum) <= STEPS_PER_VERDICT) {
        counts.merge(name, 1, Integer::sum);
        compare(chain, step, outcome);
      }
    }
  }

  private static void compare(Chain chain, Step step, RewriteResult outcome) {
    switch (outcome) {
      case RewriteResult.Applied(Placement next, AppliedStep applied) -> {
        List<AppliedStep> all = new ArrayList<>(chain.applied());
        all.add(applied);
        Certificates.assertHolds(all, next);
      }
      case RewriteResult.Refused(var refusal) -> {
        String condition = Certificates.assertRejected(chain.applied(), chain.placement(), step);
        if (!isIncomplete(step, condition)) {
          assertEquals(refusal.condition(), condition, chain + ": " + refusal);
        }
      }
    }
  }

  /** Keys that a plan leaves out are not looked for. */
  private static boolean isIncomplete(Step step, String condition) {
    return step.rewrite().endsWith("-partitioning") && condition.equals("step");
  }
}
