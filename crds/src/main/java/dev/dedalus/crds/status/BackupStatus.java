package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of a protocol's scheduled backups. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
    @JsonPropertyDescription("The most recent backup that was stored.")
        @Nullable Success lastSuccess,
    @JsonPropertyDescription(
            "The most recent backup that failed. It remains after later backups succeed.")
        @Nullable JobFailure lastFailure,
    @JsonPropertyDescription(
            "Why no backup can start, as a message for people. The field is absent otherwise.")
        @Nullable String waitingFor,
    @JsonPropertyDescription(
            "The time at which the next backup is due, in RFC 3339 format. The field is absent while"
                + " the schedule is suspended.")
        @Nullable String nextScheduleTime) {

  /** The status before the first backup. */
  public static final BackupStatus NONE = new BackupStatus(null, null, null, null);

  /** Returns this status with the time of the next backup. */
  public BackupStatus withNextScheduleTime(Instant time) {
    return new BackupStatus(lastSuccess, lastFailure, waitingFor, time.toString());
  }

  /** A stored backup. Only the time and the Job are known if its pod was deleted too early. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Success(
      @JsonPropertyDescription("The time at which the Job completed, in RFC 3339 format.")
          String time,
      @JsonPropertyDescription("The name of the Job.") String job,
      @JsonPropertyDescription("The ID of the backup, for `spec.restore.backup`.")
          @Nullable String id,
      @JsonPropertyDescription("The URL of the object.") @Nullable String url,
      @JsonPropertyDescription("The size of the object in bytes.") @Nullable Long bytes,
      @JsonPropertyDescription(
              "The logical nodes that the backup omits, because they were unavailable. A restore"
                  + " rebuilds them from their peers.")
          List<String> omittedNodes) {
    @SuppressWarnings("NullAway") // what a document leaves out is null
    public Success {
      omittedNodes = omittedNodes == null ? List.of() : List.copyOf(omittedNodes);
    }
  }
}
