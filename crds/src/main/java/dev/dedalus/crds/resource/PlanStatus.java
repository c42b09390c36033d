package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** The status of a {@code DedalusPlan}. */
@JsonClassDescription("The state of the plan. Only the operator writes it.")
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlanStatus(
    @JsonPropertyDescription(
            "The stage of the plan's lifecycle. `Proposed`: the plan is waiting for approval."
                + " `Refused`: applying the plan would lose state. `Moving`: a live migration to"
                + " the plan is in progress. `Active`: the plan is running or starting."
                + " `Copied`: a copy of the plan with its own volumes is `Moving` or `Active`."
                + " `Finished`: the plan is no longer in use, and is retained as history.")
        @Required
        String state,
    @JsonPropertyDescription("An explanation of the state for people.") @Required String message,
    @JsonPropertyDescription(
            "Whether all Kubernetes objects of `inventory` have existed at least once since the plan"
                + " became active. This does not imply that the pods are ready.")
        @Default("false")
        boolean complete,
    @JsonPropertyDescription(
            "A hash of the names of the objects that the active plan needs under the current spec."
                + " The operator uses it to tell a new object from a deleted one.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String inventory,
    @JsonPropertyDescription("The number of shards of the plan.") @Nullable Integer shards,
    @JsonPropertyDescription("The number of pods, including routers, with `spec.sizing` applied.")
        @Nullable Integer pods,
    @JsonPropertyDescription(
            "The predicted throughput in requests per second, with `spec.sizing` applied.")
        @Nullable Double predictedThroughput) {

  /** Returns this status with an inventory, and whether all of its objects have existed. */
  public PlanStatus withInventory(@Nullable String hash, boolean isComplete) {
    return new PlanStatus(state, message, isComplete, hash, shards, pods, predictedThroughput);
  }

  /** The stages of a plan's lifecycle. */
  public enum State {
    Proposed,
    Refused,
    Moving,
    Active,
    Copied,
    Finished
  }
}
