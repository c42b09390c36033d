package dev.dedalus.analysis;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the columns that are a known function of other columns in every fact of a relation
 * (docs/internals/rewrites.md#functional-dependencies). The function can be a computation, as in
 * {@code bucket: h = hash(k)}, a constant, or another column.
 *
 * <p>A dependency holds if all rows of {@code init} satisfy it, and if every rule that derives or
 * sends the relation establishes it. A rule may assume the dependencies of its positive literals.
 * Requests have no dependencies, because clients can send any values. An aggregate is a function of
 * no column.
 *
 * <p>Recursive rules may assume each other's dependencies: the analysis starts with all candidates,
 * and removes those that some rule does not establish (a greatest fixpoint). This is sound by
 * induction on the length of a derivation. The first fact to violate a remaining dependency would
 * be derived from facts that satisfy all of them, but every rule preserves them.
 */
public final class FunctionalDependencies {
  /** No dependency at all. */
  public static final FunctionalDependencies NONE =
      new FunctionalDependencies(Optional.empty(), List.of(), new TreeMap<>());

  private static final int EACH_MAX = 8;
  private static final int SIZE_MAX = 8;

  private final Optional<Placement> placement;
  private final List<Deriving> rules;
  private final SortedMap<DerivedRelation, SequencedSet<Dependency>> found;

  private record Deriving(DerivedRelation relation, String component, CheckedRule rule) {}

  private FunctionalDependencies(
      Optional<Placement> placement,
      List<Deriving> rules,
      SortedMap<DerivedRelation, SequencedSet<Dependency>> found) {
    this.placement = placement;
    this.rules = rules;
    this.found = found;
  }

  /**
   * Finds the dependencies of a placement. The number per relation and the size of each are
   * limited, so the result can be incomplete.
   */
  public static FunctionalDependencies of(Placement placement) {
    List<Deriving> rules = new ArrayList<>();
    for (Part part : placement.parts()) {
      for (CheckedRule rule : part.rules()) {
        derived(placement, part.component(), rule)
            .ifPresent(of -> rules.add(new Deriving(of, part.component(), rule)));
      }
    }
    FunctionalDependencies dependencies =
        new FunctionalDependencies(Optional.of(placement), rules, new TreeMap<>());
    dependencies.suggest();
    dependencies.dropWhatInitLacks();
    dependencies.dropWhatRulesLack();
    return dependencies;
  }

  private static Optional<DerivedRelation> derived(
      Placement placement, String component, CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.FORGET
        ? Optional.empty()
        : DerivedRelation.of(placement, component, rule.rule().head().relation());
  }

  /** The dependencies of a relation that rules of a component read. */
  SequencedSet<Dependency> of(String component, String relation) {
    return placement
        .flatMap(known -> DerivedRelation.of(known, component, relation))
        .map(of -> found.getOrDefault(of, new LinkedHashSet<>()))
        .orElseGet(LinkedHashSet::new);
  }

  /** Analyzes the values of a rule under the assumption that these dependencies hold. */
  RuleValues values(Placement of, String component, CheckedRule rule) {
    return new RuleValues(rule, of.program().functions(), read -> of(component, read));
  }

  private RuleValues values(Deriving deriving) {
    return values(placement.orElseThrow(), deriving.component(), deriving.rule());
  }

  /** Collects the candidates: the dependencies that at least one rule establishes. */
  private void suggest() {
    untilNothingChanges(deriving -> {
      SequencedSet<Dependency> known =
          found.computeIfAbsent(deriving.relation(), of -> new LinkedHashSet<>());
      boolean grown = false;
      if (known.size() < EACH_MAX) {
        for (Dependency dependency : given(values(deriving))) {
          grown |= known.size() < EACH_MAX && known.add(dependency);
        }
      }
      return grown;
    });
  }

  /**
   * Visits every rule, and visits a rule again whenever the dependencies of a relation that it
   * reads have changed.
   *
   * @param change visits a rule, and returns whether the dependencies of its head have changed
   */
  private void untilNothingChanges(Predicate<Deriving> change) {
    Map<DerivedRelation, List<Integer>> readers = new TreeMap<>();
    SequencedSet<Integer> open = new LinkedHashSet<>();
    for (int i = 0; i < rules.size(); i++) {
      open.add(i);
      for (DerivedRelation read : read(rules.get(i))) {
        readers.computeIfAbsent(read, of -> new ArrayList<>()).add(i);
      }
    }
    while (!open.isEmpty()) {
      Deriving deriving = rules.get(open.removeFirst());
      if (change.test(deriving)) {
        open.addAll(readers.getOrDefault(deriving.relation(), List.of()));
      }
    }
  }

  /** The dependencies that a rule establishes for its head. */
  private static List<Dependency> given(RuleValues values) {
    List<Dependency> given = new ArrayList<>();
    for (int column = 0; column < values.head().size(); column++) {
      List<Integer> others = new ArrayList<>(values.head());
      others.set(column, values.unknown());
      for (Computation by : values.expressions(values.head().get(column), others)) {
        boolean later = by instanceof Computation.Input(int other) && other > column;
        if (!later && by.size() <= SIZE_MAX) {
          given.add(new Dependency(column, by));
        }
      }
    }
    return given;
  }

  private void dropWhatInitLacks() {
    found.forEach((of, dependencies) -> {
      List<Row> rows =
          of.declared(placement.orElseThrow())
              .flatMap(Relation::table)
              .map(Relation.Table::init)
              .orElse(List.of());
      dependencies.removeIf(
          dependency -> !rows.stream().allMatch(row -> holds(dependency, row.values())));
    });
  }

  private static boolean holds(Dependency dependency, List<Value> row) {
    return dependency.by().value(row).equals(Optional.of(row.get(dependency.column())));
  }

  private void dropWhatRulesLack() {
    untilNothingChanges(deriving -> {
      SequencedSet<Dependency> assumed =
          found.getOrDefault(deriving.relation(), new LinkedHashSet<>());
      if (assumed.isEmpty()) {
        return false;
      }
      RuleValues values = values(deriving);
      return assumed.removeIf(dependency -> !gives(values, dependency));
    });
  }

  private static boolean gives(RuleValues values, Dependency dependency) {
    return values.areEqual(
        values.head().get(dependency.column()), values.value(dependency.by(), values.head()));
  }

  /**
   * Reduces these dependencies to a set that a certificate can state: a minimal set that satisfies
   * a condition, plus the dependencies that are needed to prove them.
   *
   * @param suffice the condition. It must hold for all these dependencies, and stay true when
   *     dependencies are added.
   */
  public FunctionalDependencies needed(Predicate<FunctionalDependencies> suffice) {
    FunctionalDependencies needed = least(this, suffice);
    Deque<DerivedRelation> open = new ArrayDeque<>(needed.found.keySet());
    while (!open.isEmpty()) {
      DerivedRelation of = open.pop();
      for (Deriving deriving : rules) {
        if (deriving.relation().equals(of)) {
          FunctionalDependencies body =
              least(
                  reading(deriving),
                  some ->
                      needed.found.getOrDefault(of, new LinkedHashSet<>()).stream()
                          .allMatch(dependency -> gives(some.values(deriving), dependency)));
          body.found.forEach((read, dependencies) -> {
            boolean more =
                needed
                    .found
                    .computeIfAbsent(read, relation -> new LinkedHashSet<>())
                    .addAll(dependencies);
            if (more) {
              open.push(read);
            }
          });
        }
      }
    }
    return needed;
  }

  private Set<DerivedRelation> read(Deriving deriving) {
    Set<DerivedRelation> read = new TreeSet<>();
    for (BodyItem.Literal literal : deriving.rule().literals()) {
      if (!literal.negated()) {
        DerivedRelation.of(placement.orElseThrow(), deriving.component(), literal.relation())
            .ifPresent(read::add);
      }
    }
    return read;
  }

  /** The dependencies of the relations that a rule reads in positive literals. */
  private FunctionalDependencies reading(Deriving deriving) {
    SortedMap<DerivedRelation, SequencedSet<Dependency>> some = new TreeMap<>(found);
    some.keySet().retainAll(read(deriving));
    return new FunctionalDependencies(placement, rules, some);
  }

  /** Removes dependencies one at a time, as long as the condition still holds. */
  private static FunctionalDependencies least(
      FunctionalDependencies all, Predicate<FunctionalDependencies> suffice) {
    FunctionalDependencies least = all;
    for (DerivedRelation of : all.found.keySet()) {
      FunctionalDependencies without = least.without(of, Optional.empty());
      if (suffice.test(without)) {
        least = without;
        continue;
      }
      for (Dependency dependency : all.found.getOrDefault(of, new LinkedHashSet<>())) {
        without = least.without(of, Optional.of(dependency));
        least = suffice.test(without) ? without : least;
      }
    }
    return least;
  }

  /**
   * A copy without the given dependency of a relation or, if none is given, without all of them.
   */
  private FunctionalDependencies without(DerivedRelation of, Optional<Dependency> one) {
    SortedMap<DerivedRelation, SequencedSet<Dependency>> others = new TreeMap<>();
    found.forEach((relation, dependencies) -> {
      SequencedSet<Dependency> kept = new LinkedHashSet<>(dependencies);
      if (relation.equals(of)) {
        kept.removeIf(dependency -> one.isEmpty() || one.get().equals(dependency));
      }
      if (!kept.isEmpty()) {
        others.put(relation, kept);
      }
    });
    return new FunctionalDependencies(placement, rules, others);
  }

  /**
   * Prints the dependencies as plans state them, such as {@code store.bucket: h = hash(k)} or, for
   * a channel, {@code put: h = hash(k)}.
   */
  public List<String> texts() {
    List<String> texts = new ArrayList<>();
    found.forEach((of, dependencies) -> {
      String name = of.component().isEmpty() ? of.relation() : of.component() + "." + of.relation();
      for (Dependency dependency : dependencies) {
        texts.add(
            name + ": " + dependency.text(of.declared(placement.orElseThrow()).orElseThrow()));
      }
    });
    return texts;
  }
}
