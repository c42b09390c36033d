package dev.dedalus.plan.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.RequestPaths;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RoleDecoupling;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies candidate rewrites to search states within the search limits, and records the refusals.
 */
final class CandidateGenerator {
  static final String RELAY = "relay";
  private static final int INLINED_TOGETHER_MAX = 8;
  private static final List<String> DECOUPLINGS =
      List.of(
          "mutually-independent-decoupling",
          "functional-decoupling",
          "monotone-decoupling",
          "both-monotone-decoupling");

  private final PlanningProblem task;
  private final SearchLimits limits;
  private final Refusals refusals = new Refusals();
  private final Set<String> relays = new TreeSet<>();
  private final Map<List<Step>, SearchState> known = new HashMap<>();
  private int tries;

  CandidateGenerator(PlanningProblem task, SearchLimits limits) {
    this.task = task;
    this.limits = limits;
  }

  Refusals refusals() {
    return refusals;
  }

  /** How many decouplings were tried. */
  int tries() {
    return tries;
  }

  /** How many placements were measured. */
  int measured() {
    return known.size();
  }

  private boolean mayTry() {
    return tries < limits.tries();
  }

  private boolean mayMeasure() {
    return measured() < limits.measured() && task.dropped().truncation().isEmpty();
  }

  private boolean isAllowed(String rewrite) {
    return task.rewritesRules()
        && RewriteCatalogue.find(rewrite).isPresent()
        && !task.goals().disabled().contains(rewrite);
  }

  /** The search state of the unoptimized program. */
  SearchState start() {
    return structure(Replay.start(task.program()));
  }

  /**
   * Adds a relay to every component that reads requests.
   *
   * @return the resulting replay, or the refusal
   */
  Replay.Result relayed(SearchState from) {
    Replay replay = from.replay();
    if (task.goals().disabled().contains(RELAY)) {
      return new Replay.Stopped(1, disabled());
    }
    Set<String> readers = new LinkedHashSet<>();
    task.program().requests().stream().map(Request::component).forEach(readers::add);
    for (String component : readers) {
      switch (replay.then(Step.on(RELAY, component))) {
        case Replay.Followed(Replay next) -> replay = next;
        case Replay.Stopped stopped -> {
          refusals.add(stopped.refusal());
          return stopped;
        }
      }
    }
    relays.addAll(readers);
    return new Replay.Followed(replay);
  }

  private static Refusal disabled() {
    return new Refusal(RELAY, "", List.of(), "disabled", "", 0, "the rewrite is disabled", false);
  }

  /**
   * The state after the given steps; empty if a step is refused or the simulation limit is reached.
   */
  Optional<SearchState> follow(List<Step> steps) {
    return mayMeasure() && Replay.of(task.program(), steps) instanceof Replay.Followed(var replay)
        ? Optional.of(structure(replay))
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

  /**
   * The states that one decoupling of a part leads to. A part at a gate cannot be rewritten, so
   * decouplings without a gate are inserted before those with a gate.
   */
  List<SearchState> neighbours(SearchState from, Part part) {
    GatedSuffix order = GatedSuffix.of(task.program(), from.replay());
    Part whole = order.before().placement().part(order.origin(part.name()));
    Stream<Replay> further =
        Stream.concat(
            sets(order.before(), whole)
                .flatMap(rules -> decoupled(order.before(), whole, rules, refusals::add).stream()),
            prepared(
                order.before(),
                whole,
                EnablingStep.broadcasts(order.before().placement(), whole),
                refusals::add));
    return measured(
        from,
        part,
        Stream.concat(further, roles(order.before(), whole))
            .flatMap(next -> order.after(next).stream()));
  }

  /**
   * Decouples roles. These candidates come last, so that a rewrite with a smaller restart group
   * wins if it gives the same parts.
   */
  private Stream<Replay> roles(Replay from, Part part) {
    return MoveCandidates.roles(from.placement(), part, this::isRelaying, limits.sets()).stream()
        .flatMap(rules ->
            decoupled(List.of(RoleDecoupling.NAME), from, part, rules, refusals::add).stream());
  }

  /** The states in which a gate makes an otherwise unpartitionable part partitionable. */
  List<SearchState> gated(SearchState from, Part part) {
    if (from.isSplittable(part.name())) {
      return List.of();
    }
    Stream<Replay> others =
        Stream.concat(
            sets(from.replay(), part).flatMap(rules -> gated(from.replay(), part, rules)),
            upstream(GatedSuffix.BEFORE, from, part));
    // Keyed gates are selected separately, so that they cannot displace a cheaper gate.
    List<SearchState> found = new ArrayList<>(measured(from, part, others));
    found.addAll(measured(from, part, upstream(GatedSuffix.KEYED, from, part)));
    return Collections.unmodifiableList(found);
  }

  /** Moves few rules before a gate, such that the rest of the part can be partitioned. */
  private Stream<Replay> upstream(String rewrite, SearchState from, Part part) {
    Placement placement = from.placement();
    boolean readsSignal =
        Relation.SIGNALS.stream().anyMatch(name -> placement.readsSignal(part, name));
    if (!isAllowed(rewrite)
        || !mayTry()
        || readsSignal
        || placement.gateAt(part.name()).isPresent()) {
      return Stream.empty();
    }
    SplitEstimate estimate = new SplitEstimate(task.profile(), placement, from.loads(), part);
    return new UpstreamSearch(
            placement,
            part,
            this::isRelaying,
            step -> attempt(from.replay(), step, step.keys().isEmpty() ? refusals::add : _ -> {}),
            next -> splits(next).isAnyOf(part.name()))
        .run(rewrite, estimate.shares(placement, part)).stream();
  }

  /** Applies a step, unless it is disabled or the search has reached its limit. */
  private Optional<Replay> attempt(Replay from, Step step, Consumer<Refusal> refused) {
    if (!isAllowed(step.rewrite()) || !mayTry()) {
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

  /** The states that normalizing rewrites lead to. */
  List<SearchState> normalised(SearchState from, Part part) {
    GatedSuffix order = GatedSuffix.of(task.program(), from.replay());
    Part whole = order.before().placement().part(order.origin(part.name()));
    List<EnablingStep> steps = EnablingStep.others(order.before().placement(), whole);
    return measured(
        from,
        part,
        Stream.concat(
                prepared(order.before(), whole, steps, refusal -> {}),
                allInlined(order.before(), whole).stream())
            .flatMap(next -> order.after(next).stream()));
  }

  /**
   * Inlines every relation of a part that can be inlined, if that makes the part partitionable.
   * Each of several relations may drop the key. The search later removes the needless steps.
   */
  private Optional<Replay> allInlined(Replay from, Part part) {
    List<EnablingStep> steps = EnablingStep.inlined(from.placement(), part);
    if (steps.size() < 2 || steps.size() > INLINED_TOGETHER_MAX || !isAllowed("inlining")) {
      return Optional.empty();
    }
    Replay replay = from;
    for (int i = 0; i < steps.size() && mayTry(); i++) {
      tries++;
      if (task.dropped().then(replay, steps.get(i).step())
          instanceof Replay.Followed(Replay next)) {
        replay = next;
      }
    }
    return Optional.of(replay)
        .filter(after -> helpsAlone(steps.getFirst(), from, after, part.name()));
  }

  private List<SearchState> measured(SearchState from, Part part, Stream<Replay> candidates) {
    Set<String> seen = new HashSet<>(Set.of(SearchState.key(from.placement())));
    List<Replay> different =
        candidates.filter(next -> seen.add(SearchState.key(next.placement()))).toList();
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
          .attempt(replay.steps().getLast().step(), () -> structure(replay))
          .filter(state -> !state.loads().measured().truncated());
    } catch (StepException overBudget) {
      return Optional.empty();
    }
  }

  private Stream<List<String>> sets(Replay replay, Part part) {
    return MoveCandidates.of(replay.placement(), part, this::isRelaying, limits.sets()).stream();
  }

  /** Applies each enabling step, followed by the decouplings that it enables, if any. */
  private Stream<Replay> prepared(
      Replay from, Part part, List<EnablingStep> preparations, Consumer<Refusal> refused) {
    return preparations.stream()
        .flatMap(preparation -> {
          if (!isAllowed(preparation.step().rewrite()) || !mayTry()) {
            return Stream.empty();
          }
          tries++;
          return switch (task.dropped().then(from, preparation.step())) {
            case Replay.Followed(Replay next) when preparation.moves().isEmpty() ->
                Stream.of(next).filter(after -> helpsAlone(preparation, from, after, part.name()));
            case Replay.Followed(Replay next) ->
                preparation.moves().stream()
                    .flatMap(rules -> decoupled(next, part, rules, refusal -> {}).stream());
            case Replay.Stopped stopped -> {
              refused.accept(stopped.refusal());
              yield Stream.empty();
            }
          };
        });
  }

  /** Whether the step reduces messages or makes the part partitionable. */
  private boolean helpsAlone(EnablingStep preparation, Replay from, Replay after, String part) {
    return !preparation.step().keys().isEmpty()
        || (!splits(from).isAnyOf(part) && splits(after).isAnyOf(part));
  }

  /**
   * Moves rules to one side of a new gate: before the gate if that makes either side partitionable,
   * or behind the gate if the rules only follow the other side.
   */
  private Stream<Replay> gated(Replay from, Part part, List<String> rules) {
    String into = PartNames.invent(from.placement(), part, rules);
    return GatedSuffix.GATED.stream()
        .flatMap(rewrite ->
            attempt(from, Step.moving(rewrite, part.name(), rules, into), refusals::add)
                .filter(after ->
                    !rewrite.equals(GatedSuffix.BEFORE) || splits(after).isAnyOf(part.name(), into))
                .stream());
  }

  /** Whether a relay step generated the rule. Such rules are never moved. */
  private boolean isRelaying(CheckedRule rule) {
    int step = rule.generatingStep();
    return step > 0 && step <= relays.size();
  }

  private Optional<Replay> decoupled(
      Replay from, Part part, List<String> rules, Consumer<Refusal> refused) {
    return decoupled(DECOUPLINGS, from, part, rules, refused);
  }

  private Optional<Replay> decoupled(
      List<String> rewrites,
      Replay from,
      Part part,
      List<String> rules,
      Consumer<Refusal> refused) {
    String into = PartNames.invent(from.placement(), part, rules);
    for (String rewrite : rewrites) {
      Optional<Replay> next =
          attempt(from, Step.moving(rewrite, part.name(), rules, into), refused);
      if (next.isPresent()) {
        return next;
      }
    }
    return Optional.empty();
  }

  /** The search state of a replay, with its loads and the possible partitioning of each part. */
  SearchState structure(Replay replay) {
    List<Step> steps = replay.plainSteps();
    SearchState structure = known.get(steps);
    if (structure == null) {
      structure = measured(replay);
      known.put(steps, structure);
    }
    return structure;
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
