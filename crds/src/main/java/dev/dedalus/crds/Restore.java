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
public record Restore(
    @JsonPropertyDescription(
            "The ID of the backup, as `kubectl dedalus backup` prints it. You cannot change the ID"
                + " later.")
        @Required
        @Pattern("b[0-9a-f]{11}")
        String backup,
    @JsonPropertyDescription(
            "The number of shards of the backup. While the nodes wait for the backup, the operator"
                + " plans at least this many shards. `kubectl dedalus restore` sets the field if"
                + " the plan has too few. Set it yourself to avoid that second start of the pods.")
        @Nullable
        @Min(1)
        @Max(64)
        Integer shards) {
  /** The entry of the record with the id of the backup that all nodes have had. */
  public static final String BACKUP = "backup";

  /**
   * The name of the ConfigMap that is the record of it. Another protocol of the same name, made
   * before the record of the first is gone, has another uid.
   */
  public static String record(String protocol, String uid) {
    return protocol + "-restored-" + uid;
  }
}
