package dev.dedalus.advice.compare;

import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs generated workloads on one edited program until there is a verdict. */
final class Trial {
  private static final int THEMES = WorkloadGenerator.Theme.values().length;
  private static final int WORKLOADS_MAX = 20 * THEMES;

  /**
   * Once each theme has had a turn, workloads start until their first runs have used these steps.
   */
  private static final long SAMPLE_STEPS = 20_000;

  /** No workload starts after this many steps, which include those of all searches. */
  private static final long STEPS_MAX = 60_000;

  private final Simulator original;
  private final List<MatchSearch> searches;
  private final Set<String> accepted = new HashSet<>();
  private Optional<Verdict> difference = Optional.empty();
  private Optional<Verdict> withReusedId = Optional.empty();
  private Optional<String> doubt = Optional.empty();
  private long sampleSteps;
  private int runs;
  private int requests;

  /** Creates a trial in which the searches, with the given and with small limits, take turns. */
  Trial(Simulator original, List<MatchSearch> searches) {
    this.original = original;
    this.searches = searches;
  }

  Verdict run() {
    for (int number = 0; mayStart(number); number++) {
      Workload workload = WorkloadGenerator.generate(original, number);
      Optional<Verdict> found =
          examine(searches.get(number % searches.size()), workload, Schedule.of(workload, number));
      if (found.isPresent() && found.get() instanceof Verdict.Broken) {
        return found.get();
      } else if (workload.reusesId()) {
        // A service refuses a reused id, but only within a shard, as its edit says.
        withReusedId =
            withReusedId.or(() -> found).filter(_ -> original.program().service().isEmpty());
      } else {
        difference = difference.or(() -> found);
      }
    }
    return difference
        .or(() -> doubt.map(Verdict.Inconclusive::new))
        .or(() -> withReusedId)
        .orElseGet(this::agreement);
  }

  private boolean mayStart(int number) {
    return number < WORKLOADS_MAX
        && (number < THEMES || sampleSteps < SAMPLE_STEPS)
        && searches.stream().mapToLong(MatchSearch::steps).sum() < STEPS_MAX;
  }

  private Verdict agreement() {
    if (runs < THEMES) {
      return new Verdict.Inconclusive(
          "only %d runs finished without an error within the limit of steps".formatted(runs));
    }
    for (Request request : original.program().requests()) {
      if (!request.replies().isEmpty() && !accepted.contains(request.relation())) {
        return new Verdict.Inconclusive(
            "no generated `%s` was accepted".formatted(request.relation()));
      }
    }
    return new Verdict.NoDifference(
        "%d runs with %d requests, concurrent clients, retries and crashes"
            .formatted(runs, requests));
  }

  private Optional<Verdict> examine(MatchSearch search, Workload workload, Schedule schedule) {
    Outcome before = search.runOriginal(workload, schedule);
    sampleSteps += before.steps();
    if (before.failure().isPresent() || before.isCutOff()) {
      return Optional.empty();
    }
    Outcome after = search.runEdited(workload, schedule);
    sampleSteps += after.steps();
    if (after.isCutOff()) {
      doubt = Optional.of("a run did not finish within " + LockstepScheduler.STEPS_MAX + " steps");
      return Optional.empty();
    }
    count(workload, after);
    for (Aspect aspect : aspects(workload, before, after)) {
      Optional<Mismatch> mismatch =
          search.matches(aspect, before, after)
              ? Optional.empty()
              : search.examine(aspect, workload, schedule);
      if (mismatch.isPresent()) {
        Optional<Mismatch> sure =
            mismatch.filter(Mismatch::isConvincing).filter(search::passesControl);
        if (sure.isEmpty()) {
          doubt =
              Optional.of(
                  "the search could neither find one history in the original nor rule it out");
        }
        return sure.map(search::verdict);
      }
    }
    return Optional.empty();
  }

  /** Once a difference is known, only the signs of a broken program are worth a search. */
  private List<Aspect> aspects(Workload workload, Outcome before, Outcome after) {
    if (after.failure().isPresent()) {
      return List.of(Aspect.STEPS);
    }
    if (workload.reusesId()) {
      return difference.isEmpty() && withReusedId.isEmpty() ? List.of(Aspect.REPLIES) : List.of();
    }
    if (Aspect.REPLIES.matches(before, after, Set.of())) {
      return List.of(Aspect.DATA);
    }
    return difference.isEmpty() ? List.of(Aspect.ANSWERS, Aspect.REPLIES) : List.of(Aspect.ANSWERS);
  }

  private void count(Workload workload, Outcome run) {
    runs++;
    for (Workload.Call call : workload.calls()) {
      requests++;
      run.reply(call)
          .filter(reply -> !reply.relation().equals(RejectReply.NAME))
          .ifPresent(_ -> accepted.add(call.request()));
    }
  }
}
