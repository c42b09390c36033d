package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The latest attempt to cut over from one plan to another. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CutoverStatus(
    @JsonPropertyDescription("The name of the DedalusPlan that was active before the attempt.")
        String sourcePlan,
    @JsonPropertyDescription("The name of the DedalusPlan that the attempt makes active.")
        String targetPlan,
    @JsonPropertyDescription(
            "The number with which the attempt fences the old nodes. It never falls.")
        long attempt,
    @JsonPropertyDescription(
            "The state of the attempt: `Running`, `Committed` or `Aborted`. The operator lifts the"
                + " fences of an aborted attempt.")
        String state,
    @JsonPropertyDescription(
            "The duration of each stage of a committed migration, in milliseconds.")
        Map<String, Long> stageMillis,
    @JsonPropertyDescription("How long the cutover has paused requests, in milliseconds.")
        @Nullable Long pauseMillis,
    @JsonPropertyDescription(
            "The bytes of durable state that have passed through the operator instead of going"
                + " from pod to pod.")
        @Nullable Long relayedBytes) {

  /** Stands for the name of a plan that is unknown. */
  public static final String NO_PLAN = "none";

  /** The states of an attempt. */
  public enum State {
    Running,
    Committed,
    Aborted
  }

  @SuppressWarnings("NullAway") // what a document leaves out is null
  public CutoverStatus {
    // JSON omits an empty name, so a copy of the status would differ from its original.
    sourcePlan = sourcePlan == null || sourcePlan.isEmpty() ? NO_PLAN : sourcePlan;
    targetPlan = targetPlan == null || targetPlan.isEmpty() ? NO_PLAN : targetPlan;
    stageMillis =
        stageMillis == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(stageMillis));
  }

  /** Returns an attempt without measurements. */
  public static CutoverStatus of(String sourcePlan, String targetPlan, long attempt, State state) {
    return new CutoverStatus(sourcePlan, targetPlan, attempt, state.name(), Map.of(), null, null);
  }

  /** Whether the attempt is in a state. A newer operator may write states that are unknown. */
  public boolean is(State other) {
    return other.name().equals(state);
  }

  /** Returns this attempt in another state, without measurements. */
  public CutoverStatus in(State other) {
    return of(sourcePlan, targetPlan, attempt, other);
  }

  /** Returns a copy with measurements. */
  public CutoverStatus measured(Map<String, Long> stages, long pause, @Nullable Long relayed) {
    return new CutoverStatus(sourcePlan, targetPlan, attempt, state, stages, pause, relayed);
  }
}
