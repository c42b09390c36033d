package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The write-ahead log (WAL) and the volumes of a protocol. */
public record Durability(
    @JsonPropertyDescription(
            "Whether state survives a restart. With `Log`, each node that has durable state gets a"
                + " volume, and fsyncs its write-ahead log (WAL) before it sends any message that"
                + " depends on a change. With `Ephemeral`, nodes have no volume and start empty"
                + " after every restart.")
        @Default("Log")
        Mode mode,
    @JsonPropertyDescription(
            "The size of each volume, with a unit, such as `10Gi`. Allow four times a node's"
                + " durable state plus 50 MB. The storage quota rejects writes beyond that."
                + " If you raise the size, the operator"
                + " expands the existing volumes where their StorageClass allows it."
                + " Volumes never shrink.")
        @Default("1Gi")
        @Quantity(schemaMinimum = 1 << 20, schemaPattern = Durability.SENSIBLE_SIZE)
        @Pattern("[0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?")
        String size,
    @JsonPropertyDescription(
            "The StorageClass of new volumes. If omitted, the cluster's default class"
                + " applies. After a change, the operator replaces the claims that were never"
                + " bound. Bound claims keep their class until a migration replaces them.")
        @Nullable
        @Size(max = 253)
        String storageClassName,
    @JsonPropertyDescription(
            "This field is accepted and ignored. The arrivals that a node processes in one step"
                + " always share one fsync (group commit), and a node never delays an fsync to"
                + " wait for more.")
        @Default("1ms")
        @Pattern("[0-9]+(us|ms|s)")
        String groupCommit,
    @JsonPropertyDescription(
            "What happens to the volumes when the protocol is deleted, or when its plan is"
                + " replaced without a migration. `Retain` keeps the PersistentVolumeClaims, and"
                + " `Delete` deletes them. A live migration always deletes the old plan's volumes."
                + " A protocol that you create again with the same name continues on its"
                + " retained volumes.")
        @Default("Retain")
        WhenDeleted whenDeleted,
    @JsonPropertyDescription(
            "The IDs of losses that you accept, as the status reports them. A node that has lost"
                + " its disk then starts empty, or the servers skip a command that blocks them."
                + " Both can lose acknowledged writes. An ID stands for one"
                + " loss only, so it can stay in the manifest.")
        @Size(max = 64)
        List<@Size(max = 64) @Pattern("[a-z0-9]{1,64}") String> acceptDataLoss) {
  /** A number above zero with a unit, or at least a million bytes. */
  public static final String SENSIBLE_SIZE =
      "0*([1-9][0-9]*(\\.[0-9]+)?|0\\.0*[1-9][0-9]*)(Ki|Mi|Gi|Ti|k|M|G|T)|[1-9][0-9]{6,}";

  public Durability {
    acceptDataLoss = List.copyOf(acceptDataLoss);
  }

  /** The retention policy of volumes. */
  public enum WhenDeleted {
    Retain,
    Delete
  }

  /** Whether nodes have a WAL. */
  public enum Mode {
    Ephemeral,
    Log
  }
}
