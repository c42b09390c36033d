package dev.dedalus.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Sha256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The placement that the steps produce, in the JSON form of a plan
 * (docs/internals/planner.md#plan-format).
 */
final class DerivedPlan {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final int HASH_BYTES = 16;

  private final Placement placement;

  DerivedPlan(Placement placement) {
    this.placement = placement;
  }

  /** The number of shards and their hash function; missing for a single shard. */
  JsonNode sharding() {
    return placement.shards() == 1
        ? JSON.missingNode()
        : JSON.objectNode().put("shards", placement.shards()).put("hash", "xxh3-64/4096");
  }

  /** The parts, without loads. */
  List<JsonNode> components() {
    return placement.parts().stream().map(this::component).toList();
  }

  private JsonNode component(Part part) {
    ObjectNode json = JSON.objectNode();
    json.put("name", part.name()).put("partOf", part.component());
    json.put("instances", placement.program().component(part.component()).instances());
    json.put("partitions", part.partitions());
    ObjectNode keys = json.putObject("keys");
    if (part.distribution() instanceof Distribution.ByKey byKey) {
      byKey.keys().keySet().forEach(name -> keys.set(name, texts(key(part, name))));
    }
    List<String> kept = kept(part);
    json.set("keeps", texts(kept));
    json.put(
        "durable",
        !kept.isEmpty() || placement.gateAt(part.name()).filter(this::needsWal).isPresent());
    json.set("rules", texts(part.rules().stream().map(CheckedRule::id).toList()));
    return json;
  }

  /** The durable relations of a part: those that it retains and its component {@code keeps}. */
  private List<String> kept(Part part) {
    Component component = placement.program().component(part.component());
    return part.rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
        .map(rule -> rule.rule().head().relation())
        .filter(GeneratedNames::isWritten)
        .filter(component::keeps)
        .distinct()
        .sorted()
        .toList();
  }

  private List<String> key(Part part, String name) {
    return part.distribution() instanceof Distribution.ByKey byKey && byKey.keys().containsKey(name)
        ? placement.relation(part.component(), name).stream()
            .flatMap(relation -> byKey.keys().get(name).names(relation).stream())
            .toList()
        : List.of();
  }

  /** Channels that steps added, as declarations. */
  List<JsonNode> channels() {
    List<JsonNode> channels = new ArrayList<>();
    for (Relation channel : placement.generated().values()) {
      if (channel.kind() != Relation.Kind.CHANNEL) {
        continue;
      }
      String columns =
          channel.columns().stream()
              .map(column -> column.name().replaceFirst("^#", "x") + ": " + column.type())
              .collect(Collectors.joining(", "));
      channels.add(TextNode.valueOf("channel " + channel.name() + "(" + columns + ");"));
    }
    return channels;
  }

  /** Gates between parts. */
  List<JsonNode> gates() {
    List<JsonNode> gates = new ArrayList<>();
    for (Gate gate : placement.gates()) {
      ObjectNode json = JSON.objectNode().put("from", gate.from()).put("to", gate.to());
      json.set("channels", texts(gate.channels()));
      if (gate.delivery() != Gate.Delivery.ORDERED) {
        json.put("delivery", gate.delivery().name().toLowerCase(Locale.ROOT));
      }
      Map.of(
              "broadcast",
              gate.broadcast(),
              "logged",
              gate.logged(),
              "sealed",
              gate.sealed(),
              "up",
              gate.links().up(),
              "pushed",
              gate.links().pushed(),
              "guarded",
              gate.links().guarded())
          .forEach((field, names) -> {
            if (!names.isEmpty()) {
              json.set(field, texts(names));
            }
          });
      gates.add(json);
    }
    return gates;
  }

  /** The rules that steps added or changed, each as an object that maps its id to its text. */
  List<JsonNode> rewritten() {
    Map<String, JsonNode> rules = new TreeMap<>();
    for (Part part : placement.parts()) {
      Map<String, List<CheckedRule>> written =
          placement.program().component(part.component()).rules().stream()
              .collect(Collectors.groupingBy(CheckedRule::id));
      part.rules().stream()
          .filter(rule -> !written.getOrDefault(rule.id(), List.of()).contains(rule))
          .forEach(rule ->
              rules.put(rule.id(), rule(rule.id(), TextNode.valueOf(Printer.print(rule.shown())))));
    }
    return List.copyOf(rules.values());
  }

  static JsonNode rule(String id, JsonNode text) {
    return JSON.objectNode().set(id, text);
  }

  /** The distinct routes: first those from clients, then those of each part in rule order. */
  List<JsonNode> routes() {
    List<JsonNode> routes = new ArrayList<>();
    placement.program().requests().forEach(request -> add(routes, request.relation(), "client"));
    for (Part part : placement.parts()) {
      for (CheckedRule rule : part.rules()) {
        if (rule.rule().kind() == Rule.Kind.SEND) {
          String message = rule.rule().head().relation();
          add(routes, message, placement.sender(part, message));
        }
      }
    }
    return routes.stream().distinct().toList();
  }

  private void add(List<JsonNode> routes, String name, String from) {
    Relation sent = placement.program().globals().get(name);
    if (sent != null && sent.kind() == Relation.Kind.REPLY) {
      routes.add(route(name, from, "client", "session"));
      return;
    }
    for (Part part : placement.parts()) {
      boolean arrives =
          placement.relation(part.component(), name).filter(Relation::isArrival).isPresent();
      if (arrives && part.reads(name)) {
        ObjectNode route =
            switch (part.distribution()) {
              case Distribution.Single _ -> route(name, from, part.name(), "designated");
              case Distribution.ByShard _ -> shardRoute(name, from, part);
              case Distribution.Any _ -> route(name, from, part.name(), "any");
              case Distribution.ByKey(var keys) when !keys.containsKey(name) ->
                  route(name, from, part.name(), "all");
              case Distribution.ByKey _ ->
                  route(name, from, part.name(), "key").set("key", texts(key(part, name)));
            };
        routes.add(route);
      }
    }
  }

  private ObjectNode shardRoute(String relation, String from, Part to) {
    ObjectNode route = route(relation, from, to.name(), "shard");
    ShardingCheck.requestKey(placement.program(), relation)
        .ifPresent(key -> route.set("key", texts(List.of(key))));
    return route;
  }

  private static ObjectNode route(String relation, String from, String to, String kind) {
    return JSON.objectNode()
        .put("relation", relation)
        .put("from", from)
        .put("to", to)
        .put("kind", kind);
  }

  /** The hash of the plan (docs/internals/planner.md#hash). */
  String hash(StatedPlan stated, int routers) {
    ObjectNode json = JSON.objectNode();
    json.put("format", 1);
    json.put("program", Printer.print(placement.program().source()));
    ObjectNode parameters = json.putObject("parameters");
    stated
        .parameters()
        .keySet()
        .forEach(name -> parameters.set(name, stated.json().path("parameters").path(name)));
    if (placement.program().durable()) {
      json.put("durability", "Log");
    }
    if (placement.program().arithmetic() == ArithmeticMode.CHECKED) {
      json.put("arithmetic", "checked");
    }
    ArrayNode steps = json.putArray("steps");
    stated.steps().forEach(step -> steps.add(step(step)));
    if (placement.shards() > 1) {
      json.set("sharding", sharding());
    }
    json.putArray("components").addAll(components());
    json.putArray("routes").addAll(routes());
    json.put("routers", routers);
    return Sha256.hex(json.toString(), HASH_BYTES);
  }

  private static ObjectNode step(StatedStep step) {
    ObjectNode json = JSON.objectNode();
    json.put("rewrite", step.rewrite());
    if (!step.component().isEmpty()) {
      json.put("component", step.component());
    }
    if (!step.rules().isEmpty()) {
      json.set("rules", texts(step.rules()));
    }
    step.into().ifPresent(into -> json.put("into", into));
    if (!step.keys().isEmpty()) {
      ObjectNode keys = json.putObject("keys");
      step.keys().forEach((name, columns) -> keys.set(name, texts(columns)));
    }
    for (String list : StatedStep.LINKS) {
      if (!step.linked(list).isEmpty()) {
        json.set(list, texts(step.linked(list)));
      }
    }
    if (step.partitions() != 1) {
      json.put("partitions", step.partitions());
    }
    if (step.shards() != 1) {
      json.put("shards", step.shards());
    }
    return json;
  }

  private static ArrayNode texts(Collection<String> texts) {
    ArrayNode list = JSON.arrayNode();
    texts.forEach(list::add);
    return list;
  }

  /** A coordinator records the commits of partitions that have durable rows. */
  private boolean needsWal(Gate gate) {
    return gate.isLogged() || (gate.isJoint() && !kept(placement.part(gate.to())).isEmpty());
  }
}
