package dev.dedalus.operator.job;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.crds.resource.SurvivorOrigin;
import dev.dedalus.encoding.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a Job tells the operator, in its container's termination message. Kubernetes limits that
 * message to 4,096 bytes.
 *
 * @param backup the backup that the Job stored, found or restored
 * @param problem why the Job failed, or what went wrong after a backup was stored
 * @param misalignment why the plan's program must not start from the backup as it is
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JobResult(
    @Nullable Backup backup, @Nullable String problem, @Nullable String misalignment) {
  private static final int BYTES_MAX = 4_096;
  private static final int OMITTED_MAX = 20;

  /**
   * A backup in object storage.
   *
   * @param omitted the first omitted logical nodes
   * @param survivors the protocol that must have stopped before a restore
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Backup(
      String id,
      String url,
      long bytes,
      int shards,
      List<String> omitted,
      @Nullable SurvivorOrigin survivors) {
    public Backup {
      omitted = List.copyOf(omitted);
    }

    static Backup of(BackupManifest manifest, String url, long bytes) {
      return new Backup(
          manifest.id(),
          url,
          bytes,
          manifest.sharding().count(),
          manifest.omittedLogicalNodes().stream().limit(OMITTED_MAX).map(Object::toString).toList(),
          SurvivorOrigin.of(manifest).orElse(null));
    }
  }

  /** Creates a result that asks for no alignment. */
  public JobResult(@Nullable Backup backup, @Nullable String problem) {
    this(backup, problem, null);
  }

  /** Returns the termination message, with as much of the problem as fits. */
  public String toJson() {
    String json = Json.MAPPER.valueToTree(this).toString();
    return problem == null
            || problem.isEmpty()
            || json.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX
        ? json
        : new JobResult(backup, problem.substring(0, problem.length() / 2), misalignment).toJson();
  }

  /** Parses a termination message. Returns empty if the process ended without writing one. */
  public static Optional<JobResult> parse(String message) {
    try {
      return Optional.ofNullable(Json.MAPPER.readValue(message, JobResult.class));
    } catch (JsonProcessingException other) {
      return Optional.empty();
    }
  }
}
