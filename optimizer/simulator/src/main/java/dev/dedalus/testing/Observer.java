package dev.dedalus.testing;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates the rules of a test over the requests, replies and rows of a run. */
final class Observer {
  private final Placement placement;
  private final Component rules;
  private final StepFunction function;
  private @Nullable NodeState idle;

  Observer(Placement placement, ScriptedTest test) {
    this.placement = placement;
    this.rules = test.observer().component(ScriptedTest.NODE);
    Placement alone = Placement.asWritten(test.observer());
    this.function =
        StepFunction.of(alone, alone.part(ScriptedTest.NODE), new NodeValue(ScriptedTest.NODE, 0));
  }

  /**
   * Evaluates the rules.
   *
   * @param asked the requests of the script, each with its client as the first column
   * @param crashed the nodes that have crashed in any shard
   * @param down the nodes that are down in any shard, whose rows the rules do not see
   */
  Observation observe(
      ShardedNetwork network, List<Fact> asked, Set<NodeValue> crashed, Set<NodeValue> down) {
    List<Fact> told = new ArrayList<>(asked);
    told.addAll(builtIns(crashed));
    for (Message reply : network.replies()) {
      List<Value> row = new ArrayList<>(List.of(reply.location()));
      row.addAll(reply.row().values());
      told.add(new Fact(reply.relation(), Row.of(row)));
    }
    for (Component component : placement.program().components()) {
      for (NodeValue node : component.nodes()) {
        if (!down.contains(node)) {
          tell(network, component, node, told);
        }
      }
    }
    List<Message> said = evaluate(told);
    return new Observation(rows(said, ScriptedTest.HELD), rows(said, ScriptedTest.LACKING), told);
  }

  /** Returns the rows about nodes, and the fact that makes the rules send their results. */
  List<Fact> builtIns(Set<NodeValue> crashed) {
    List<Fact> facts = new ArrayList<>(List.of(new Fact(ScriptedTest.ASKED, Row.of())));
    CheckedProgram program = placement.program();
    if (!program.globals().containsKey(ObservedRelations.CRASHED)) {
      crashed.forEach(node -> facts.add(new Fact(ObservedRelations.CRASHED, Row.of(node))));
    }
    for (Component component : program.components()) {
      for (NodeValue node : component.nodes()) {
        facts.add(new Fact(component.name(), Row.of(node)));
        facts.add(new Fact(ObservedRelations.ORDINAL, Row.of(node, Value.of(node.ordinal()))));
      }
    }
    return facts;
  }

  /** Whether the rules receive a relation, instead of deriving their own of that name. */
  boolean isInput(String relation) {
    return !rules.relations().containsKey(relation);
  }

  /** Returns what the rules send for these facts. They retain nothing between two calls. */
  List<Message> evaluate(List<Fact> facts) {
    NodeState before = idle != null ? idle : function.step(function.start(), List.of()).state();
    idle = null;
    StepResult result = function.step(before, facts);
    idle = result.state();
    return result.sends();
  }

  private void tell(ShardedNetwork network, Component component, NodeValue node, List<Fact> told) {
    for (Relation relation : ObservedRelations.of(component)) {
      String name = ObservedRelations.name(component.name(), relation.name());
      if (rules.rules().stream().anyMatch(rule -> rule.reads(name))) {
        Collection<Row> rows =
            relation.kind() == Relation.Kind.FACT
                ? component.facts().getOrDefault(relation.name(), List.of())
                : LocalWatermarks.merge(
                    placement, component.name(), relation, rows(network, node, relation));
        for (Row row : rows) {
          List<Value> values = new ArrayList<>(List.of(node));
          values.addAll(row.values());
          told.add(new Fact(name, Row.of(values)));
        }
      }
    }
  }

  /** Returns the rows of all parts and all shards of a logical node, except foreign rows. */
  private Set<Row> rows(ShardedNetwork network, NodeValue node, Relation relation) {
    Set<Row> rows = new LinkedHashSet<>();
    for (Shard shard : network.shards()) {
      placement.nodes().stream()
          .filter(part -> part.logical().equals(node))
          .map(network.network(shard)::state)
          .flatMap(state -> state.rows(ObservedRelations.read(relation)).stream())
          .filter(row ->
              !shard.isForeign(
                  placement.program(), node.component(), new Fact(relation.name(), row)))
          .forEach(rows::add);
    }
    return rows;
  }

  private static List<Row> rows(List<Message> said, String relation) {
    return said.stream()
        .filter(message -> message.relation().equals(relation))
        .map(Message::row)
        .toList();
  }

  /**
   * What holds at the end of a run.
   *
   * @param held rows of {@code pre}, in order
   * @param lacking those of them that have no row in {@code post}
   * @param told the facts that the rules have read
   */
  record Observation(List<Row> held, List<Row> lacking, List<Fact> told) {}
}
