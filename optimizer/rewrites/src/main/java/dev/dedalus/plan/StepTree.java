package dev.dedalus.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.placement.Shard;
import dev.dedalus.rewrite.Evidence;
import dev.dedalus.rewrite.ShardingRewrite;
import dev.dedalus.rewrite.Step;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts steps to and from JSON trees. Empty fields are omitted. */
final class StepTree {
  private static final List<String> FIELDS =
      List.of(
          "rewrite",
          "component",
          "rules",
          "into",
          "keys",
          "divided",
          "pushed",
          "routed",
          "partitions",
          "shards",
          "evidence");

  private StepTree() {}

  static ObjectNode write(Step step) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("rewrite", step.rewrite());
    if (!step.component().isEmpty()) {
      json.put("component", step.component());
    }
    textsIfAny(json, "rules", step.rules());
    step.into().ifPresent(into -> json.put("into", into));
    if (!step.keys().isEmpty()) {
      lists(json.putObject("keys"), step.keys());
    }
    textsIfAny(json, "divided", step.links().divided());
    textsIfAny(json, "pushed", step.links().pushed());
    textsIfAny(json, "routed", step.links().routed());
    if (step.partitions() != 1) {
      json.put("partitions", step.partitions());
    }
    if (step.shards() != 1) {
      json.put("shards", step.shards());
    }
    return json;
  }

  static ObjectNode write(Evidence evidence) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    lists(json, evidence.claims());
    return json;
  }

  static void lists(ObjectNode json, Map<String, List<String>> lists) {
    lists.forEach((name, texts) -> texts(json.putArray(name), texts));
  }

  static void texts(ArrayNode json, List<String> texts) {
    texts.forEach(json::add);
  }

  static void textsIfAny(ObjectNode json, String field, Collection<String> texts) {
    if (!texts.isEmpty()) {
      texts(json.putArray(field), List.copyOf(texts));
    }
  }

  private static List<String> textsOf(JsonCursor place, String field) throws PlanFormatException {
    Optional<JsonCursor> list = place.optional(field);
    return list.isPresent() ? list.get().texts() : List.of();
  }

  /** Reads a step, and ignores any evidence in it. */
  static Step read(JsonCursor place) throws PlanFormatException {
    place.object(FIELDS);
    Optional<JsonCursor> into = place.optional("into");
    Optional<JsonCursor> partitions = place.optional("partitions");
    String rewrite = place.field("rewrite").text();
    boolean isSharding = rewrite.equals(ShardingRewrite.NAME);
    Optional<JsonCursor> shards =
        isSharding ? Optional.of(place.field("shards")) : place.optional("shards");
    return new Step(
        rewrite,
        isSharding && place.optional("component").isEmpty() ? "" : place.field("component").text(),
        textsOf(place, "rules"),
        into.isPresent() ? Optional.of(into.get().text()) : Optional.empty(),
        keys(place.optional("keys")),
        partitions.isPresent() ? partitions.get().integer(1, CanonicalBytes.SLOTS) : 1,
        shards.isPresent() ? shards.get().integer(1, Shard.COUNT_MAX) : 1,
        new Step.Links(
            textsOf(place, "divided"), textsOf(place, "pushed"), textsOf(place, "routed")));
  }

  private static SortedMap<String, List<String>> keys(Optional<JsonCursor> place)
      throws PlanFormatException {
    SortedMap<String, List<String>> keys = new TreeMap<>();
    if (place.isPresent()) {
      for (Map.Entry<String, JsonCursor> key : place.get().fields().entrySet()) {
        keys.put(key.getKey(), key.getValue().texts());
      }
    }
    return keys;
  }
}
