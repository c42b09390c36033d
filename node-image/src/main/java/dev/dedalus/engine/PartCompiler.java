package dev.dedalus.engine;

import dev.dedalus.engine.codegen.SharedRuleClasses;
import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.NodeMemory;
import dev.dedalus.engine.plan.PartPlan;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compiles the nodes of a placement, and analyzes the rules of each part only once. All nodes of a
 * part call the functions of the settings with which the first was compiled. Not thread-safe.
 */
public final class PartCompiler {
  private final Placement placement;
  private final int cogroupRowsMax;
  private final Map<String, PartPlan> plans = new HashMap<>();
  private final SharedRuleClasses classes = new SharedRuleClasses();

  public PartCompiler(Placement placement) {
    this(placement, CogroupOperator.ROWS_MAX);
  }

  /** Creates a compiler with another limit on the rows of a cogroup, for tests. */
  PartCompiler(Placement placement, int cogroupRowsMax) {
    this.placement = placement;
    this.cogroupRowsMax = cogroupRowsMax;
  }

  /**
   * Compiles each shard that a node hosts, in order. They start without durable state, and share
   * generated code and the heap limit of a step.
   *
   * @throws dev.dedalus.engine.plan.NotCompiledException if only the reference evaluator can run
   *     the rules
   * @throws dev.dedalus.evaluate.StepException if the constant relations have too many rows
   */
  public List<CompiledNode> compileShards(PhysicalNode node, StepSettings settings) {
    List<Shard> shards = placement.shardsOf(node).shards();
    List<CompiledNode> nodes =
        shards.stream()
            .map(shard -> compile(node, settings.withShard(shard), shards.size() > 1))
            .toList();
    NodeMemory.shareHeap(nodes.stream().map(CompiledNode::memory).toList());
    return nodes;
  }

  /**
   * Compiles the shard of the settings.
   *
   * @param sharesCode whether the node uses the same generated classes as other nodes of its part
   */
  public CompiledNode compile(PhysicalNode node, StepSettings settings, boolean sharesCode) {
    PartPlan plan = plans.get(node.part());
    StepRules given;
    if (plan == null) {
      given = StepRules.of(placement, node, settings);
      plan = PartPlan.of(placement, placement.part(node.part()), given);
      plans.put(node.part(), plan);
    } else {
      given = plan.given().forNode(placement, node, settings);
    }
    return new CompiledNode(
        placement,
        placement.part(node.part()),
        plan,
        given,
        settings.limits(),
        cogroupRowsMax,
        sharesCode ? Optional.of(classes) : Optional.empty());
  }
}
