package dev.dedalus.admin.s3;

import dev.dedalus.value.Sha256;
import java.util.Optional;

/**
 * Where the data of a backup comes from.
 *
 * @param deployment the {@link #abbreviate abbreviated} identity of the deployment that took it
 * @param restoredFrom the ID of the backup from which that deployment started
 */
public record Lineage(String deployment, Optional<String> restoredFrom) {
  private static final int BYTES = 6;

  /** Returns the lineage of a deployment's backups. Ignores an ancestor that is not a backup ID. */
  public static Lineage of(String identity, Optional<String> restoredFrom) {
    return new Lineage(abbreviate(identity), restoredFrom.filter(id -> id.matches(BackupName.ID)));
  }

  /** Returns the form in which a deployment's identity or a protocol's UID appears in a name. */
  public static String abbreviate(String identity) {
    return Sha256.hex(identity, BYTES);
  }
}
