package dev.dedalus.advice.compare;

import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Searches for runs of the original that match runs of an edited program. It starts with the same
 * schedule, and then changes the choices at or before the first round whose replies differ.
 */
final class MatchSearch {
  /** The runs of the original before a mismatch is shrunk. */
  private static final int FIRST_RUNS = 40;

  /** The runs of the original for each simpler workload. */
  private static final int SHRINK_RUNS = 10;

  /** The runs of the original before a mismatch is reported. */
  private static final int CONFIRM_RUNS = 400;

  /** The limit on the steps of one search, and of shrinking one mismatch. */
  private static final int STAGE_STEPS_MAX = 20_000;

  /** How often the search must find a history in the edited program for a miss to count. */
  private static final int CONTROL_HITS = 4;

  private final Simulator original;
  private final Simulator edited;
  private final Set<String> tables;
  private final Map<String, Value> limits;
  private long steps;

  /** Creates a search for two programs in which these {@link SmallLimits} are already set. */
  MatchSearch(Simulator original, Simulator edited, Map<String, Value> limits) {
    this.original = original;
    this.edited = edited;
    this.tables = edited.tables();
    this.limits = limits;
  }

  /** Includes the steps of cached runs, so that a verdict does not depend on earlier edits. */
  long steps() {
    return steps;
  }

  Outcome runOriginal(Workload workload, Schedule schedule) {
    return counted(original.run(workload, schedule));
  }

  Outcome runEdited(Workload workload, Schedule schedule) {
    return counted(edited.run(workload, schedule));
  }

  private Outcome counted(Outcome run) {
    steps += run.steps();
    return run;
  }

  /** With small windows, an edit may rightly discard other rows, so their data always matches. */
  boolean matches(Aspect aspect, Outcome before, Outcome after) {
    return aspect.matches(before, after, limits.isEmpty() ? tables : Set.of());
  }

  Verdict verdict(Mismatch mismatch) {
    return new MismatchText(edited, limits, mismatch).verdict();
  }

  /** Returns a shrunk mismatch, or empty if some run of the original matches the edited run. */
  Optional<Mismatch> examine(Aspect aspect, Workload workload, Schedule schedule) {
    Optional<Mismatch> first = search(aspect, workload, schedule, FIRST_RUNS);
    if (first.isEmpty()) {
      return first;
    }
    Workload shortest = shrink(first.get(), SHRINK_RUNS);
    Optional<Mismatch> confirmed = search(aspect, shortest, schedule, CONFIRM_RUNS);
    if (confirmed.isPresent() || shortest.equals(workload)) {
      return confirmed;
    }
    // The short searches have led to a history that is only rare, so start again with longer ones.
    return search(aspect, workload, schedule, CONFIRM_RUNS)
        .map(whole ->
            search(aspect, shrink(whole, 2 * FIRST_RUNS), schedule, CONFIRM_RUNS)
                .orElse(first.get()));
  }

  /**
   * Whether the search, from unrelated schedules, finds the history several times in the edited
   * program with the effort that it spent on the original. If not, the history may only be rare.
   */
  boolean passesControl(Mismatch mismatch) {
    if (mismatch.aspect() == Aspect.STEPS || mismatch.aspect() == Aspect.DATA) {
      return true;
    }
    int runs = mismatch.tried().size() / CONTROL_HITS;
    return IntStream.rangeClosed(1, CONTROL_HITS)
        .mapToObj(seed -> Schedule.of(mismatch.workload(), -seed))
        .allMatch(start ->
            search(edited, mismatch.aspect(), mismatch.workload(), mismatch.edited(), start, runs)
                .isEmpty());
  }

  private Workload shrink(Mismatch start, int runs) {
    long limit = steps + STAGE_STEPS_MAX;
    Predicate<Workload> mismatches =
        simpler ->
            search(start.aspect(), simpler, start.schedule(), runs)
                .filter(found ->
                    start.aspect() != Aspect.DATA
                        || matches(Aspect.REPLIES, found.nearest(), found.edited()))
                .isPresent();
    Workload prefix =
        start.workload().firstRounds(start.edited().commonRounds(start.nearest()) + 1);
    Workload best = mismatches.test(prefix) ? prefix : start.workload();
    List<Workload> candidates = best.simplifications();
    int next = 0;
    int failures = 0;
    while (failures < candidates.size() && steps < limit) {
      Workload candidate = candidates.get(next % candidates.size());
      if (mismatches.test(candidate)) {
        best = candidate;
        candidates = best.simplifications();
        failures = 0;
      } else {
        next++;
        failures++;
      }
    }
    return best;
  }

  private Optional<Mismatch> search(Aspect aspect, Workload workload, Schedule start, int runs) {
    return search(original, aspect, workload, runEdited(workload, start), start, runs);
  }

  private Optional<Mismatch> search(
      Simulator program,
      Aspect aspect,
      Workload workload,
      Outcome target,
      Schedule start,
      int runs) {
    long limit = steps + STAGE_STEPS_MAX;
    SplittableRandom random = new SplittableRandom(start.rounds().getFirst().clientSeed());

    Schedule best = start;
    Outcome nearest = counted(program.run(workload, start));
    List<Outcome> tried = new ArrayList<>(List.of(nearest));
    while (!target.isCutOff() && !matches(aspect, tried.getLast(), target)) {
      if (tried.size() >= runs || steps >= limit) {
        return Optional.of(new Mismatch(aspect, workload, start, target, tried, nearest));
      }
      int common = target.commonRounds(nearest);
      int last = workload.rounds().size() - 1;
      Schedule next =
          best.mutated(workload, aspect == Aspect.REPLIES ? Math.min(common, last) : last, random);
      tried.add(counted(program.run(workload, next)));
      if (aspect == Aspect.ANSWERS || target.commonRounds(tried.getLast()) >= common) {
        best = next;
        nearest = tried.getLast();
      }
    }
    return Optional.empty();
  }
}
