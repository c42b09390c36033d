package dev.dedalus.engine.plan;

import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import java.util.List;

/**
 * The results of all analyses of a part's rules. They do not depend on the rows of the constant
 * relations, so they hold for every instance, shard and incarnation of the part.
 *
 * @param given the rules of the node that was analyzed, whose catalog the plans refer to
 * @param columns the layout of each store
 */
public record PartPlan(
    StepRules given,
    RulePlan rules,
    JoinPlans joins,
    DuplicateAnalysis duplicates,
    PreloadPlan preload,
    List<RowLayout> columns) {
  /**
   * Analyzes the rules, and adds the stores and indexes that they need to their catalog.
   *
   * @throws NotCompiledException if only the reference evaluator can run the rules
   */
  public static PartPlan of(Placement placement, Part part, StepRules given) {
    RulePlan rules = RulePlan.of(given);
    JoinPlans joins = JoinPlans.of(given, rules);
    addOperatorIndexes(given);
    List<RowLayout> columns = SchemaInference.of(placement, part, given, rules, given.functions());
    DuplicateAnalysis duplicates = new DuplicateAnalysis(given.catalog(), rules, joins);
    return new PartPlan(given, rules, joins, duplicates, new PreloadPlan(given, rules), columns);
  }

  private static void addOperatorIndexes(StepRules given) {
    Catalog catalog = given.catalog();
    for (AggregateRule rule : given.aggregates()) {
      catalog.index(rule.body(), RulePlan.groupColumns(rule));
    }
    for (NumberingRule rule : given.numberings()) {
      catalog.index(rule.body(), new IndexList(List.of()));
    }
    for (StepRules.Register register : given.registers()) {
      catalog.index(register.rows(), new IndexList(register.declared().key()));
    }
  }

  /** Returns an upper bound on the number of stages of a tick. */
  public int stagesMax() {
    return joins.transients().size()
        + rules.aggregates().size()
        + rules.numberings().size()
        + given.registers().size()
        + rules.cogroups().size()
        + rules.cycles().all().size()
        + Math.min(1, rules.contained().all().size())
        + given.catalog().size();
  }
}
