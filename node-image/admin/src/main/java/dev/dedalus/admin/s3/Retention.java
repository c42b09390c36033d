package dev.dedalus.admin.s3;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * How long the backups of one schedule are kept. Without any limit, they are kept forever.
 *
 * @param countMax the number of backups to keep
 */
public record Retention(OptionalInt countMax, Optional<Duration> ageMax) {
  /** Whether any backup can expire. */
  public boolean isLimited() {
    return countMax.isPresent() || ageMax.isPresent();
  }

  /**
   * Returns the backups to delete after a new one was stored. The new backup never expires, and
   * neither do those of other owners.
   *
   * @param all the backups in the directory, oldest first
   */
  public List<BackupName> expired(List<BackupName> all, BackupName stored) {
    List<BackupName> others =
        all.stream()
            .filter(name -> name.owner().isPresent() && name.owner().equals(stored.owner()))
            .filter(name -> !name.id().equals(stored.id()))
            .toList();
    int surplus = countMax.isPresent() ? others.size() + 1 - countMax.getAsInt() : 0;
    Instant oldest = ageMax.map(stored.taken()::minus).orElse(Instant.MIN);
    return IntStream.range(0, others.size())
        .filter(index -> index < surplus || others.get(index).taken().isBefore(oldest))
        .mapToObj(others::get)
        .toList();
  }
}
