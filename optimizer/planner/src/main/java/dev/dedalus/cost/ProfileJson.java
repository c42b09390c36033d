package dev.dedalus.cost;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON format of machine profiles, which {@code dedalus calibrate} writes. */
public final class ProfileJson {
  /** The version of the format. Every later release reads it. */
  public static final int FORMAT = 1;

  private static final int DIGITS = 5;
  private static final int OUTSTANDING_MAX = 1_000_000;
  private static final double PRICE_MAX = 1e9;

  private ProfileJson() {}

  /** Returns the profile as text that ends with a line feed. */
  public static String write(MachineProfile profile) {
    return tree(profile).toPrettyString() + "\n";
  }

  /** Returns the profile as a JSON tree. */
  public static ObjectNode tree(MachineProfile profile) {
    ObjectNode json = Json.MAPPER.createObjectNode();
    json.put("format", FORMAT);
    ObjectNode micros = json.putObject("micros");
    put(micros, "batch", profile.batchMicros());
    put(micros, "message", profile.messageMicros());
    put(micros, "gate", profile.gateMicros());
    put(micros, "byte", profile.byteMicros());
    put(micros, "fact", profile.rowMicros().passing());
    put(micros, "standingFact", profile.rowMicros().standing());
    put(micros, "storedRow", profile.rowMicros().stored());
    put(micros, "timedRow", profile.rowMicros().timed());
    put(micros, "tick", profile.tickMicros());
    put(micros, "loggedRow", profile.loggedMicros());
    put(micros, "force", profile.forceMicros());
    put(micros, "routerMessage", profile.routerMessageMicros());
    put(micros, "httpCall", profile.httpCallMicros());
    json.put("outstanding", profile.outstanding());
    put(json, "skew", profile.skew());
    ComponentCosts costs = profile.components();
    if (!costs.equals(ComponentCosts.NONE)) {
      ObjectNode components = json.put("program", costs.program()).putObject("components");
      for (String name : costs.fixed().byName().keySet()) {
        ObjectNode component = components.putObject(name);
        put(component, "fixed", costs.fixed().of(name));
        put(component, "marginal", costs.marginal().of(name));
      }
    }
    return json;
  }

  private static void put(ObjectNode json, String name, double value) {
    json.put(name, BigDecimal.valueOf(value).setScale(DIGITS, RoundingMode.HALF_UP).doubleValue());
  }

  /**
   * Reads a profile.
   *
   * @throws IllegalArgumentException if the text is not a profile; the message says why
   */
  public static MachineProfile read(String text) {
    JsonNode json;
    try {
      json = Json.MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("it is not valid JSON", e);
    }
    if (json.path("format").asInt() != FORMAT || !json.path("micros").isObject()) {
      throw new IllegalArgumentException("expected a machine profile of format " + FORMAT);
    }
    return refined(required(json), json.path("micros")).withComponents(components(json));
  }

  private static ComponentCosts components(JsonNode json) {
    if (!json.has("program") && !json.has("components")) {
      return ComponentCosts.NONE;
    }
    if (!json.path("program").isTextual() || !json.path("components").isObject()) {
      throw new IllegalArgumentException(
          "\"program\" must be a name, and \"components\" an object with its costs");
    }
    return new ComponentCosts(
        json.path("program").textValue(), factors(json, "fixed"), factors(json, "marginal"));
  }

  private static CostFactors factors(JsonNode json, String kind) {
    SortedMap<String, Double> byName = new TreeMap<>();
    for (Map.Entry<String, JsonNode> component : json.path("components").properties()) {
      byName.put(component.getKey(), number(component.getValue(), kind, 0, CostFactors.MAX));
    }
    return new CostFactors(byName);
  }

  private static MachineProfile required(JsonNode json) {
    JsonNode micros = json.path("micros");
    return new MachineProfile(
        number(micros, "batch", 0, PRICE_MAX),
        number(micros, "message", 0, PRICE_MAX),
        number(micros, "byte", 0, PRICE_MAX),
        number(micros, "fact", 0, PRICE_MAX),
        number(micros, "loggedRow", 0, PRICE_MAX),
        number(micros, "force", 0, PRICE_MAX),
        number(micros, "routerMessage", 0, PRICE_MAX),
        (int) number(json, "outstanding", 1, OUTSTANDING_MAX),
        number(json, "skew", 1, MachineProfile.NODES_MAX));
  }

  /** Adds the optional coefficients that the file has. */
  private static MachineProfile refined(MachineProfile usual, JsonNode micros) {
    RowKindVector rows = usual.rowMicros();
    return new MachineProfile(
        usual.batchMicros(),
        usual.messageMicros(),
        price(micros, "gate", usual.gateMicros()),
        usual.byteMicros(),
        new RowKindVector(
            number(micros, "fact", 0, PRICE_MAX),
            price(micros, "standingFact", rows.standing()),
            price(micros, "storedRow", rows.stored()),
            price(micros, "timedRow", rows.timed())),
        price(micros, "tick", usual.tickMicros()),
        usual.loggedMicros(),
        usual.forceMicros(),
        usual.routerMessageMicros(),
        price(micros, "httpCall", usual.httpCallMicros()),
        usual.outstanding(),
        usual.skew());
  }

  private static double price(JsonNode micros, String name, double absent) {
    return micros.has(name) ? number(micros, name, 0, PRICE_MAX) : absent;
  }

  private static double number(JsonNode json, String name, double least, double most) {
    JsonNode found = json.path(name);
    double number = found.asDouble();
    if (!found.isNumber() || !(number >= least && number <= most)) {
      throw new IllegalArgumentException(
          "\"" + name + "\" must be a number from " + (long) least + " to " + (long) most);
    }
    return number;
  }
}
