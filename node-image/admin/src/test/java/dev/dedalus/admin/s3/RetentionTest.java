package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Which backups expire after a new one has been stored. */
class RetentionTest {
  private static final Optional<String> OWN = Optional.of("0123456789ab");

  private static BackupName name(int day, Optional<String> owner) {
    return new BackupName(
        Instant.EPOCH.plus(Duration.ofDays(day)), "b%011d".formatted(day), owner, Optional.empty());
  }

  /** Day 1 is a manual backup, and day 2 belongs to another protocol. */
  private static List<String> expired(OptionalInt count, Optional<Duration> age, int storedDay) {
    List<BackupName> all =
        List.of(
            name(1, Optional.empty()),
            name(2, Optional.of("ba9876543210")),
            name(3, OWN),
            name(4, OWN),
            name(5, OWN),
            name(6, OWN));
    return new Retention(count, age)
        .expired(all, name(storedDay, OWN)).stream().map(name -> name.id().substring(11)).toList();
  }

  @Test
  void withoutLimitsNothingExpires() {
    assertEquals(List.of(), expired(OptionalInt.empty(), Optional.empty(), 6));
  }

  @Test
  void theCountIncludesTheNewBackupEvenIfTheListingLacksIt() {
    assertEquals(List.of("3", "4"), expired(OptionalInt.of(2), Optional.empty(), 6));
    assertEquals(List.of("3", "4", "5"), expired(OptionalInt.of(2), Optional.empty(), 7));
    assertEquals(List.of(), expired(OptionalInt.of(4), Optional.empty(), 6));
  }

  @Test
  void eitherLimitExpiresABackup() {
    assertEquals(List.of("3"), expired(OptionalInt.of(9), Optional.of(Duration.ofDays(2)), 6));
    assertEquals(List.of("3", "4"), expired(OptionalInt.of(2), Optional.of(Duration.ofDays(9)), 6));
  }

  @Test
  void theNewBackupStaysAlthoughItsClockWasBehind() {
    assertEquals(List.of("4", "5", "6"), expired(OptionalInt.of(1), Optional.empty(), 3));
  }

  @Test
  void aNameKeepsItsOwner() {
    assertEquals(Optional.of(name(1, OWN)), BackupName.parse(name(1, OWN).toString()));
  }
}
