package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Backups to object storage that a CronJob takes. */
public record ScheduledBackup(
    @JsonPropertyDescription(
            "When to take backups, in the syntax of a CronJob, such as `0 3 * * *` or `@hourly`."
                + " A schedule that can never fire is invalid.")
        @Required
        @Size(max = 128)
        @Pattern("@[a-z]+|[-*/,?0-9A-Za-z]+( +[-*/,?0-9A-Za-z]+){4}")
        String schedule,
    @JsonPropertyDescription("The time zone of the schedule, such as `Europe/Berlin`.")
        @Default("Etc/UTC")
        @Pattern("[-+_/0-9A-Za-z]{1,64}")
        String timeZone,
    @JsonPropertyDescription("Where to store the backups. The URL must end with a slash.") @Required
        ObjectStorage destination,
    @JsonPropertyDescription(
            "Which backups are deleted after each successful backup. Only backups that this"
                + " protocol's schedule took are deleted, and never the newest.")
        Limits retention,
    @JsonPropertyDescription(
            "The time after which a backup counts as failed, including its retries, such as `30m`.")
        @Default("1h")
        @Pattern("[1-9][0-9]{0,4}(s|m|h|d)")
        String timeout,
    @JsonPropertyDescription("If true, no further backup starts.") @Default("false")
        boolean suspend,
    @JsonPropertyDescription("The CPU and memory of a backup's pod.")
        PodSettings.Resources resources) {

  /** The limits of retention. A backup is deleted if it exceeds either one. */
  public record Limits(
      @JsonPropertyDescription("The number of backups to keep. If omitted, there is no limit.")
          @Nullable
          @Min(1)
          @Max(10_000)
          Integer count,
      @JsonPropertyDescription(
              "The age at which a backup is deleted, such as `30d`. If omitted, there is no limit.")
          @Nullable
          @Pattern("[1-9][0-9]{0,4}(s|m|h|d)")
          String maxAge) {}
}
