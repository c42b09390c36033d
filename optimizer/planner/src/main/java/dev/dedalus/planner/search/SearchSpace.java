package dev.dedalus.planner.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.RequestPaths;
import dev.dedalus.planner.candidates.JointGates;
import dev.dedalus.planner.candidates.Phase;
import dev.dedalus.planner.candidates.Relays;
import dev.dedalus.planner.candidates.SearchContext;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The states that one search has reached, and the refusals on the way. It enforces the {@link
 * SearchLimits} on the steps that the rewrite families try, and on the simulations.
 */
final class SearchSpace implements SearchContext {
  private final PlanningProblem task;
  private final SearchLimits limits;
  private final boolean mayJoin;
  private final Refusals refusals = new Refusals();
  private final Set<String> relays = new TreeSet<>();
  private final Map<List<Step>, SearchState> known = new HashMap<>();
  private int tries;

  SearchSpace(PlanningProblem task, SearchLimits limits) {
    this.task = task;
    this.limits = limits;
    this.mayJoin = task.allowsJointGates();
  }

  Refusals refusals() {
    return refusals;
  }

  /** Returns the number of steps that were tried. */
  int tries() {
    return tries;
  }

  /** Returns the number of placements that were simulated. */
  int measured() {
    return known.size();
  }

  private boolean mayMeasure() {
    return measured() < limits.measured() && task.dropped().truncation().isEmpty();
  }

  private boolean isAllowed(String rewrite) {
    return task.rewritesRules()
        && RewriteCatalogue.find(rewrite).isPresent()
        && !task.goals().disabled().contains(rewrite)
        && (mayJoin || !rewrite.equals(JointGates.REWRITE));
  }

  /** The search state of the unoptimized program. */
  SearchState start() {
    return state(Replay.start(task.program()));
  }

  /**
   * Adds a relay to every component that reads requests.
   *
   * @return the resulting replay, or the refusal
   */
  Replay.Result relayed(SearchState from) {
    Replay replay = from.replay();
    if (task.goals().disabled().contains(Relays.REWRITE)) {
      return new Replay.Stopped(1, disabled());
    }
    List<Step> steps = Relays.of(task.program());
    for (Step step : steps) {
      switch (replay.then(step)) {
        case Replay.Followed(Replay next) -> replay = next;
        case Replay.Stopped stopped -> {
          refusals.add(stopped.refusal());
          return stopped;
        }
      }
    }
    steps.forEach(step -> relays.add(step.component()));
    return new Replay.Followed(replay);
  }

  private static Refusal disabled() {
    return new Refusal(
        Relays.REWRITE, "", List.of(), "disabled", "", 0, "the rewrite is disabled", false);
  }

  /**
   * The state after the given steps; empty if a step is refused or the simulation limit is reached.
   */
  Optional<SearchState> follow(List<Step> steps) {
    return mayMeasure() && Replay.of(task.program(), steps) instanceof Replay.Followed(var replay)
        ? Optional.of(state(replay))
        : Optional.empty();
  }

  /** The state of a plan without its partitioning steps; empty as for {@link #follow}. */
  Optional<SearchState> unpartitioned(Plan plan) {
    return follow(
        plan.steps().stream()
            .map(AppliedStep::step)
            .filter(step -> step.partitions() == 1)
            .toList());
  }

  /** Simulates the most promising changes of a part that each family of a phase proposes. */
  List<SearchState> successors(SearchState from, Part part, Phase phase) {
    return phase.families().stream()
        .flatMap(family -> measured(from, part, family.propose(this, from.replay(), part)).stream())
        .toList();
  }

  @Override
  public CheckedProgram program() {
    return task.program();
  }

  @Override
  public boolean mayTry(String rewrite) {
    return isAllowed(rewrite) && tries < limits.tries();
  }

  @Override
  public Optional<Replay> probe(Replay from, Step step) {
    return attempt(from, step, _ -> {});
  }

  @Override
  public Optional<Replay> attempt(Replay from, Step step) {
    return attempt(from, step, refusals::add);
  }

  private Optional<Replay> attempt(Replay from, Step step, Consumer<Refusal> refused) {
    if (!mayTry(step.rewrite())) {
      return Optional.empty();
    }
    task.cancellation().throwIfCancelled();
    tries++;
    return switch (task.dropped().then(from, step)) {
      case Replay.Followed(Replay next) -> Optional.of(next);
      case Replay.Stopped stopped -> {
        refused.accept(stopped.refusal());
        yield Optional.empty();
      }
    };
  }

  /** The rules of relays never move. */
  @Override
  public boolean isFixed(CheckedRule rule) {
    int step = rule.generatingStep();
    return step > 0 && step <= relays.size();
  }

  @Override
  public int setsMax() {
    return limits.sets();
  }

  @Override
  public boolean isPartitionable(Replay replay, String... parts) {
    return splits(replay).isAnyOf(parts);
  }

  @Override
  public boolean spreadsLoad(Replay replay, Part part) {
    return state(replay).isSplittable(part.name());
  }

  @Override
  public double messages(Replay replay, String relation) {
    return state(replay).loads().measured().messages(relation);
  }

  @Override
  public Map<String, Double> derived(Replay replay, Part part) {
    return state(replay).loads().measured().derived().getOrDefault(part.name(), new TreeMap<>());
  }

  @Override
  public Map<String, Double> shares(Replay replay, Part part) {
    return new SplitEstimate(task.profile(), replay.placement(), state(replay).loads(), part)
        .shares(replay.placement(), part);
  }

  private List<SearchState> measured(SearchState from, Part part, List<Replay> candidates) {
    Set<String> seen = new HashSet<>(Set.of(SearchState.key(from.placement())));
    List<Replay> different =
        candidates.stream().filter(next -> seen.add(SearchState.key(next.placement()))).toList();
    CandidateSelector promising = new CandidateSelector(task.profile(), from, part, this::splits);
    List<SearchState> found = new ArrayList<>();
    for (Replay next : promising.of(different)) {
      if (mayMeasure()) {
        candidate(next).ifPresent(found::add);
      }
    }
    return found;
  }

  /**
   * Simulates a candidate. Returns empty if that fails, although the unoptimized program passed.
   */
  private Optional<SearchState> candidate(Replay replay) {
    try {
      return task.dropped()
          .attempt(replay.steps().getLast().step(), () -> state(replay))
          .filter(state -> !state.loads().measured().truncated());
    } catch (StepException overBudget) {
      return Optional.empty();
    }
  }

  /** The search state of a replay, with its loads and the possible partitioning of each part. */
  SearchState state(Replay replay) {
    return known.computeIfAbsent(replay.plainSteps(), _ -> measured(replay));
  }

  private SearchState measured(Replay replay) {
    List<Refusal> whole = new ArrayList<>();
    PartSplits splits = splits(replay, whole::add);
    Loads loads = splits.measure();
    whole.forEach(refusals::add);
    PartSplits.Choice chosen = splits.chosen(loads);
    return new SearchState(
        replay,
        loads,
        chosen.steps(),
        chosen.locality(),
        whole,
        RequestPaths.addedHops(replay.placement()));
  }

  private PartSplits splits(Replay replay) {
    return splits(replay, refusal -> {});
  }

  private PartSplits splits(Replay replay, Consumer<Refusal> refused) {
    return new PartSplits(
        task, replay, (part, rewrite) -> isAllowed(rewrite) && !relays.contains(part), refused);
  }
}
