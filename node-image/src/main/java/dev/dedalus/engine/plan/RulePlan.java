package dev.dedalus.engine.plan;

import static java.util.stream.Collectors.groupingBy;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides how each rule of a node is evaluated.
 *
 * <p>A rule is <em>transient</em> if its body reads something that holds for one tick only:
 * arrivals, {@code new}, or rows derived from those. It runs once per tick, after all its inputs
 * are complete, and its results end with the tick. All other rules are <em>incremental</em>: they
 * are maintained by processing each inserted or deleted row.
 */
public final class RulePlan {
  private final StepRules given;
  private final Catalog catalog;
  private final List<PlainRule> rules = new ArrayList<>();
  private final Set<Integer> isPersistent = new HashSet<>();
  private final Set<Integer> transientStores = new HashSet<>();
  private final Set<Integer> carried = new HashSet<>();
  private final Map<Integer, Integer> shadows = new HashMap<>();
  private final BitSet read = new BitSet();
  private final RecursiveComponents cycles;
  private final ContainedStores contained;
  private final EvaluationOrder order;
  private final NextTickAnalysis nextTick;
  private final DeletionRules deletions;
  private final List<CogroupPlan> cogroups;
  private final Map<Integer, AntiJoin> antiJoins;

  private RulePlan(StepRules given) {
    this.given = given;
    this.catalog = given.catalog();
    this.cycles = new RecursiveComponents(given);
    this.contained = new ContainedStores(given);
    for (PlainRule rule : cycles.rules()) {
      Optional<Integer> retained = retainedBy(rule, given);
      if (retained.isPresent() && rule.body().size() == 1 && !cycles.has(retained.get())) {
        isPersistent.add(retained.get());
      } else {
        rules.add(contained.withoutGuard(rule));
      }
    }
    rules.forEach(rule -> carry(rule.head()));
    cycles.aggregates().forEach(rule -> carry(rule.head()));
    cycles.numberings().forEach(rule -> carry(rule.head()));
    carried.addAll(isPersistent);
    given.gates().taken().forEach(channel -> given.store(channel).ifPresent(carried::add));
    given.registers().forEach(register -> carried.addAll(List.of(register.rows(), register.top())));
    for (RecursiveComponents.Cycle cycle : cycles.all()) {
      carried.addAll(cycle.stores());
      cycle.stores().forEach(store -> carried.add(cycles.input(store)));
    }
    this.order = new EvaluationOrder(given, cycles, rules);
    this.nextTick = new NextTickAnalysis(given, this);
    do {
      classify();
    } while (nextTick.restrict());
    if (!transientStores.containsAll(contained.all())) {
      throw new NotCompiledException("`self::budget` can hold without an arrival");
    }
    this.deletions = new DeletionRules(given, this);
    List<PlainRule> rewritten = deletions.rewrite();
    rules.clear();
    rules.addAll(rewritten);
    transientStores.addAll(deletions.projections());
    shadow();
    order.sort();
    order.contain(contained);
    cogroups = CogroupFinder.of(given, this);
    antiJoins = AntiJoin.findAll(given, this);
    rules.stream()
        .flatMap(rule -> rule.body().stream())
        .mapToInt(JoinPlans::storeOf)
        .filter(store -> store >= 0)
        .forEach(read::set);
  }

  /**
   * Plans the rules of a node.
   *
   * @throws NotCompiledException if they have a kind of recursion that is not supported
   */
  public static RulePlan of(StepRules given) {
    return new RulePlan(given);
  }

  private void carry(int head) {
    if (catalog.shape(head).role() == Role.NEXT) {
      given.store(catalog.shape(head).relation()).ifPresent(carried::add);
    }
  }

  /** Returns the store of {@code r}, if a rule starts with {@code r(x) :+ r(x)}. */
  static Optional<Integer> retainedBy(PlainRule rule, StepRules given) {
    Catalog.Shape head = given.catalog().shape(rule.head());
    if (head.role() != Role.NEXT
        || rule.body().isEmpty()
        || !(rule.body().getFirst() instanceof PlainItem.Match(int store, var columns))
        || !given.store(head.relation()).equals(Optional.of(store))) {
      return Optional.empty();
    }
    List<Optional<String>> names = new ArrayList<>();
    for (Term column : rule.columns()) {
      names.add(
          column instanceof Term.Variable variable
              ? Optional.of(variable.name())
              : Optional.empty());
    }
    return names.equals(columns) && names.stream().allMatch(Optional::isPresent)
        ? Optional.of(store)
        : Optional.empty();
  }

  /** Makes stores adjacent in the order; see {@link EvaluationOrder#tryPlaceTogether}. */
  boolean tryPlaceTogether(Set<Integer> stores) {
    return order.tryPlaceTogether(stores);
  }

  /** Returns the relations that are recursive within a tick. */
  public RecursiveComponents cycles() {
    return cycles;
  }

  /** Returns the stores that the engine may abandon. */
  public ContainedStores contained() {
    return contained;
  }

  /** Returns the cogroup plans. */
  public List<CogroupPlan> cogroups() {
    return cogroups;
  }

  /** Returns the lookup that replaces a projection, if the projection is not computed. */
  public Optional<AntiJoin> antiJoin(int store) {
    return Optional.ofNullable(antiJoins.get(store));
  }

  /** Returns the bodies of the aggregates and numberings, by head. */
  private Map<Integer, List<Integer>> groupedBodies() {
    Map<Integer, List<Integer>> bodies = new HashMap<>();
    for (AggregateRule rule : cycles.aggregates()) {
      bodies.computeIfAbsent(rule.head(), _ -> new ArrayList<>()).add(rule.body());
    }
    for (NumberingRule rule : cycles.numberings()) {
      bodies.computeIfAbsent(rule.head(), _ -> new ArrayList<>()).add(rule.body());
    }
    return bodies;
  }

  /** Marks a store as transient if everything that derives it is transient. */
  private void classify() {
    transientStores.clear();
    given.firstRows().forEach(first -> transientStores.add(first.fresh()));
    Map<Integer, List<Integer>> groupedBodies = groupedBodies();
    Map<Integer, List<PlainRule>> byHead = rules.stream().collect(groupingBy(PlainRule::head));
    for (int store : order.stores()) {
      if (contained.all().contains(store) && !contained.isBudget(store)) {
        transientStores.add(store);
        continue;
      }
      Catalog.Shape shape = catalog.shape(store);
      boolean may =
          !shape.constant()
              && (!carried.contains(store) || nextTick.has(store))
              && shape.role() != Role.NEXT
              && shape.role() != Role.STANDING
              && !given.gates().handedOver().contains(shape.relation());
      if (may
          && byHead.getOrDefault(store, List.of()).stream().allMatch(this::isTransient)
          && transientStores.containsAll(groupedBodies.getOrDefault(store, List.of()))) {
        transientStores.add(store);
      }
    }
  }

  /**
   * Gives incremental rules a counted version of each transient store that they negate, because
   * they must see its deletions. A projection becomes counted itself; a relation gets a counted
   * copy.
   */
  private void shadow() {
    List<PlainRule> copies = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      PlainRule rule = rules.get(i);
      if (isTransient(rule)) {
        continue;
      }
      List<PlainItem> body = new ArrayList<>();
      for (PlainItem item : rule.body()) {
        body.add(
            item instanceof PlainItem.Absent(int store, List<String> variables)
                    && transientStores.contains(store)
                ? new PlainItem.Absent(shadow(store, variables.size(), copies), variables)
                : item);
      }
      rules.set(i, new PlainRule(rule.rule(), rule.head(), rule.columns(), body));
    }
    rules.addAll(copies);
  }

  private int shadow(int store, int arity, List<PlainRule> copies) {
    Catalog.Shape shape = catalog.shape(store);
    if (shape.role() == Role.PROJECTION && !contained.all().contains(store)) {
      transientStores.remove(store);
      return store;
    }
    return shadows.computeIfAbsent(
        store,
        of -> {
          int copy = catalog.intermediate(Role.PROJECTION, shape.relation());
          List<Term> columns = new ArrayList<>();
          List<Optional<String>> names = new ArrayList<>();
          for (int i = 0; i < arity; i++) {
            columns.add(new Term.Variable("c" + i, Span.NONE));
            names.add(Optional.of("c" + i));
          }
          copies.add(new PlainRule(-1, copy, columns, List.of(new PlainItem.Match(store, names))));
          return copy;
        });
  }

  /** Returns the non-recursive plain rules, except those that only persist a relation. */
  List<PlainRule> rules() {
    return rules;
  }

  /** Returns the {@link #rules}, followed by those of the recursive components. */
  List<PlainRule> rulesWithRecursive() {
    List<PlainRule> all = new ArrayList<>(rules);
    cycles.all().forEach(cycle -> all.addAll(cycle.rules()));
    return all;
  }

  /** Returns the aggregate rules. */
  public List<AggregateRule> aggregates() {
    return cycles.aggregates();
  }

  /** The rules that number rows. */
  public List<NumberingRule> numberings() {
    return cycles.numberings();
  }

  /** Returns all stores in dependency order. */
  public List<Integer> order() {
    return order.stores();
  }

  /** Returns the level of a tick at which a store is evaluated. */
  public int level(int store) {
    return order.level(store);
  }

  /** Whether a rule has a positive literal on a transient store. */
  boolean isTransient(PlainRule rule) {
    return rule.body().stream()
        .anyMatch(item -> item instanceof PlainItem.Match(int store, _) && isTransient(store));
  }

  /** Whether a store's rows last for one tick only. */
  public boolean isTransient(int store) {
    return transientStores.contains(store);
  }

  /** Whether rules derive rows of a store. */
  boolean isDerived(int store) {
    return rules.stream().anyMatch(rule -> rule.head() == store)
        || cycles.aggregates().stream().anyMatch(rule -> rule.head() == store)
        || cycles.numberings().stream().anyMatch(rule -> rule.head() == store)
        || given.firstRows().stream().anyMatch(first -> first.fresh() == store);
  }

  /** Whether a store is transient although next-tick rules derive it. */
  boolean isNextTickTransient(int store) {
    return nextTick.has(store);
  }

  /** Whether the body of a rule of the finished plan reads a store. */
  public boolean isRead(int store) {
    return read.get(store);
  }

  /** Whether a store retains every row until it is forgotten. */
  public boolean isPersistent(int store) {
    return isPersistent.contains(store);
  }

  /** Returns how long a store retains its rows. */
  public RowLifetime lifetime(int store) {
    if (isPersistent(store)) {
      return RowLifetime.UNTIL_FORGOTTEN;
    }
    return deletions.deletesFrom(store) ? RowLifetime.UNTIL_DELETED : RowLifetime.WHILE_DERIVED;
  }

  /** Returns the columns by which an aggregate rule groups its body. */
  public static IndexList groupColumns(AggregateRule rule) {
    return new IndexList(IntStream.range(0, rule.groupSize()).boxed().toList());
  }
}
