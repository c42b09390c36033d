package dev.dedalus.evaluate;

import dev.dedalus.evaluate.CompiledRules.Stage;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.PlainItem.Absent;
import dev.dedalus.evaluate.ir.PlainItem.Match;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.evaluate.ir.RuleTranslation;
import dev.dedalus.evaluate.ir.TermCompiler;
import dev.dedalus.evaluate.ir.TickOrder;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Compiles checked rules for the evaluator by translating them, ordering the stages and choosing
 * join orders.
 */
final class RuleCompiler {
  private final RuleSet rules;
  private final Catalog catalog;
  private final List<List<Occurrence>> occurrences = new ArrayList<>();
  private final List<Instruction> constant = new ArrayList<>();
  private final List<Stage> stages = new ArrayList<>();
  private int slots;

  private RuleCompiler(RuleSet rules) {
    this.rules = rules;
    this.catalog = rules.catalog();
  }

  /**
   * Compiles rules of one component.
   *
   * @param rules empty but for its settings
   * @param constants rows of the relations that never change
   */
  static CompiledRules compile(
      RuleSet rules, List<CheckedRule> checked, Map<String, List<Row>> constants) {
    return compile(rules, checked, constants, GateChannels.NONE);
  }

  /** Compiles the rules of a part at a gate, whose stages are ordered by level. */
  static CompiledRules compile(
      RuleSet rules,
      List<CheckedRule> checked,
      Map<String, List<Row>> constants,
      GateChannels gates) {
    translate(rules, checked);
    return new RuleCompiler(rules).compile(checked, constants, gates);
  }

  /** Adds the rules in plain terms to an empty set. */
  static void translate(RuleSet rules, List<CheckedRule> checked) {
    for (int i = 0; i < checked.size(); i++) {
      RuleTranslation.add(rules, checked.get(i), i);
      rules.store(checked.get(i).rule().head().relation());
      rules.catalog().endRule(i);
    }
  }

  private CompiledRules compile(
      List<CheckedRule> checked, Map<String, List<Row>> constants, GateChannels gates) {
    TickOrder order = TickOrder.of(rules, gates::levelOf);
    for (int store = 0; store < catalog.size(); store++) {
      occurrences.add(new ArrayList<>());
    }
    for (PlainRule rule : order.rules()) {
      compile(rule, order.isRecursive(rule));
    }
    List<Integer> levelStarts = new ArrayList<>();
    for (List<Integer> component : order.components()) {
      while (levelStarts.size() <= order.level(component.getFirst())) {
        levelStarts.add(stages.size());
      }
      schedule(component, order);
    }
    while (levelStarts.size() <= gates.levels().count()) {
      levelStarts.add(stages.size());
    }
    Map<String, Integer> inputs = new TreeMap<>();
    for (int store = 0; store < catalog.size(); store++) {
      Catalog.Shape shape = catalog.shape(store);
      if (shape.role() == Catalog.Role.RELATION && !shape.constant()) {
        inputs.put(shape.relation(), order.input(store));
      }
    }
    return new CompiledRules(
        catalog,
        checked.stream().map(CheckedRule::id).toList(),
        checked.stream().map(rule -> rule.rule().head().relation()).toList(),
        new LimitErrors(checked),
        occurrences,
        constant,
        stages,
        levelStarts,
        inputs,
        constants,
        slots);
  }

  private void compile(PlainRule rule, boolean recursive) {
    TermCompiler terms = new TermCompiler(rules.functions());
    boolean changing = false;
    for (int i = 0; i < rule.body().size(); i++) {
      int store =
          switch (rule.body().get(i)) {
            case Match match -> match.store();
            case Absent absent -> absent.store();
            default -> -1;
          };
      if (store >= 0 && !catalog.shape(store).constant()) {
        changing |= rule.body().get(i) instanceof Match;
        occurrences.get(store).add(JoinOrder.from(catalog, rule, recursive, terms, i));
      }
    }
    if (!changing) {
      constant.add(JoinOrder.whole(catalog, rule, terms));
    }
    slots = Math.max(slots, terms.size());
  }

  private void schedule(List<Integer> component, TickOrder order) {
    TickOrder.Group group = order.group(component.getFirst());
    if (group != null) {
      stages.add(new Stage.Close(group));
    }
    for (int store : component) {
      stages.add(new Stage.Settle(store));
    }
    for (AggregateRule rule : order.aggregates()) {
      if (rule.body() == component.getFirst()) {
        IndexList columns = new IndexList(IntStream.range(0, rule.groupSize()).boxed().toList());
        stages.add(new Stage.Fold(rule, catalog.index(rule.body(), columns)));
      }
    }
    for (NumberingRule rule : order.numberings()) {
      if (rule.body() == component.getFirst()) {
        stages.add(new Stage.Renumber(rule, catalog.index(rule.body(), new IndexList(List.of()))));
      }
    }
  }
}
