package dev.dedalus.planner.search;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.candidates.JointGates;
import dev.dedalus.planner.candidates.KeyedGates;
import dev.dedalus.planner.candidates.Partitionings;
import dev.dedalus.planner.candidates.RuleRates;
import dev.dedalus.rewrite.Evidence;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Rewrite;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the smallest set of rules whose removal would let a part be partitioned.
 *
 * <pre>
 * turn(c, id, index()) :- go(c, id).                    numbers the rows of all keys
 * open(n + i, c, id)   :- turn(c, id, i), counter(n).   `counter` has no key
 * votes(s, v)          :- vote(v, s), open(s, _, _).    could be partitioned by s
 * </pre>
 *
 * A refusal names only the first place where one key fails, which is often not the cause. This
 * search asks the partitioning rewrites about subsets of the rules instead.
 */
public final class ObstacleSearch {
  /** The greedy pass is quadratic, so a larger part is not examined. */
  static final int RULES_MAX = 120;

  private static final int TESTED_RULES_MAX = 8_000;
  private static final List<String> PARTITIONINGS =
      List.of(Partitionings.BY_KEY, Partitionings.WITH_WATERMARKS);

  private final PlanningProblem task;
  private final Placement placement;
  private final Part part;
  private final EdbRelations edb;
  private final KeySpread spread;

  /** The rules that were made of each written rule or {@code until} clause, by its place. */
  private final SequencedMap<String, List<CheckedRule>> written;

  private ObstacleSearch(PlanningProblem task, Placement placement, Part part) {
    this.task = task;
    this.placement = placement;
    this.part = part;
    this.edb = EdbRelations.of(placement, part);
    this.spread = new KeySpread(Set.of(part.name()));
    this.written =
        edb.idbRules().stream()
            .filter(ObstacleSearch::isWritten)
            .collect(
                Collectors.groupingBy(
                    ObstacleSearch::place, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Returns the obstacles of the busiest parts of a plan. A part has none if it could be
   * partitioned, is at a gate, or consists of generated rules.
   *
   * @throws PlanningStoppedException if the search is cancelled
   */
  public static List<Obstacle> of(
      Plan plan, MachineProfile profile, CancellationToken cancellation) {
    PlanningProblem task =
        new PlanningProblem(plan.program(), plan.workload(), plan.goals(), profile, cancellation);
    return plan.placement().parts().stream()
        .filter(part ->
            plan.placement().shards() == 1
                && part.partitions() == 1
                && LimitDiagnosis.isBottleneck(plan, part.name()))
        .flatMap(part -> of(task, plan.placement(), part).stream())
        .toList();
  }

  static Optional<Obstacle> of(PlanningProblem task, Placement placement, Part part) {
    ObstacleSearch search = new ObstacleSearch(task, placement, part);
    return task.rewritesRules()
            && placement.gateAt(part.name()).isEmpty()
            && search.written.size() <= RULES_MAX
        ? search.find()
        : Optional.empty();
  }

  private Optional<Obstacle> find() {
    Loads loads = task.loads(placement, spread);
    Map<String, Double> shares =
        new SplitEstimate(task.profile(), placement, loads, part).shares(placement, part);
    ToDoubleFunction<String> share =
        place ->
            rules(place).stream().mapToDouble(rule -> shares.getOrDefault(rule.id(), 0.0)).sum();
    List<String> places =
        written.keySet().stream().sorted(Comparator.comparingDouble(share)).toList();
    if (isPartitionable(places) || partitioning(Partitionings.STATELESS, part).isPresent()) {
      return Optional.empty();
    }
    List<Obstacle.Cause> causes = new ArrayList<>();
    List<String> removed = SmallestRemoval.of(places, this::isPartitionable, TESTED_RULES_MAX);
    removed.stream()
        .filter(place -> span(place).line() > 0)
        .sorted(Comparator.comparingInt(place -> span(place).line()))
        .collect(Collectors.groupingBy(this::reason, LinkedHashMap::new, Collectors.toList()))
        .forEach((reason, same) ->
            causes.add(
                new Obstacle.Cause(
                    reason,
                    same.stream().map(this::span).toList(),
                    same.stream().mapToDouble(share).sum())));
    causes.sort(Comparator.comparingDouble(Obstacle.Cause::share).reversed());
    List<String> kept = places.stream().filter(place -> !removed.contains(place)).toList();
    return causes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                part.name(),
                causes,
                partitioning(kept).flatMap(this::key),
                jointGate(loads).or(() -> gate(removed))));
  }

  /** Says why rare events are no joint steps, if a rule lets the clock alone have an effect. */
  private Optional<String> jointGate(Loads loads) {
    if (!task.allowsJointGates() || !placement.readsClock(part)) {
      return Optional.empty();
    }
    boolean hasRareRules =
        JointGates.hasRareRules(
            placement,
            part,
            new RuleRates(
                placement,
                part,
                loads.measured()::messages,
                loads.measured().derived().getOrDefault(part.name(), new TreeMap<>())));
    return SharedInputs.ruleWithoutEvent(edb)
        .filter(_ -> hasRareRules)
        .map(rule ->
            ("joint steps need an event in %s, which depends on the clock: derive one from the"
                    + " arrivals of its key, and from a timer with that key")
                .formatted(
                    rule.shown()
                        .span()
                        .includedLine()
                        .orElse("line " + rule.shown().span().line())));
  }

  /** A keyed gate usually overcomes a counter or the clock. Says why this one remains. */
  private Optional<String> gate(List<String> removed) {
    if (removed.stream()
        .flatMap(place -> relations(place).stream())
        .noneMatch(this::isCounterOrClock)) {
      return Optional.empty();
    }
    if (task.goals().disabled().contains(KeyedGates.REWRITE)) {
      return Optional.of(KeyedGates.REWRITE + ", which might separate them, is disabled");
    }
    Set<String> ids =
        removed.stream()
            .flatMap(place -> rules(place).stream())
            .map(CheckedRule::id)
            .collect(Collectors.toSet());
    return KeyedGates.moving(placement, part, ids)
        .map(step ->
            RewriteCatalogue.apply(placement, step, Integer.MAX_VALUE)
                    instanceof RewriteResult.Refused(Refusal refusal)
                ? "a keyed gate cannot separate them: "
                    + refusal.message()
                    + (refusal.line() == 0 ? "" : " (line " + refusal.line() + ")")
                : "a keyed gate could move them to a part of their own, which would be sequential too");
  }

  private boolean isCounterOrClock(String name) {
    return name.equals(Relation.CLOCK)
        || (!edb.isConstant(name)
            && placement
                .relation(part.component(), name)
                .filter(relation -> relation.arity() > 0 && relation.hasOneRow())
                .isPresent());
  }

  private boolean isPartitionable(List<String> places) {
    return partitioning(places).isPresent();
  }

  private Optional<Step> partitioning(List<String> places) {
    task.cancellation().throwIfCancelled();
    Set<String> ids = new HashSet<>();
    Set<String> used = new HashSet<>();
    for (String place : places) {
      rules(place).forEach(rule -> ids.add(rule.id()));
      used.addAll(relations(place));
    }
    Part rest =
        part.withRules(
            part.rules().stream()
                .filter(rule ->
                    edb.isEdbRule(rule)
                        || (isWritten(rule)
                            ? ids.contains(rule.id())
                            : used.contains(GeneratedNames.shown(rule.rule().head().relation()))))
                .toList());
    return PARTITIONINGS.stream()
        .flatMap(rewrite -> partitioning(rewrite, rest).stream())
        .findFirst();
  }

  /** Returns a step that partitions some of the part's rules, if there is one. */
  private Optional<Step> partitioning(String name, Part rest) {
    Placement reduced =
        placement.with(
            placement.generated(),
            placement.parts().stream()
                .map(other -> other.name().equals(part.name()) ? rest : other)
                .toList());
    if (reduced.observesSteps(rest)) {
      return Optional.empty();
    }
    Rewrite rewrite = RewriteCatalogue.find(name).orElseThrow();
    Function<SortedMap<String, List<String>>, Step> withKeys =
        keys -> rewrite.complete(reduced, Step.partitioning(name, part.name(), keys, 2));
    Step inferred = withKeys.apply(new TreeMap<>());
    Stream<Step> admissible =
        switch (rewrite.precondition(reduced, inferred)) {
          case Evidence _ -> Stream.of(inferred);
          case Refusal refusal ->
              Partitionings.isKeyTooLong(reduced, refusal)
                  ? Partitionings.otherKeys(reduced, rest, name)
                      .map(withKeys)
                      .filter(step -> rewrite.precondition(reduced, step) instanceof Evidence)
                  : Stream.empty();
        };
    return admissible
        .filter(step ->
            !spread.hasHotKey(
                part.name(), rewrite.rewrite(reduced, step, 1).part(part.name()).distribution()))
        .findFirst();
  }

  /** Names a step's key by the columns of a request, or else of another declared relation. */
  private Optional<String> key(Step step) {
    return step.keys().entrySet().stream()
        .filter(key ->
            GeneratedNames.isWritten(key.getKey())
                && !key.getValue().isEmpty()
                && key.getValue().stream().noneMatch(term -> term.contains("#")))
        .min(
            Comparator.comparing(key ->
                placement.relation(part.component(), key.getKey()).orElseThrow().kind()
                    != Relation.Kind.REQUEST))
        .map(key -> "`%s` of `%s`".formatted(String.join(", ", key.getValue()), key.getKey()));
  }

  private String reason(String place) {
    for (String name : relations(place)) {
      if (name.equals(Relation.CLOCK) || Relation.SIGNALS.contains(name)) {
        return "only one process can read `" + name + "`";
      }
      if (edb.isUnkeyedTimer(name)) {
        return "the timer `" + name + "` has no key";
      }
      if (!edb.isConstant(name)
          && placement.relation(part.component(), name).filter(Relation::hasOneRow).isPresent()) {
        return "all keys share the one row of `" + name + "`";
      }
    }
    CheckedRule rule = rules(place).getLast();
    String head = "`" + rule.shown().head().relation() + "`";
    if (edb.readsIncarnation(rule)) {
      return head + " depends on `incarnation`";
    }
    if (rule.shown().head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance)) {
      return head + " aggregates the rows of different keys";
    }
    List<String> names =
        relations(place).stream()
            .filter(name -> !edb.isConstant(name) && !name.startsWith(GeneratedNames.MATCHES))
            .filter(name ->
                rule.rule().kind() != Rule.Kind.SEND || !name.equals(rule.rule().head().relation()))
            .map(name -> "`" + name + "`")
            .toList();
    return names.isEmpty()
        ? head + " follows from constants alone"
        : "rows of " + String.join(" and ", names) + " meet across keys";
  }

  private List<String> relations(String place) {
    return rules(place).stream()
        .flatMap(rule ->
            Stream.concat(rule.literals().stream(), Stream.of(rule.rule().head().literal())))
        .map(literal -> GeneratedNames.shown(literal.relation()))
        .distinct()
        .toList();
  }

  private List<CheckedRule> rules(String place) {
    return written.getOrDefault(place, List.of());
  }

  private Span span(String place) {
    return rules(place).getFirst().shown().span();
  }

  private static boolean isWritten(CheckedRule rule) {
    return !rule.implied()
        || rule.rule().kind() == Rule.Kind.FORGET
        || (rule.rule().kind() == Rule.Kind.NEXT
            && rule.literals().stream().anyMatch(BodyItem.Literal::negated));
  }

  private static String place(CheckedRule rule) {
    Span span = rule.shown().span();
    return span.line() == 0 ? rule.id() : span.start();
  }
}
