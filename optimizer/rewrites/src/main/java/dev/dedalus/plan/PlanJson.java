package dev.dedalus.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.semantics.CheckedProgram;

/**
 * The JSON format of plans, which {@code dedalus plan} prints and nodes read. Keys have a fixed
 * order, so equal plans have equal bytes. Predictions are rounded to three decimal places.
 */
public final class PlanJson {
  /** The version of the format. Every later release reads it. */
  public static final int FORMAT = PlanTree.FORMAT;

  private PlanJson() {}

  /** Returns the plan as text that ends with a line feed. */
  public static String write(Plan plan) {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(
                Separators.createDefaultInstance()
                    .withObjectFieldValueSpacing(Separators.Spacing.AFTER))
            .withObjectIndenter(new DefaultIndenter("  ", "\n"));
    try {
      return Json.MAPPER.writer(printer).writeValueAsString(tree(plan)) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree can always be written", e);
    }
  }

  /**
   * Reads a plan. It checks the program, replays the steps with all their preconditions, compares
   * the result with the text, and checks the certificate.
   *
   * @throws PlanFormatException if the text is not a plan, a step is not admissible, the parts,
   *     routes or hash do not follow from the program and the steps, or the certificate does not
   *     hold
   */
  public static Plan read(String text) throws PlanFormatException {
    return PlanReader.read(text);
  }

  /**
   * Reads only the program of a plan, with its parameters. This also works for a plan whose steps
   * are no longer admissible.
   */
  public static CheckedProgram readProgram(String text) throws PlanFormatException {
    return PlanReader.program(JsonCursor.parse(text));
  }

  /** Returns the hash that a plan states, without checking the plan. */
  public static String readHash(String text) throws PlanFormatException {
    return JsonCursor.parse(text).field("hash").text();
  }

  private static ObjectNode tree(Plan plan) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("format", PlanTree.FORMAT);
    json.put("hash", plan.hash());
    json.put("program", plan.programText());
    json.set("parameters", PlanTree.parameters(plan.program()));
    PlanTree.durability(json, plan.program());
    PlanTree.arithmetic(json, plan.program());
    PlanTree.courier(json, plan.program());
    json.set("goals", GoalsTree.write(plan.goals(), plan.placement().shards() > 1));
    json.set("workload", GoalsTree.write(plan.workload()));
    ArrayNode steps = json.putArray("steps");
    for (AppliedStep step : plan.steps()) {
      ObjectNode entry = StepTree.write(step.step());
      entry.set("evidence", StepTree.write(step.evidence()));
      steps.add(entry);
    }
    ArrayNode refusals = json.putArray("refusals");
    plan.refusals().forEach(refusal -> refusals.add(RefusalTree.write(refusal)));
    PlanTree.sharding(json, plan.placement());
    json.set("components", components(plan));
    json.set("channels", PlanTree.channels(plan.placement()));
    if (!plan.placement().gates().isEmpty()) {
      json.set("gates", PlanTree.gates(plan.placement()));
    }
    json.set("rewritten", PlanTree.rewritten(plan.placement()));
    json.set("routes", PlanTree.routes(plan.placement()));
    json.put("routers", plan.routers());
    json.set("predicted", predicted(plan.predicted(), plan.placement()));
    return json;
  }

  private static ArrayNode components(Plan plan) {
    ArrayNode components = PlanTree.components(plan.placement());
    for (JsonNode component : components) {
      String name = component.get("name").textValue();
      ((ObjectNode) component)
          .put(PlanReader.LOAD, plan.predicted().loadMicrosPerRequest().getOrDefault(name, 0.0));
    }
    return components;
  }

  private static ObjectNode predicted(Prediction prediction, Placement placement) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("throughputPerSecond", prediction.throughputPerSecond());
    json.put("busiest", prediction.busiest());
    json.put("addedHops", prediction.addedHops());
    int fsyncs = RequestPaths.addedFsyncs(placement);
    if (fsyncs > 0) {
      json.put("addedFsyncs", fsyncs);
    }
    json.put("pods", prediction.pods());
    json.put(
        PlanReader.ROUTER_LOAD,
        prediction.loadMicrosPerRequest().getOrDefault(Prediction.ROUTER, 0.0));
    return json;
  }
}
