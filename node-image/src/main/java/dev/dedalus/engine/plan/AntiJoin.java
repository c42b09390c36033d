package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates a negated literal such as {@code !data(k, _, true)} by a lookup in an index of its
 * relation. The projection that the desugared rule reads is then never computed. This requires that
 * only transient rules read the projection, because other rules need its changes.
 *
 * @param store the store of the negated relation
 * @param index the number of its index on the columns that the literal binds
 * @param key the value of each of these columns
 */
public record AntiJoin(int store, int index, List<KeyPart> key) {
  /** The source of one column of the key. */
  public sealed interface KeyPart {
    /** A column of the projection. */
    record Column(int number) implements KeyPart {}

    /** A constant of the literal. */
    record Constant(Value value) implements KeyPart {}
  }

  /** Finds the anti-joins of a node, by the stores of their projections, and adds their indexes. */
  static Map<Integer, AntiJoin> findAll(StepRules given, RulePlan plan) {
    Set<Integer> maintained = new HashSet<>();
    Stream.concat(
            plan.rules().stream().filter(rule -> !plan.isTransient(rule)),
            plan.cycles().all().stream().flatMap(cycle -> cycle.rules().stream()))
        .flatMap(rule -> rule.body().stream())
        .forEach(item -> maintained.add(JoinPlans.storeOf(item)));
    plan.rules().stream()
        .filter(rule -> given.catalog().shape(rule.head()).role() == Role.DELETE)
        .forEach(rule -> maintained.add(JoinPlans.storeOf(rule.body().getFirst())));
    Map<Integer, AntiJoin> found = new HashMap<>();
    for (PlainRule rule : plan.rules()) {
      if (given.catalog().shape(rule.head()).role() == Role.PROJECTION
          && !maintained.contains(rule.head())) {
        of(given, plan, rule).ifPresent(join -> found.put(rule.head(), join));
      }
    }
    return found;
  }

  /** Returns empty unless the rule only selects by constants and drops columns. */
  private static Optional<AntiJoin> of(StepRules given, RulePlan plan, PlainRule rule) {
    Map<String, KeyPart> parts = new HashMap<>();
    for (Term column : rule.columns()) {
      parts.put(((Term.Variable) column).name(), new KeyPart.Column(parts.size()));
    }
    List<PlainItem.Match> matches = new ArrayList<>();
    for (PlainItem item : rule.body()) {
      switch (item) {
        case PlainItem.Match match -> matches.add(match);
        case PlainItem.Let(Term.Variable column, Term.Constant(Value value, _)) ->
            parts.put(column.name(), new KeyPart.Constant(value));
        default -> {
          return Optional.empty();
        }
      }
    }
    int store = matches.getFirst().store();
    if (plan.cogroups().stream().anyMatch(cogroup -> cogroup.keys().containsKey(store))) {
      return Optional.empty();
    }
    List<Integer> columns = new ArrayList<>();
    List<KeyPart> key = new ArrayList<>();
    List<Optional<String>> names = matches.getFirst().columns();
    for (int column = 0; column < names.size(); column++) {
      Optional<KeyPart> part = names.get(column).map(parts::get);
      if (part.isPresent()) {
        columns.add(column);
        key.add(part.get());
      }
    }
    int index = given.catalog().index(store, new IndexList(columns));
    return Optional.of(new AntiJoin(store, index, key));
  }
}
