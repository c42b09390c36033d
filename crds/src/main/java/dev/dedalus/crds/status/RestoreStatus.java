package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The progress of a restore from object storage. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreStatus(
    @JsonPropertyDescription(
            "The ID of the backup. It is set once the backup has been found, and never changes.")
        @Nullable String id,
    @JsonPropertyDescription("The number of shards of the backup.") @Nullable Integer shards,
    @JsonPropertyDescription(
            "The time at which all nodes had their data, in RFC 3339 format. The field is absent"
                + " until then.")
        @Nullable String completed,
    @JsonPropertyDescription(
            "The most recent attempt that failed. The operator tries again every minute.")
        @Nullable JobFailure lastFailure,
    @JsonPropertyDescription(
            "Why the restore cannot proceed, as a message for people. The field is absent otherwise.")
        @Nullable String waitingFor,
    @JsonPropertyDescription(
            "Why the Job first runs the backup's own program: the program has changed, and the"
                + " backup's replicas are not at one log position. The field is absent otherwise.")
        @Nullable String alignment) {

  /** The status before the first attempt. */
  public static final RestoreStatus NONE = new RestoreStatus(null, null, null, null, null, null);

  /** Returns a copy with another obstacle, or with none. */
  public RestoreStatus withWaitingFor(@Nullable String obstacle) {
    return new RestoreStatus(id, shards, completed, lastFailure, obstacle, alignment);
  }
}
