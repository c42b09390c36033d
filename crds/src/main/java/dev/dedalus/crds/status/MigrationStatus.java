package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The progress of a live migration that has not been committed yet. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MigrationStatus(
    @JsonPropertyDescription("The name of the DedalusPlan to which the protocol migrates.")
        String targetPlan,
    @JsonPropertyDescription(
            "The current stage: `StartingNodes`, `WaitingForOldPods`, `Copying`, `StartingRouters`,"
                + " `Cutover` or `WaitingToRetry`. Requests wait only during `Cutover`.")
        String stage,
    @JsonPropertyDescription("The time at which the stage began, in RFC 3339 format.") String since,
    @JsonPropertyDescription(
            "Whether the migration has failed or has waited for pods for more than a minute."
                + " `status.waitingFor` gives the cause.")
        boolean blocked,
    @JsonPropertyDescription("The time spent in each earlier stage, in milliseconds.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, Long> stageMillis,
    @JsonPropertyDescription("The bytes of durable state that have been copied so far.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Long copiedBytes,
    @JsonPropertyDescription("The bytes to copy. They grow while clients keep writing.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Long totalBytes) {

  @SuppressWarnings("NullAway") // what a document leaves out is null
  public MigrationStatus {
    stageMillis =
        stageMillis == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(stageMillis));
  }

  /** Returns a copy that has entered another stage. */
  public MigrationStatus in(Stage next, Instant now) {
    return new MigrationStatus(
        targetPlan, next.name(), now.toString(), false, stageMillis, copiedBytes, totalBytes);
  }

  /** The stages of a migration before its commit. */
  public enum Stage {
    StartingNodes,
    WaitingForOldPods,
    Copying,
    StartingRouters,
    Cutover,
    WaitingToRetry
  }

  /**
   * Whether the migration is at a stage. Another version of the operator may write stages that are
   * unknown.
   */
  public boolean hasStage(Stage other) {
    return other.name().equals(stage);
  }
}
