package dev.dedalus.engine.plan;

import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the row layout of every store, from declarations where they exist and otherwise from
 * the rules.
 */
public final class SchemaInference {
  private final Placement placement;
  private final Part part;
  private final Catalog catalog;
  private final RulePlan plan;
  private final FunctionRegistry functions;
  private final Map<Integer, List<Type>> types = new HashMap<>();

  private SchemaInference(
      Placement placement, Part part, StepRules given, RulePlan plan, FunctionRegistry functions) {
    this.placement = placement;
    this.part = part;
    this.catalog = given.catalog();
    this.plan = plan;
    this.functions = functions;
  }

  /** Returns the layouts, indexed by store. */
  public static List<RowLayout> of(
      Placement placement, Part part, StepRules given, RulePlan plan, FunctionRegistry functions) {
    SchemaInference layout = new SchemaInference(placement, part, given, plan, functions);
    for (int store = 0; store < layout.catalog.size(); store++) {
      layout.declare(store);
    }
    for (int store : plan.order()) {
      layout.infer(store);
    }
    List<RowLayout> columns = new ArrayList<>();
    for (int store = 0; store < layout.catalog.size(); store++) {
      columns.add(RowLayout.of(layout.types.getOrDefault(store, List.of())));
    }
    return columns;
  }

  private void declare(int store) {
    Catalog.Shape shape = catalog.shape(store);
    if (Set.of(Role.RELATION, Role.INNER, Role.NEXT, Role.FORGET, Role.DELETE)
        .contains(shape.role())) {
      declared(shape.relation()).ifPresent(columns -> types.put(store, columns));
    }
  }

  private Optional<List<Type>> declared(String relation) {
    return placement
        .relation(part.component(), relation)
        .map(found -> found.columns().stream().map(Relation.Column::type).toList());
  }

  private void infer(int store) {
    if (types.containsKey(store)) {
      return;
    }
    List<Type> found = derived(store);
    if (found == null) {
      return;
    }
    Catalog.Shape shape = catalog.shape(store);
    if (shape.role() == Role.SEND) {
      List<Type> located = new ArrayList<>(List.of(found.getFirst()));
      located.addAll(declared(shape.relation()).orElse(found.subList(1, found.size())));
      found = located;
    }
    types.put(store, found);
  }

  private @Nullable List<Type> derived(int store) {
    for (PlainRule rule : plan.rules()) {
      if (rule.head() == store) {
        return HeadTypeInference.of(rule, types, functions);
      }
    }
    for (AggregateRule rule : plan.aggregates()) {
      if (rule.head() == store) {
        return HeadTypeInference.of(rule, typesOf(rule.body()));
      }
    }
    for (NumberingRule rule : plan.numberings()) {
      if (rule.head() == store) {
        List<Type> body = typesOf(rule.body());
        return rule.columns().stream()
            .map(column -> column.counts() ? Type.Basic.INT : body.get(column.columns().getFirst()))
            .toList();
      }
    }
    return null;
  }

  private List<Type> typesOf(int store) {
    List<Type> known = types.get(store);
    if (known == null) {
      throw new IllegalStateException("no types of " + catalog.shape(store));
    }
    return known;
  }
}
