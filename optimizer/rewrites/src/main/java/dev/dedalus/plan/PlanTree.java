package dev.dedalus.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Printer;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON trees of what a plan runs. The hash covers them, and a reader compares them. */
final class PlanTree {
  static final int FORMAT = 1;

  /** The key that says whether parts have WALs. It is omitted if they have none. */
  static final String DURABILITY = "durability";

  /** The key that describes the shards; omitted if there is only one. */
  static final String SHARDING = "sharding";

  /** The key of a plan whose routers need flow control for messages and timers. */
  static final String COURIER = "courier";

  /** The key of a plan in which an overflow has no value. Without it, arithmetic wraps. */
  static final String ARITHMETIC = "arithmetic";

  private static final String LOG = "Log";
  private static final String CHECKED = "checked";

  private PlanTree() {}

  /** A secret parameter has only its reference, also in a process that has loaded its value. */
  static ObjectNode parameters(CheckedProgram program) {
    SortedMap<String, Value> values = new TreeMap<>(program.parameters());
    SecretParameter.of(program)
        .forEach((name, secret) -> values.put(name, secret.withoutValue().encode()));
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    values.forEach((name, value) -> json.set(name, ValueJson.write(value)));
    return json;
  }

  /** Records that the parts have WALs, if they do. */
  static void durability(ObjectNode json, CheckedProgram program) {
    if (program.durable()) {
      json.put(DURABILITY, LOG);
    }
  }

  /** The program with the durability that a plan states. */
  static CheckedProgram durability(JsonCursor json, CheckedProgram program)
      throws PlanFormatException {
    if (json.node().path(DURABILITY).isMissingNode()) {
      return program.ephemeral();
    }
    JsonCursor stated = json.field(DURABILITY);
    if (!stated.text().equals(LOG)) {
      throw stated.wrong("expected \"" + LOG + "\"");
    }
    return program.logged();
  }

  /** Records checked arithmetic. */
  static void arithmetic(ObjectNode json, CheckedProgram program) {
    if (program.arithmetic() == ArithmeticMode.CHECKED) {
      json.put(ARITHMETIC, CHECKED);
    }
  }

  /** The program with the arithmetic that a plan states. */
  static CheckedProgram arithmetic(JsonCursor json, CheckedProgram program)
      throws PlanFormatException {
    if (json.node().path(ARITHMETIC).isMissingNode()) {
      return program.with(ArithmeticMode.WRAPPING);
    }
    JsonCursor stated = json.field(ARITHMETIC);
    if (!stated.text().equals(CHECKED)) {
      throw stated.wrong("expected \"" + CHECKED + "\"");
    }
    return program.with(ArithmeticMode.CHECKED);
  }

  /** Adds the number of shards and the function that assigns keys to them, if there are several. */
  static void sharding(ObjectNode json, Placement placement) {
    if (placement.shards() > 1) {
      json.putObject(SHARDING).put("shards", placement.shards()).put("hash", ShardScheme.HASH);
    }
  }

  /**
   * Adds the version of the courier protocol, unless it is the first. Routers of release 5 would
   * accept the program and fail to carry its messages, but they refuse an unknown key.
   */
  static void courier(ObjectNode json, CheckedProgram program) {
    if (ServiceContract.of(program).hasFlowControl()) {
      json.put(COURIER, 2);
    }
  }

  /** The parts, without loads. */
  static ArrayNode components(Placement placement) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    placement.parts().forEach(part -> json.add(component(placement, part)));
    return json;
  }

  private static ObjectNode component(Placement placement, Part part) {
    List<String> kept = KeptRelations.of(placement, part);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", part.name());
    json.put("partOf", part.component());
    json.put("instances", placement.program().component(part.component()).instances());
    json.put("partitions", part.partitions());
    StepTree.lists(json.putObject("keys"), KeyColumns.of(placement, part));
    StepTree.texts(json.putArray("keeps"), kept);
    json.put("durable", !kept.isEmpty() || KeptRelations.hasWal(placement, part));
    StepTree.texts(json.putArray("rules"), part.rules().stream().map(CheckedRule::id).toList());
    return json;
  }

  static ArrayNode routes(Placement placement) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    for (Route route : Routes.of(placement)) {
      ObjectNode entry = json.addObject();
      entry.put("relation", route.relation());
      entry.put("from", route.from());
      entry.put("to", route.to());
      entry.put("kind", route.kind().text());
      if (route.kind() == Route.Kind.KEY || !route.key().isEmpty()) {
        StepTree.texts(entry.putArray("key"), route.key());
      }
    }
    return json;
  }

  /** Channels that rewrites added, as a program would declare them. */
  static ArrayNode channels(Placement placement) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    GeneratedChannels.of(placement)
        .forEach(added -> json.add(GeneratedChannels.declaration(added)));
    return json;
  }

  /** The gates between parts. */
  static ArrayNode gates(Placement placement) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    for (Gate gate : placement.gates()) {
      ObjectNode entry = json.addObject();
      entry.put("from", gate.from());
      entry.put("to", gate.to());
      StepTree.texts(entry.putArray("channels"), List.copyOf(gate.channels()));
      if (gate.delivery() != Gate.Delivery.ORDERED) {
        entry.put("delivery", gate.delivery().name().toLowerCase(Locale.ROOT));
      }
      StepTree.textsIfAny(entry, "broadcast", gate.broadcast());
      StepTree.textsIfAny(entry, "logged", gate.logged());
      StepTree.textsIfAny(entry, "sealed", gate.sealed());
      StepTree.textsIfAny(entry, "up", gate.links().up());
      StepTree.textsIfAny(entry, "pushed", gate.links().pushed());
      StepTree.textsIfAny(entry, "guarded", gate.links().guarded());
    }
    return json;
  }

  /** Rules that rewrites added or changed, by id. */
  static ObjectNode rewritten(Placement placement) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    RewrittenRules.of(placement).forEach((id, rule) -> json.put(id, Printer.print(rule.shown())));
    return json;
  }
}
