package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The backup from which a new protocol is initialized. */
@ValidationRule(
    value = "self.backup == oldSelf.backup",
    message = "backup is immutable: create a new DedalusProtocol to restore another backup")
@ValidationRule(
    value = "self.backup != 'latest' || has(self.source)",
    message = "backup: latest needs a source")
public record Restore(
    @JsonPropertyDescription(
            "The ID of the backup, as `kubectl dedalus backup` prints it, or `latest` for the"
                + " latest backup in `source`. You cannot change the value later.")
        @Required
        @Pattern("b[0-9a-f]{11}|latest")
        String backup,
    @JsonPropertyDescription(
            "The number of shards of the backup. While the nodes wait for the backup, the operator"
                + " plans at least this many shards. `kubectl dedalus restore` sets the field if"
                + " the plan has too few. Set it yourself to avoid that second start of the pods.")
        @Nullable
        @Min(1)
        @Max(64)
        Integer shards,
    @JsonPropertyDescription(
            "The arithmetic of the restored program. `Wrapping` keeps that of a backup from 0.6.0"
                + " or earlier, and `Checked` gives it up. Your own program needs the field for such"
                + " a backup, unless it is a service. Set it when you create the protocol.")
        @Nullable Arithmetic arithmetic,
    @JsonPropertyDescription(
            "The object storage from which a Job fetches the backup. If omitted, the nodes wait"
                + " until you send the backup with `kubectl dedalus restore`.")
        @Nullable ObjectStorage source,
    @JsonPropertyDescription(
            "The CPU, memory and ephemeral storage of the pod that fetches the backup.")
        PodSettings.@Nullable Resources resources,
    @JsonPropertyDescription(
            "Restores the backup although the program changes its rules in a component with"
                + " several durable instances and no `log position`. Replicas that lagged in the"
                + " backup can then diverge. See docs/operate/replicas.md.")
        @Nullable Boolean acceptRuleChange) {
  /** What an integer overflow gives in a component. */
  public enum Arithmetic {
    Checked,
    Wrapping
  }

  /** The value of {@link #backup} that selects the latest backup. */
  public static final String LATEST = "latest";

  /** The entry of the record with the id of the backup that all nodes have had. */
  public static final String BACKUP = "backup";

  /**
   * Returns the ID for which the nodes wait. The pods start before the latest backup is known, and
   * nodes accept any ID of 12 characters.
   */
  public static String awaitedId(String backup) {
    return backup.equals(LATEST) ? "latestbackup" : backup;
  }

  /**
   * The name of the ConfigMap that is the record of it. Another protocol of the same name, made
   * before the record of the first is gone, has another uid.
   */
  public static String record(String protocol, String uid) {
    return protocol + "-restored-" + uid;
  }
}
