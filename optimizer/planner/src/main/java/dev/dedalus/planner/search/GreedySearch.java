package dev.dedalus.planner.search;

import dev.dedalus.placement.Part;
import dev.dedalus.planner.candidates.Phase;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Searches greedily by decoupling the busiest part in the most helpful way until no change or small
 * group of changes helps, and then drops the steps that turned out to be unnecessary. Partitioning
 * needs no search, because the best partition counts follow from the loads.
 */
final class GreedySearch {
  /**
   * The share of the busiest node's load from which a part is worth changing, because the part
   * would become the bottleneck once other parts have more nodes.
   */
  private static final double WORTH_TRYING = 0.8;

  /**
   * The limit on consecutive changes with too little gain. Several are allowed because equally busy
   * parts need one change each.
   */
  private static final int SMALL_CHANGES_MAX = 3;

  /** Such a change must reduce the busiest node's load to less than this share. */
  private static final double SMALL_CHANGE_LOAD_MAX = 0.98;

  private final PlanningProblem task;
  private final GoalBounds bounds;
  private final SearchSpace space;

  GreedySearch(PlanningProblem task, SearchSpace space) {
    this.task = task;
    this.bounds = GoalBounds.of(task.goals());
    this.space = space;
  }

  /**
   * Returns the best state that the search finds from a starting state.
   *
   * @param fixedSteps the number of leading steps that must not be dropped
   * @return empty if the starting state already exceeds the limit on pods or added hops
   */
  Optional<SearchState> from(SearchState first, int fixedSteps) {
    return score(first).map(this::bestFrom).map(best -> withoutNeedless(best, fixedSteps).of());
  }

  private Score bestFrom(Score first) {
    Score best = first;
    int small = 0;
    for (Optional<Score> next = improved(first); next.isPresent(); ) {
      Score current = next.get();
      if (current.improvesOn(best)) {
        best = current;
        small = 0;
      } else if (++small == SMALL_CHANGES_MAX) {
        break;
      }
      next = improved(current);
    }
    return best;
  }

  /** Returns the best numbers of partitions and routers if the given parts can be split. */
  Optional<Sizing> size(SearchState structure, Predicate<String> splittable) {
    return allocator(structure, splittable).best();
  }

  /** Returns the best numbers of partitions and routers. */
  Optional<Sizing> size(SearchState structure) {
    return size(structure, structure::isSplittable);
  }

  Allocator allocator(SearchState structure, Predicate<String> splittable) {
    return new Allocator(
        NodeGroups.of(structure.placement(), structure.loads(), structure.locality(), task)
            .within(task.goals(), structure.parts(), splittable),
        bounds);
  }

  Allocator allocator(SearchState structure) {
    return allocator(structure, structure::isSplittable);
  }

  /**
   * Whether a part is among the busiest, and splitting all of those evenly would improve the plan.
   */
  boolean wouldHelp(SearchState structure, String part) {
    Optional<Sizing> now = size(structure);
    if (now.isEmpty()) {
      return false;
    }
    Set<String> held = new HashSet<>();
    busiest(structure, now.get(), Sizing.AS_BUSY).stream()
        .map(Part::name)
        .filter(name -> !structure.isSplittable(name))
        .forEach(held::add);
    return held.contains(part)
        && score(structure, name -> structure.isSplittable(name) || held.contains(name))
            .filter(
                then -> then.improvesOn(score(structure, structure::isSplittable).orElseThrow()))
            .isPresent();
  }

  private Optional<Score> score(SearchState structure, Predicate<String> splittable) {
    Allocator allocator = allocator(structure, splittable);
    return allocator.best().map(sizing -> Score.of(structure, sizing, allocator.nodes()));
  }

  private Optional<Score> score(SearchState structure) {
    boolean allowed = structure.hops() <= task.goals().maxAddedHops().orElse(Integer.MAX_VALUE);
    return allowed ? score(structure, structure::isSplittable) : Optional.empty();
  }

  private Optional<Score> improved(Score current) {
    Sizing sizing = size(current.of()).orElseThrow();
    if (!task.rewritesRules() || (sizing.meets() && bounds.hasThroughput() && isLeast(sizing))) {
      return Optional.empty();
    }
    List<SearchState> smallGains = new ArrayList<>();
    for (Part part : worthChanging(current.of(), sizing)) {
      for (Phase phase : Phase.ALL) {
        List<SearchState> next =
            task.dropped()
                .attempt(() -> space.successors(current.of(), part, phase))
                .orElse(List.of());
        Optional<Score> best = best(next, score -> score.improvesOn(current));
        if (best.isPresent()) {
          return best;
        }
        if (phase.allowsSmallGains()) {
          smallGains.addAll(next);
        }
      }
    }
    return best(
        smallGains,
        score -> !current.byPods() && score.micros() < SMALL_CHANGE_LOAD_MAX * current.micros());
  }

  /**
   * The parts whose change may improve the plan, the busiest first. While the bottleneck cannot be
   * partitioned, relieving a less busy part gains no throughput. It can only save pods, and only if
   * that part has several partitions. A keyed gate has only indispensable rules upstream, so the
   * search ends when those are the bottleneck.
   */
  private List<Part> worthChanging(SearchState structure, Sizing sizing) {
    List<Part> busy = new ArrayList<>(busiest(structure, sizing, WORTH_TRYING));
    if (busy.isEmpty() || isBeforeKeyedGate(structure, busy.getFirst())) {
      return List.of();
    }
    busy.removeIf(part -> isBeforeKeyedGate(structure, part));
    if (structure.isSplittable(busy.getFirst().name())) {
      return Collections.unmodifiableList(busy);
    }
    List<Part> bottlenecks = busiest(structure, sizing, Sizing.AS_BUSY);
    return busy.stream()
        .filter(part ->
            bottlenecks.contains(part) || sizing.partitions(structure.parts().indexOf(part)) > 1)
        .toList();
  }

  private static boolean isBeforeKeyedGate(SearchState structure, Part part) {
    return structure.placement().gates().stream()
        .anyMatch(gate -> gate.isKeyed() && gate.from().equals(part.name()));
  }

  private Optional<Score> best(List<SearchState> states, Predicate<Score> allowed) {
    return states.stream()
        .flatMap(structure -> score(structure).stream())
        .filter(allowed)
        .min(Comparator.naturalOrder());
  }

  private boolean isLeast(Sizing sizing) {
    return !sizing.isPartitioned() && sizing.routers() == task.goals().routersMin();
  }

  /** Returns the parts whose nodes have this share of the highest load, the busiest first. */
  private List<Part> busiest(SearchState structure, Sizing sizing, double share) {
    List<Part> parts = structure.parts();
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      if (load(sizing, i) >= share * sizing.busiestMicros()) {
        order.add(i);
      }
    }
    order.sort(Comparator.comparingDouble(part -> -load(sizing, part)));
    return order.stream().map(parts::get).toList();
  }

  private static double load(Sizing sizing, int part) {
    return sizing.micros(part + 1);
  }

  private Score withoutNeedless(Score best, int fixedSteps) {
    Score score = best;
    for (int i = best.of().replay().steps().size() - 1; i >= fixedSteps; i--) {
      List<Step> steps = new ArrayList<>(score.of().replay().plainSteps());
      steps.remove(i);
      score =
          task.dropped()
              .attempt(() -> space.follow(steps))
              .flatMap(shorter -> shorter)
              .flatMap(this::score)
              .filter(shorter -> !best.isWorthMoreThan(shorter))
              .orElse(score);
    }
    return score;
  }
}
