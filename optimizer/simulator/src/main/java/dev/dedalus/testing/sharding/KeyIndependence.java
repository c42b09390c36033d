package dev.dedalus.testing.sharding;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.simulation.CompiledPlacement;
import dev.dedalus.testing.sharding.SequentialRun.Timing;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches for requests whose replies depend on the number of shards.
 *
 * <ol>
 *   <li>It runs generated scenarios with shards and without, and compares the replies.
 *   <li>Where two replies differ, it removes events for as long as the last replies still differ.
 *   <li>It repeats the result under other message orders and with more time between the events. The
 *       difference counts only if the unsharded program always gives the same reply, and the
 *       sharded program never gives that reply.
 *   <li>If that finds nothing, it examines the {@link KeyDataflow}.
 * </ol>
 *
 * <p>All limits are counts, and all seeds are fixed, so the verdict depends only on the program.
 */
public final class KeyIndependence {
  /** The limit on the simulated steps of a whole check. */
  static final long STEPS_MAX = 300_000;

  /** Beyond the first two scenarios, another one starts only while fewer steps have been used. */
  private static final long SEARCH_STEPS = 3_000;

  private static final int SCENARIOS_MIN = 2;
  private static final int SCENARIOS_MAX = 24;

  /** The number of differences that may turn out to depend on timing before the search ends. */
  private static final int DISMISSED_MAX = 6;

  /** The limit on the shorter scenarios that are tried for one difference. */
  private static final int SHRINK_TRIALS_MAX = 80;

  /** The pauses of the confirming runs. The longest one exceeds the duration of any election. */
  private static final int[] PAUSE_ROUNDS = {0, 1, 3, 0, 0, 0, 0, 0, 0, 2, 40};

  private final CheckedProgram program;
  private final CompiledPlacement compiled;
  private final StepBudget budget;

  /** Reply columns that have turned out to vary even without shards. */
  private final Set<Exchange.Aspect> varying = new HashSet<>();

  private int equalReplies;
  private int dismissed;

  private KeyIndependence(CheckedProgram program, long stepsMax) {
    this.program = program.logged();
    this.compiled = new CompiledPlacement(Placement.asWritten(this.program));
    this.budget = new StepBudget(stepsMax);
  }

  /**
   * Tests the {@code sharded by} clauses of a program. Nodes keep their durable relations over a
   * split, even if the manifest disables write-ahead logs.
   *
   * @throws IllegalArgumentException if the program is not sharded
   */
  public static IndependenceVerdict check(CheckedProgram program) {
    return check(program, STEPS_MAX);
  }

  /** The same with another limit on the simulated steps. */
  public static IndependenceVerdict check(CheckedProgram program, long stepsMax) {
    if (!program.sharding().isDeclared()) {
      throw new IllegalArgumentException("the program does not declare `sharded by`");
    }
    IndependenceVerdict simulated = simulate(program, stepsMax);
    if (simulated instanceof IndependenceVerdict.Counterexample) {
      return simulated;
    }
    Optional<IndependenceVerdict.Counterexample> crossed = new KeyDataflow(program).crossedKey();
    return crossed.isPresent() ? crossed.get() : simulated;
  }

  private static IndependenceVerdict simulate(CheckedProgram program, long stepsMax) {
    Optional<ScenarioGenerator> generator = ScenarioGenerator.of(program);
    if (generator.isEmpty()) {
      return new IndependenceVerdict.Inconclusive("all generated keys belong to one shard");
    }
    try {
      return new KeyIndependence(program, stepsMax).search(generator.get());
    } catch (StepException | FunctionException exceeded) {
      return new IndependenceVerdict.Inconclusive("a node stopped: " + exceeded.getMessage());
    } catch (StepBudget.ExhaustedException exhausted) {
      return new IndependenceVerdict.Inconclusive(
          "the simulation did not finish within " + stepsMax + " steps");
    }
  }

  private IndependenceVerdict search(ScenarioGenerator generator) {
    int runs = 0;
    while (runs < SCENARIOS_MIN || (runs < SCENARIOS_MAX && budget.used() < SEARCH_STEPS)) {
      Optional<IndependenceVerdict> found = examine(compare(generator.next(runs++)));
      if (found.isPresent()) {
        return found.get();
      }
    }
    if (dismissed > 0) {
      return new IndependenceVerdict.Inconclusive(
          "some replies differed, but they also depend on timing or on `per shard` values");
    }
    return equalReplies == 0
        ? new IndependenceVerdict.Inconclusive("every generated request was ignored or rejected")
        : new IndependenceVerdict.NoDifference(equalReplies, runs);
  }

  private Optional<IndependenceVerdict> examine(Comparison comparison) {
    // After a dismissed difference, the two runs may have different data for that key.
    Set<Value> diverged = new HashSet<>();
    for (int request = 0; request < comparison.sharded().size(); request++) {
      Exchange exchange = comparison.sharded().get(request);
      List<Exchange.Aspect> differences = comparison.differences(request);
      if (differences.isEmpty()) {
        equalReplies += isAccepted(exchange) ? 1 : 0;
      } else if (!varying.containsAll(differences)
          && dismissed < DISMISSED_MAX
          && diverged.add(exchange.call().key())) {
        Comparison shortest = shrink(compare(comparison.scenario().through(exchange.event())));
        Optional<Exchange.Aspect> confirmed = confirm(shortest);
        if (confirmed.isPresent()) {
          return Optional.of(CounterexampleText.of(shortest, confirmed.get()));
        }
        dismissed++;
      }
    }
    return Optional.empty();
  }

  private static boolean isAccepted(Exchange exchange) {
    return exchange.reply().filter(reply -> !reply.relation().equals(RejectReply.NAME)).isPresent();
  }

  private Comparison compare(Scenario scenario) {
    return new Comparison(
        program, scenario, run(scenario, false, Timing.FIXED), run(scenario, true, Timing.FIXED));
  }

  private List<Exchange> run(Scenario scenario, boolean sharded, Timing timing) {
    return SequentialRun.run(compiled, budget, scenario, sharded, timing);
  }

  private boolean endsDifferently(Comparison comparison) {
    return !varying.containsAll(comparison.lastDifferences());
  }

  /** Removes the split, and then ever smaller ranges of the requests before the last one. */
  private Comparison shrink(Comparison start) {
    Comparison best = start;
    if (best.scenario().hasSplit()) {
      Comparison unsplit = compare(best.scenario().withoutSplit());
      best = endsDifferently(unsplit) ? unsplit : best;
    }
    int trials = 0;
    int width = Integer.highestOneBit(best.scenario().events().size());
    while (width > 0) {
      int before = best.scenario().events().size();
      for (int end = before - 1; end > 0 && trials < SHRINK_TRIALS_MAX; end -= width) {
        Scenario shorter = best.scenario().withoutCalls(Math.max(0, end - width), end);
        if (!shorter.equals(best.scenario())) {
          trials++;
          Comparison tried = compare(shorter);
          best = endsDifferently(tried) ? tried : best;
        }
      }
      // Removing one request can make another one unnecessary.
      boolean again = width == 1 && best.scenario().events().size() < before;
      width = again ? 1 : width / 2;
    }
    return best;
  }

  /** Returns an aspect in which the last replies differ under every timing. */
  private Optional<Exchange.Aspect> confirm(Comparison comparison) {
    if (comparison.guessesPerShardValue()) {
      return Optional.empty();
    }
    Exchange expected = comparison.unsharded().getLast();
    List<Exchange.Aspect> aspects = new ArrayList<>(comparison.lastDifferences());
    aspects.removeAll(varying);
    for (int attempt = 0; attempt < PAUSE_ROUNDS.length && !aspects.isEmpty(); attempt++) {
      Timing timing = new Timing(2L * attempt + 1, PAUSE_ROUNDS[attempt]);
      Exchange unsharded = run(comparison.scenario(), false, timing).getLast();
      List<Exchange.Aspect> unstable = expected.differences(unsharded, program);
      unstable.stream().filter(Exchange.Column.class::isInstance).forEach(varying::add);
      Timing other = new Timing(2L * attempt + 2, PAUSE_ROUNDS[attempt]);
      Exchange sharded = run(comparison.scenario(), true, other).getLast();
      aspects.removeIf(aspect ->
          !aspect.of(unsharded).equals(aspect.of(expected))
              || aspect.of(sharded).equals(aspect.of(expected)));
    }
    return aspects.stream().findFirst();
  }
}
