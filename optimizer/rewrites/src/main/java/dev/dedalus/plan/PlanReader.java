package dev.dedalus.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads a plan by replaying its steps and checking its certificate. Only the goals and the
 * predictions are trusted.
 */
public final class PlanReader {
  static final String LOAD = "loadMicrosPerRequest";
  static final String ROUTER_LOAD = "routerLoadMicrosPerRequest";

  /** The highest number that a manifest may allow. */
  public static final int ROUTERS_MAX = 100;

  private static final List<String> FIELDS =
      List.of(
          "format",
          "hash",
          "program",
          "parameters",
          PlanTree.DURABILITY,
          PlanTree.ARITHMETIC,
          PlanTree.COURIER,
          "goals",
          "workload",
          "steps",
          "refusals",
          PlanTree.SHARDING,
          "components",
          "channels",
          "gates",
          "rewritten",
          "routes",
          "routers",
          "predicted");
  private static final List<String> PREDICTED =
      List.of("throughputPerSecond", "busiest", "addedHops", "addedFsyncs", "pods", ROUTER_LOAD);

  private PlanReader() {}

  static Plan read(String text) throws PlanFormatException {
    JsonCursor json = JsonCursor.parse(text);
    int format = json.field("format").integer(0, Integer.MAX_VALUE);
    if (format != PlanTree.FORMAT) {
      throw new PlanFormatException(
          "format",
          "this plan has format " + format + "; this version reads format " + PlanTree.FORMAT);
    }
    json.object(FIELDS);
    Compilation compiled = Compilation.of(json);
    CheckedProgram program =
        asStated(json, compiled.program()).assumingRepeats(broadcastChannels(json));
    Replay replay = replay(program, json.field("steps"));
    Placement placement = replay.placement();
    compareSharding(json, placement);
    compareCourier(json, program);
    compare(json.field("components"), withoutLoads(json), PlanTree.components(placement));
    compare(json, "channels", PlanTree.channels(placement));
    JsonNode gates = json.node().path("gates");
    compare(new JsonCursor(gates, "gates"), gates, PlanTree.gates(placement));
    compareRules(json.field("rewritten"), PlanTree.rewritten(placement));
    compare(json, "routes", PlanTree.routes(placement));
    int routers = json.field("routers").integer(1, ROUTERS_MAX);
    String programText = ProgramText.of(program);
    String hash = PlanHash.of(programText, replay.steps(), placement, routers);
    if (!hash.equals(json.field("hash").text())) {
      throw json.field("hash").wrong("the hash of this plan is " + hash + "; it was changed");
    }
    requireHolds(json, CertificateChecker.checkStored(text, program.repeating(), compiled));
    return new Plan(
        hash,
        programText,
        GoalsTree.readGoals(json.field("goals")),
        GoalsTree.readWorkload(json.field("workload")),
        replay.steps(),
        RefusalTree.read(json.field("refusals")),
        placement,
        routers,
        predicted(json));
  }

  static CheckedProgram program(JsonCursor json) throws PlanFormatException {
    return asStated(json, Compilation.of(json).program());
  }

  private static CheckedProgram asStated(JsonCursor json, CheckedProgram program)
      throws PlanFormatException {
    return PlanTree.arithmetic(json, PlanTree.durability(json, program));
  }

  /** The program of a plan, which the certificate checker need not compile a second time. */
  private record Compilation(String text, Map<String, Value> values, CheckedProgram program)
      implements CertificateChecker.FrontEnd {
    static Compilation of(JsonCursor json) throws PlanFormatException {
      JsonCursor text = json.field("program");
      Map<String, Value> values = parameters(json.field("parameters"));
      return new Compilation(text.text(), values, ProgramText.read(text, values));
    }

    @Override
    public Optional<CheckedProgram> compile(String stated, Map<String, Value> parameters) {
      return stated.equals(text) && parameters.equals(values)
          ? Optional.of(program)
          : CertificateChecker.compile(stated, parameters);
    }
  }

  /**
   * The channels that the plan sends to every partition. Refusing a plan of a release that required
   * no {@code may repeat} for them would lock its data away.
   */
  private static Set<String> broadcastChannels(JsonCursor json) {
    Set<String> channels = new TreeSet<>();
    for (JsonNode step : json.node().path("steps")) {
      step.path("evidence").path("broadcast").forEach(name -> channels.add(name.asText()));
    }
    return channels;
  }

  private static void requireHolds(JsonCursor json, Certificate certificate)
      throws PlanFormatException {
    if (certificate instanceof Certificate.Fails fails) {
      List<JsonCursor> steps = json.field("steps").elements();
      JsonCursor place = fails.step() > 0 ? steps.get(fails.step() - 1) : json;
      throw place.wrong("not certified: " + fails.sentence());
    }
  }

  private static Map<String, Value> parameters(JsonCursor place) throws PlanFormatException {
    SortedMap<String, Value> parameters = new TreeMap<>();
    for (Map.Entry<String, JsonCursor> parameter : place.fields().entrySet()) {
      parameters.put(parameter.getKey(), ValueJson.read(parameter.getValue()));
    }
    return parameters;
  }

  private static Replay replay(CheckedProgram program, JsonCursor place)
      throws PlanFormatException {
    List<Step> steps = StepsJson.read(place);
    return switch (Replay.ofStored(program, steps)) {
      case Replay.Followed(Replay replay) -> replay;
      case Replay.Stopped(int number, var refusal) ->
          throw place.elements().get(number - 1).wrong("not admissible: " + refusal.message());
    };
  }

  private static JsonNode withoutLoads(JsonCursor json) throws PlanFormatException {
    JsonNode copy = json.field("components").node().deepCopy();
    for (JsonNode component : copy) {
      if (component instanceof ObjectNode object) {
        object.remove(LOAD);
      }
    }
    return copy;
  }

  private static void compare(JsonCursor json, String field, JsonNode expected)
      throws PlanFormatException {
    compare(json.field(field), json.field(field).node(), expected);
  }

  private static void compare(JsonCursor place, JsonNode found, JsonNode expected)
      throws PlanFormatException {
    for (int i = 0; i < Math.max(found.size(), expected.size()); i++) {
      JsonNode wanted = expected.path(i);
      if (!wanted.equals(found.path(i))) {
        throw new PlanFormatException(
            place.path() + "[" + i + "]",
            wanted.isMissingNode()
                ? "the program and the steps do not produce this entry"
                : "the program and the steps produce " + wanted);
      }
    }
  }

  private static void compareSharding(JsonCursor json, Placement placement)
      throws PlanFormatException {
    ObjectNode derived = JsonNodeFactory.instance.objectNode();
    PlanTree.sharding(derived, placement);
    JsonNode expected = derived.path(PlanTree.SHARDING);
    if (!expected.equals(json.node().path(PlanTree.SHARDING))) {
      throw new PlanFormatException(
          PlanTree.SHARDING,
          "the program and the steps produce "
              + (expected.isMissingNode() ? "no shards" : expected));
    }
  }

  private static void compareCourier(JsonCursor json, CheckedProgram program)
      throws PlanFormatException {
    ObjectNode derived = JsonNodeFactory.instance.objectNode();
    PlanTree.courier(derived, program);
    JsonNode expected = derived.path(PlanTree.COURIER);
    if (!expected.equals(json.node().path(PlanTree.COURIER))) {
      throw new PlanFormatException(
          PlanTree.COURIER,
          "for this program, this version expects "
              + (expected.isMissingNode() ? "no such field" : expected));
    }
  }

  private static void compareRules(JsonCursor place, JsonNode expected) throws PlanFormatException {
    if (!place.node().equals(expected)) {
      throw place.wrong("the program and the steps produce " + expected);
    }
  }

  private static Prediction predicted(JsonCursor json) throws PlanFormatException {
    JsonCursor place = json.field("predicted").object(PREDICTED);
    SortedMap<String, Double> loads = new TreeMap<>();
    for (JsonCursor component : json.field("components").elements()) {
      loads.put(component.field("name").text(), component.field(LOAD).number());
    }
    loads.put(Prediction.ROUTER, place.field(ROUTER_LOAD).number());
    return new Prediction(
        place.field("throughputPerSecond").number(),
        place.field("busiest").text(),
        place.field("addedHops").integer(0, Integer.MAX_VALUE),
        place.field("pods").integer(0, Integer.MAX_VALUE),
        loads);
  }
}
