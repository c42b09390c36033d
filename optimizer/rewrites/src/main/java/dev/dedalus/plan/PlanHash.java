package dev.dedalus.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Sha256;
import java.util.List;

/**
 * Hashes what a plan runs, so that two plans with equal hashes run the same processes, whatever
 * their goals. A hash is the first 16 bytes of the SHA-256 of compact JSON, in hex.
 */
public final class PlanHash {
  private static final int BYTES = 16;

  private PlanHash() {}

  public static String of(
      String programText, List<AppliedStep> steps, Placement placement, int routers) {
    ObjectNode json = ofNodes(programText, steps, placement);
    json.put("routers", routers);
    return hash(json);
  }

  /**
   * The hash of a program with its parameters, durability and arithmetic, which all its plans
   * share.
   */
  public static String ofProgram(String programText, CheckedProgram program) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    PlanTree.durability(json, program);
    PlanTree.arithmetic(json, program);
    return Sha256.hex(
        String.join(
            "\n",
            json.path(PlanTree.DURABILITY).asText() + json.path(PlanTree.ARITHMETIC).asText(),
            json.textNode(programText).toString(),
            PlanTree.parameters(program).toString()),
        BYTES);
  }

  /** Returns the hash of everything except the routers. */
  static String ofNodes(Plan plan) {
    return hash(ofNodes(plan.programText(), plan.steps(), plan.placement()));
  }

  private static ObjectNode ofNodes(
      String programText, List<AppliedStep> steps, Placement placement) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("format", PlanTree.FORMAT);
    json.put("program", programText);
    json.set("parameters", PlanTree.parameters(placement.program()));
    PlanTree.durability(json, placement.program());
    PlanTree.arithmetic(json, placement.program());
    ArrayNode list = json.putArray("steps");
    steps.forEach(step -> list.add(StepTree.write(step.step())));
    PlanTree.sharding(json, placement);
    json.set("components", PlanTree.components(placement));
    json.set("routes", PlanTree.routes(placement));
    return json;
  }

  private static String hash(ObjectNode json) {
    return Sha256.hex(json.toString(), BYTES);
  }
}
