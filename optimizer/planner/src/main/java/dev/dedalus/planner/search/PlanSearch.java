package dev.dedalus.planner.search;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Optional;

/** Searches for a plan that meets the goals, or for the reason why none does. */
final class PlanSearch {

  private final PlanningProblem task;
  private final SearchSpace space;
  private final GreedySearch search;
  private final UnmetGoalDiagnosis shortfall;

  PlanSearch(PlanningProblem task, SearchLimits limits) {
    this.task = task;
    this.space = new SearchSpace(task, limits);
    this.search = new GreedySearch(task, space);
    this.shortfall = new UnmetGoalDiagnosis(task, space);
  }

  SearchSpace space() {
    return space;
  }

  /** Runs the search. The goals must have a throughput, or a budget of pods or cores. */
  PlanResult run() {
    SearchState written = space.start();
    if (search.size(written).isEmpty()) {
      return UnmetGoalDiagnosis.pods(base(written));
    }
    if (task.goals().entry() == Goals.Entry.ROUTERS) {
      return search(written, 0);
    }
    return switch (space.relayed(written)) {
      case Replay.Stopped(int ignored, Refusal refusal) ->
          shortfall.relay(refusal.message(), base(written));
      case Replay.Followed(Replay replay) -> {
        SearchState relayed = space.state(replay);
        boolean tooFar = relayed.hops() > task.goals().maxAddedHops().orElse(Integer.MAX_VALUE);
        yield tooFar
            ? shortfall.hops(relayed.hops(), base(written))
            : search(relayed, replay.steps().size());
      }
    };
  }

  private PlanResult search(SearchState first, int fixedSteps) {
    SearchState best = search.from(first, fixedSteps).orElse(first);
    Allocator allocator = search.allocator(best);
    Sizing sizing = allocator.polished(allocator.withSpareRouters(allocator.best().orElseThrow()));
    Plan plan = plan(best, sizing);
    return sizing.meets() ? new PlanResult.Planned(plan) : shortfall.throughput(best, plan);
  }

  private Plan plan(SearchState structure, Sizing sizing) {
    Replay replay = structure.replay();
    List<Part> parts = structure.parts();
    for (int i = 0; i < parts.size(); i++) {
      Optional<Step> split = Optional.ofNullable(structure.splits().get(parts.get(i).name()));
      if (split.isPresent() && sizing.partitions(i) > 1) {
        replay = split(replay, split.get().withPartitions(sizing.partitions(i)));
      }
    }
    List<Refusal> refusals =
        space.refusals().listed(structure, part -> search.wouldHelp(structure, part));
    return task.plan(replay, refusals, sizing.routers(), structure.loads());
  }

  private static Replay split(Replay replay, Step step) {
    return switch (replay.then(step)) {
      case Replay.Followed(Replay next) -> next;
      case Replay.Stopped(int ignored, Refusal refusal) ->
          throw new IllegalStateException(
              "admissible for 2 partitions, not for " + step + ": " + refusal.message());
    };
  }

  private Plan base(SearchState written) {
    return task.plan(written.replay(), List.of(), task.goals().routersMin(), written.loads());
  }
}
