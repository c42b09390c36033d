package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How the operator makes and applies plans. */
public record PlanPolicy(
    @JsonPropertyDescription(
            "Whether a new plan needs approval. With `Automatic`, the operator applies the plan at"
                + " once. With `Manual`, the plan waits until a user runs `kubectl dedalus"
                + " approve`. A change of rules that could make replicas diverge always waits.")
        @Default("Automatic")
        Approval approval,
    @JsonPropertyDescription(
            "Restricts the rewrites that the planner may use. By default, it may use all of them.")
        Rewrites rewrites,
    @JsonPropertyDescription(
            "If true, the planner may add shards to your own program although its `sharded by` is"
                + " not proved. Shards give wrong results if a request uses the state of another"
                + " key. Services and library programs do not need this field.")
        @Default("false")
        boolean assumeIndependentKeys,
    @JsonPropertyDescription(
            "What the operator does if a new plan cannot receive the current state by live"
                + " migration. With `Safe`, it refuses the change. With `Recreate`, it stops the"
                + " old pods and starts the new plan on new, empty volumes, which loses all data."
                + " In both modes, the operator migrates whenever that is possible, and the"
                + " autoscaler never causes a loss. `Recreate` holds for one loss.")
        @JsonProperty("switch")
        @Default("Safe")
        SwitchMode switchMode,
    @JsonPropertyDescription(
            "Durable relations whose rows a migration may delete, each written as"
                + " `component.relation`. If a new version of the program removes a durable"
                + " relation or declares it differently, the operator refuses the change until the"
                + " relation is listed here. An entry `component.table.column` instead allows a new"
                + " or changed deadline in that column to be due at once, also in a restore."
                + " Each entry holds for one migration.")
        List<String> discard,
    @JsonPropertyDescription(
            "The image that nodes and routers run after an upgrade of the operator. With `Follow`,"
                + " the operator moves them to its own node image in a rolling update. With `Keep`,"
                + " running pods stay on their image, unless it is known to lose data, to leak data"
                + " or to give wrong results, as those before 0.7.0 are.")
        @Default("Follow")
        NodeImage nodeImage,
    @JsonPropertyDescription(
            "The machine profile with which the planner predicts costs: the contents of the file"
                + " that `dedalus calibrate` writes. If omitted, the planner uses its default"
                + " profile. A change that leads to another plan starts a live migration.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, JsonNode> profile,
    @JsonPropertyDescription(
            "Factors from 0.001 to 10000 for the predicted CPU time of a component's nodes, by the"
                + " component's name, or of the routers, by the name `router`. The condition"
                + " `GoalMet` and `explain --analyze` offer measured values. A change that leads to"
                + " another plan starts a live migration.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, Double> costFactors) {
  public PlanPolicy {
    costFactors = Collections.unmodifiableMap(new TreeMap<>(costFactors));
    profile = Collections.unmodifiableMap(new TreeMap<>(profile));
    discard = List.copyOf(discard);
  }

  /** Which image nodes and routers run after the operator was upgraded. */
  public enum NodeImage {
    Keep,
    Follow
  }

  /** Whether a new plan needs approval. */
  public enum Approval {
    Automatic,
    Manual
  }

  /** How the operator changes from one plan to another. */
  public enum SwitchMode {
    Safe,
    Recreate
  }

  /** Restrictions on the planner's rewrites. */
  public record Rewrites(
      @JsonPropertyDescription(
              "The names of rewrites that the planner must not use, such as"
                  + " `partial-partitioning`. An unknown name makes the spec invalid.")
          List<String> disabled) {
    public Rewrites {
      disabled = List.copyOf(disabled);
    }
  }
}
