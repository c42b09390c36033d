package dev.dedalus.certificate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A plan as its JSON states it, before any of it has been verified.
 *
 * @param json the whole document
 */
record StatedPlan(
    JsonNode json, String program, SortedMap<String, Value> parameters, List<StatedStep> steps) {
  private static final int FORMAT = 1;
  private static final int STEPS_MAX = 1000;

  StatedPlan {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    steps = List.copyOf(steps);
  }

  /** Whether the parts write their durable relations to a WAL. */
  boolean isLogged() {
    return json.path("durability").asText().equals("Log");
  }

  ArithmeticMode arithmetic() {
    return json.path("arithmetic").asText().equals("checked")
        ? ArithmeticMode.CHECKED
        : ArithmeticMode.WRAPPING;
  }

  static StatedPlan read(String text) throws UnprovenException {
    JsonNode json;
    try {
      json = Json.STRICT.readTree(text);
    } catch (JsonProcessingException e) {
      throw UnprovenException.of("format", "invalid JSON: " + e.getOriginalMessage());
    }
    if (json == null || !json.path("format").isInt() || json.path("format").intValue() != FORMAT) {
      throw UnprovenException.of("format", "expected a plan of format " + FORMAT);
    }
    SortedMap<String, Value> parameters = new TreeMap<>();
    for (Map.Entry<String, JsonNode> parameter : json.path("parameters").properties()) {
      parameters.put(parameter.getKey(), StatedValue.read(parameter.getValue()));
    }
    return new StatedPlan(json, text(json.path("program")), parameters, steps(json.path("steps")));
  }

  private static List<StatedStep> steps(JsonNode list) throws UnprovenException {
    if (!list.isArray() || list.size() > STEPS_MAX) {
      throw UnprovenException.of(
          "format", "\"steps\" must be a list of at most " + STEPS_MAX + " steps");
    }
    List<StatedStep> steps = new ArrayList<>();
    for (JsonNode step : list) {
      Optional<String> into =
          step.has("into") ? Optional.of(text(step.path("into"))) : Optional.empty();
      String rewrite = text(step.path("rewrite"));
      boolean isForAllParts = rewrite.equals(ShardingCheck.SHARDING) && !step.has("component");
      steps.add(
          new StatedStep(
              steps.size() + 1,
              rewrite,
              isForAllParts ? "" : text(step.path("component")),
              step.has("rules") ? texts(step.path("rules")) : List.of(),
              into,
              lists(step.path("keys")),
              count(step, "partitions"),
              count(step, "shards"),
              links(step),
              lists(step.path("evidence"))));
    }
    return steps;
  }

  private static Map<String, List<String>> links(JsonNode step) throws UnprovenException {
    Map<String, List<String>> links = new TreeMap<>();
    for (String list : StatedStep.LINKS) {
      if (step.has(list)) {
        links.put(list, texts(step.path(list)));
      }
    }
    return links;
  }

  private static int count(JsonNode step, String field) throws UnprovenException {
    JsonNode count = step.path(field);
    if (!count.isInt() && !count.isMissingNode()) {
      throw UnprovenException.of("format", "\"" + field + "\" must be an integer: " + count);
    }
    return count.asInt(1);
  }

  private static SortedMap<String, List<String>> lists(JsonNode object) throws UnprovenException {
    if (!object.isObject() && !object.isMissingNode()) {
      throw UnprovenException.of(
          "format", "keys and evidence must be objects whose values are lists");
    }
    SortedMap<String, List<String>> lists = new TreeMap<>();
    for (Map.Entry<String, JsonNode> list : object.properties()) {
      lists.put(list.getKey(), texts(list.getValue()));
    }
    return lists;
  }

  private static List<String> texts(JsonNode list) throws UnprovenException {
    if (!list.isArray()) {
      throw UnprovenException.of("format", "expected a list: " + list);
    }
    List<String> texts = new ArrayList<>();
    for (JsonNode element : list) {
      texts.add(text(element));
    }
    return texts;
  }

  private static String text(JsonNode node) throws UnprovenException {
    if (!node.isTextual()) {
      throw UnprovenException.of("format", "expected a string: " + node);
    }
    return node.textValue();
  }
}
