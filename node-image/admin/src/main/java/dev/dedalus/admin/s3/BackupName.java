package dev.dedalus.admin.s3;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a backup in a directory, such as {@code 20261226T230000.000Z-b39a2c71d80e.backup}.
 * Names sort by time, and a listing alone shows which backup is the latest.
 *
 * @param owner identifies the protocol whose schedule took the backup, and whose retention may
 *     delete it. It follows the ID in the name. A backup that a command took has none.
 * @param lineage follows as {@code -of-DEPLOYMENT-from-ID}; empty for a backup of 0.6.0 or earlier
 */
public record BackupName(
    Instant taken, String id, Optional<String> owner, Optional<Lineage> lineage) {
  /** The pattern of a backup's ID. */
  static final String ID = "b[0-9a-f]{11}";

  /** Oldest first. */
  static final Comparator<BackupName> ORDER = Comparator.comparing(BackupName::toString);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  private static final Pattern NAME =
      Pattern.compile(
          "([0-9T.]{19}Z)-(%1$s)(?:-(%2$s))?(?:-of-(%2$s)(?:-from-(%1$s))?)?\\.backup"
              .formatted(ID, "[0-9a-f]{12}"));

  /** Returns the name's parts, or empty if the object is not a backup with a generated name. */
  static Optional<BackupName> parse(String name) {
    Matcher parts = NAME.matcher(name);
    try {
      return parts.matches()
          ? Optional.of(
                  new BackupName(
                      Instant.from(TIME.parse(parts.group(1))),
                      parts.group(2),
                      Optional.ofNullable(parts.group(3)),
                      Optional.ofNullable(parts.group(4))
                          .map(deployment ->
                              new Lineage(deployment, Optional.ofNullable(parts.group(5))))))
              .filter(parsed -> parsed.toString().equals(name))
          : Optional.empty();
    } catch (DateTimeParseException otherObject) {
      return Optional.empty();
    }
  }

  /**
   * Without a lineage, the owner stands in: a deployment's identity is its first protocol's UID.
   */
  Optional<String> deployment() {
    return lineage.map(Lineage::deployment).or(() -> owner);
  }

  @Override
  public String toString() {
    return TIME.format(taken)
        + "-"
        + id
        + owner.map("-"::concat).orElse("")
        + lineage.map(one -> "-of-" + one.deployment()).orElse("")
        + lineage.flatMap(Lineage::restoredFrom).map("-from-"::concat).orElse("")
        + ".backup";
  }
}
