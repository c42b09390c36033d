package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * A status condition in the standard Kubernetes form. See {@link ConditionType} and {@link Reason}.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Condition(
    @JsonPropertyDescription(
            "The type of the condition, such as `Ready`, `Reconciling`, `Stalled` or `Degraded`.")
        @Required
        @Size(max = 316)
        String type,
    @JsonPropertyDescription("Whether the condition holds: `True`, `False` or `Unknown`.")
        @Required
        @Pattern("True|False|Unknown")
        String status,
    @JsonPropertyDescription(
            "The `metadata.generation` of the protocol for which the operator computed this"
                + " condition.")
        long observedGeneration,
    @JsonPropertyDescription("The time at which `status` last changed, in UTC.")
        @Required
        @Size(max = 40)
        String lastTransitionTime,
    @JsonPropertyDescription(
            "The cause of the current status, as one word such as `PodsNotReady`. Reasons are"
                + " stable, so scripts and alerts can rely on them.")
        @Required
        @Size(min = 1, max = 1024)
        String reason,
    @JsonPropertyDescription("An explanation for people. Its wording may change between versions.")
        @Required
        @Size(max = Condition.MESSAGE_MAX)
        String message) {
  /** The longest message, in characters. */
  public static final int MESSAGE_MAX = 32768;

  /** Whether it is so. */
  @JsonIgnore
  public boolean isTrue() {
    return status.equals("True");
  }
}
