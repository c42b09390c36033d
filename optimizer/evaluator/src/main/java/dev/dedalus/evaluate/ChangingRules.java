package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.RuleSet;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.DeclaredFunctions;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rules of a node that have something to do in its ticks, and the rows of the relations that
 * never change, derived once.
 *
 * @param empty a set without rules, for these
 * @param constants by relation
 * @param once the rules that derive the constants
 */
record ChangingRules(
    RuleSet empty, List<CheckedRule> rules, Map<String, List<Row>> constants, CompiledRules once) {
  /**
   * The rules of a physical node.
   *
   * @throws StepException if the relations that never change have too many rows
   */
  static ChangingRules of(Placement placement, PhysicalNode node, StepSettings settings) {
    Part part = placement.part(node.part());
    ConstantRelations constants = new ConstantRelations(placement, part, node.logical(), settings);
    Set<String> names = constants.names();
    List<CheckedRule> constantRules = constants.rules(names);
    RuleSet first = ruleSet(placement, settings, Set.of());
    names.forEach(first::store);
    CompiledRules once = RuleCompiler.compile(first, constantRules, Map.of());
    Map<String, List<Row>> rows = constants.rows(names, once, settings.limits());
    List<CheckedRule> others = new ArrayList<>(part.rules());
    others.removeAll(constantRules);
    return new ChangingRules(ruleSet(placement, settings, names), others, rows, once);
  }

  private static RuleSet ruleSet(Placement placement, StepSettings settings, Set<String> names) {
    Map<String, Integer> arity = new TreeMap<>();
    placement
        .program()
        .functions()
        .forEach((name, function) -> arity.put(name, function.arguments().size()));
    FunctionRegistry functions = DeclaredFunctions.of(placement.program(), settings.functions());
    return RuleSet.empty(new Catalog(), functions, arity, names);
  }
}
