package dev.dedalus.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.GenericFunction;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.CourierVersion;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.StreamSupport;

/**
 * Finds the features of a program that the node image of release 3 lacks. An older image reports
 * only that it cannot read the plan, so the operator names them.
 */
public final class RecentFeatures {
  private static final String REPLICATION = "lib/raft, on which replicated components run";

  /** The rewrites that no node image up to release 5 can replay. */
  public static final List<String> REWRITES =
      List.of("role-decoupling", "keyed-decoupling", "watermark-partitioning");

  /**
   * The name under which {@link Goals#disabled} forbids gates at parts with durable relations. A
   * node image up to release 5 exits if its plan has such a gate.
   */
  public static final String DURABLE_GATES = "durable-gates";

  private final SortedSet<String> found = new TreeSet<>();

  private final DeclaredTypes types;

  private RecentFeatures(DeclaredTypes types) {
    this.types = types;
  }

  /** Returns the features of a plan's program, followed by those of its workload and steps. */
  public static List<String> ofPlan(String text) throws PlanFormatException {
    JsonCursor plan = JsonCursor.parse(text);
    List<String> features = new ArrayList<>(of(PlanReader.program(plan)));
    Optional<JsonCursor> workload = plan.optional("workload");
    for (String field : List.of("clients", "transport")) {
      if (workload.isPresent() && workload.get().optional(field).isPresent()) {
        features.add("workload." + field);
      }
    }
    StepsJson.read(plan.field("steps")).stream()
        .map(Step::rewrite)
        .filter(REWRITES::contains)
        .distinct()
        .forEach(features::add);
    if (hasDurableGate(plan.node())) {
      features.add("gates at parts with durable relations");
    }
    return features;
  }

  private static boolean hasDurableGate(JsonNode plan) {
    Set<String> gated = new HashSet<>();
    plan.path("gates")
        .forEach(
            gate -> gated.addAll(List.of(gate.path("from").asText(), gate.path("to").asText())));
    return plan.has(PlanTree.DURABILITY)
        && StreamSupport.stream(plan.path("components").spliterator(), false)
            .anyMatch(part ->
                gated.contains(part.path("name").asText()) && !part.path("keeps").isEmpty());
  }

  /** Whether a placement has a gate at a part with durable relations. */
  public static boolean hasDurableGate(Placement placement) {
    return placement.gates().stream().anyMatch(gate -> GateRecovery.isDurable(placement, gate));
  }

  /** Returns the names of the features in the text of a plan, in alphabetical order. */
  public static List<String> of(CheckedProgram program) {
    if (CourierVersion.of(program).equals(Optional.of(CourierVersion.FLOW_CONTROL))) {
      return List.of("revision 6 of lib/raft, with flow control for messages and timers");
    }
    RecentFeatures features =
        new RecentFeatures(new DeclaredTypes(program.source().declarations()));
    program.source().declarations().forEach(features::declaration);
    program.components().forEach(features::builtIns);
    program.functions().keySet().forEach(features::function);
    // The expansion uses nearly all features, and the author has written none of them.
    return program.includes("raft") && features.found.contains(Relation.FAILED)
        ? List.of(
            features.found.contains(Relation.ABANDONED)
                ? "revision 5 of " + REPLICATION
                : REPLICATION)
        : List.copyOf(features.found);
  }

  private void declaration(Declaration declaration) {
    switch (declaration) {
      case Declaration.Component component -> component.body().forEach(this::declaration);
      case Declaration.Request request -> columns(request.columns());
      case Declaration.Channel channel -> {
        columns(channel.columns());
        columns(channel.rows());
        addIf(channel.mayRepeat(), "may repeat");
      }
      case Declaration.Reply reply -> {
        columns(reply.columns());
        addIf(!reply.rows().isEmpty(), "replies with rows");
        addIf(reply.status() != Declaration.Reply.OK, "statuses of replies");
      }
      case Declaration.Table table -> table(table);
      case Declaration.TableRole role -> found.add(role.role().keywords());
      case Declaration.TableKey _ -> found.add("log key");
      case Declaration.Rename _ -> found.add("renames");
      case Declaration.Const constant -> terms(List.of(constant.expression()));
      case Declaration.Fact fact -> terms(fact.arguments());
      case Declaration.Forget forget -> forget.body().forEach(this::item);
      case Declaration.RuleStatement(Rule rule) -> {
        terms(TermTree.of(rule.head()));
        rule.body().forEach(this::item);
      }
      default -> {}
    }
  }

  private void table(Declaration.Table table) {
    addIf(table.storesAnswers(), "stores answers");
    columns(table.columns());
    table.init().forEach(this::terms);
    table.until().ifPresent(this::item);
  }

  private void columns(List<Declaration.Column> columns) {
    addIf(columns.stream().anyMatch(column -> column.range().isPresent()), "ranges");
    addIf(
        columns.stream().anyMatch(column -> column.defaultValue().isPresent()), "column defaults");
    addIf(!types.structured(columns).isEmpty(), "records, lists and optional values");
  }

  private void item(BodyItem item) {
    addIf(item instanceof BodyItem.Element, "set membership");
    terms(TermTree.of(item));
  }

  private void terms(List<Term> terms) {
    for (Term term : TermTree.all(terms)) {
      if (term instanceof Term.Call call) {
        function(call.function());
      }
      if (term instanceof Term.Constant(Value.SetValue set, _)) {
        found.add(set.elements().isEmpty() ? "empty sets" : "set literals");
      }
    }
  }

  private void function(String name) {
    if (name.equals(BodyItem.Element.CONTAINS)) {
      found.add("set membership");
    } else if (name.startsWith(FunctionRegistry.SELF)
        || FunctionRegistry.INSTALLED
            .find(name)
            .filter(GenericFunction.class::isInstance)
            .isPresent()) {
      found.add("the function " + name);
    }
  }

  private void builtIns(Component component) {
    for (String name :
        List.of(
            Relation.CLOCK,
            Relation.FAILED,
            Relation.STOPPING,
            Relation.FULL,
            Relation.ABANDONED,
            Relation.WORKING)) {
      Relation relation = component.relations().get(name);
      boolean isBuiltIn =
          relation != null
              && (relation.kind() == Relation.Kind.CLOCK
                  || relation.kind() == Relation.Kind.SIGNAL
                  || relation.kind() == Relation.Kind.TIMER
                  || relation.kind() == Relation.Kind.INCARNATION);
      for (CheckedRule rule : component.rules()) {
        addIf(isBuiltIn && rule.reads(name), name);
      }
    }
  }

  private void addIf(boolean isUsed, String feature) {
    if (isUsed) {
      found.add(feature);
    }
  }
}
