package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Rewrite;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Optional;

/**
 * Inserts the candidates of other families before the first step that adds a gate, because a part
 * at a gate cannot be rewritten.
 */
record BeforeGates(List<RewriteFamily> families) implements RewriteFamily {
  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    List<Step> steps = from.plainSteps();
    List<Step> prefix =
        steps.stream()
            .takeWhile(step -> !RewriteCatalogue.is(step.rewrite(), Rewrite.GatedDecoupling.class))
            .toList();
    List<Step> suffix = steps.subList(prefix.size(), steps.size());
    Replay before =
        suffix.isEmpty() ? from : append(Replay.start(search.program()), prefix).orElseThrow();
    Part whole = before.placement().part(origin(part.name(), suffix));
    return families.stream()
        .flatMap(family -> family.propose(search, before, whole).stream())
        .flatMap(next -> append(next, suffix).stream())
        .toList();
  }

  /** Returns the part from which the steps split the given one, or that part if they did not. */
  private static String origin(String part, List<Step> steps) {
    String origin = part;
    for (Step step : steps.reversed()) {
      if (step.into().filter(origin::equals).isPresent()) {
        origin = step.component();
      }
    }
    return origin;
  }

  /** Returns empty if one of the steps is refused. */
  private static Optional<Replay> append(Replay from, List<Step> steps) {
    Replay replay = from;
    for (Step step : steps) {
      if (!(replay.then(step) instanceof Replay.Followed(Replay next))) {
        return Optional.empty();
      }
      replay = next;
    }
    return Optional.of(replay);
  }
}
