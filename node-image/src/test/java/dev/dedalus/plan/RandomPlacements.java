package dev.dedalus.plan;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.planner.candidates.MoveCandidates;
import dev.dedalus.planner.candidates.PartNames;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Placements of a program by random admissible steps of the kinds that decide which node has which
 * row: rules move to parts of their own, and parts are partitioned. None has a gate.
 */
public final class RandomPlacements {
  private static final List<String> DECOUPLINGS =
      List.of(
          "mutually-independent-decoupling",
          "functional-decoupling",
          "monotone-decoupling",
          "both-monotone-decoupling");

  private static final int STEPS_MAX = 4;
  private static final int TRIES_MAX = 16;
  private static final int SETS_MAX = 60;

  /** What is known of a placement: sets of rules that may move, by part, and steps in vain. */
  private record Known(
      Placement placement, Map<String, List<List<String>>> sets, Set<Step> refused) {
    Known(Placement placement) {
      this(placement, new HashMap<>(), new HashSet<>());
    }
  }

  private final Known written;

  /** Of a program. */
  public RandomPlacements(CheckedProgram program) {
    this.written = new Known(Placement.asWritten(program));
  }

  /** Up to {@value #STEPS_MAX} steps from how the program is written. */
  public Placement next(SplittableRandom random) {
    Known known = written;
    int steps = 0;
    for (int i = 0; i < TRIES_MAX && steps < STEPS_MAX; i++) {
      for (Step step : steps(known, random)) {
        if (!known.refused.contains(step)) {
          if (RewriteCatalogue.apply(known.placement, step, steps + 1)
              instanceof RewriteResult.Applied(Placement next, var _)) {
            known = new Known(next);
            steps++;
            break;
          }
          known.refused.add(step);
        }
      }
    }
    return known.placement;
  }

  /** Steps of which the first that is admissible is to be taken. */
  private static List<Step> steps(Known known, SplittableRandom random) {
    Part part = one(known.placement.parts(), random);
    if (random.nextInt(3) == 0) {
      String rewrite = random.nextInt(4) == 0 ? "any-partitioning" : "co-hash-partitioning";
      return List.of(
          Step.partitioning(rewrite, part.name(), new TreeMap<>(), 2 + random.nextInt(2)));
    }
    List<List<String>> sets =
        known.sets.computeIfAbsent(
            part.name(), name -> MoveCandidates.of(known.placement, part, rule -> false, SETS_MAX));
    if (sets.isEmpty()) {
      return List.of();
    }
    // Those in front are the likeliest.
    List<String> rules = one(sets.subList(0, 1 + random.nextInt(sets.size())), random);
    String into = PartNames.invent(known.placement, part, rules);
    return DECOUPLINGS.stream()
        .map(rewrite -> Step.moving(rewrite, part.name(), rules, into))
        .toList();
  }

  private static <T> T one(List<T> choice, SplittableRandom random) {
    return choice.get(random.nextInt(choice.size()));
  }
}
