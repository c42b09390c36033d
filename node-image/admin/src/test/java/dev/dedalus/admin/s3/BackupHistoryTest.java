package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which directories have a latest backup. */
class BackupHistoryTest {
  private static BackupName first(int second, String deployment) {
    return name(second, Optional.empty(), Optional.of(Lineage.of(deployment, Optional.empty())));
  }

  private static BackupName restored(int second, String deployment, int from) {
    return name(
        second, Optional.empty(), Optional.of(Lineage.of(deployment, Optional.of(id(from)))));
  }

  private static BackupName name(int second, Optional<String> owner, Optional<Lineage> lineage) {
    return new BackupName(Instant.ofEpochSecond(second), id(second), owner, lineage);
  }

  private static String id(int second) {
    return "b%011d".formatted(second);
  }

  private static boolean hasLatest(BackupName... backups) {
    return BackupHistory.unrelated(List.of(backups)).isEmpty();
  }

  @Test
  void aChainOfRestoresIsOneHistory() {
    assertTrue(hasLatest(first(1, "a"), first(2, "a")));
    assertTrue(hasLatest(first(1, "a"), first(2, "a"), restored(3, "b", 1), restored(4, "c", 3)));
    assertTrue(hasLatest(restored(3, "b", 1)));
    // The spec of b has lost its restore in the meantime.
    assertTrue(hasLatest(first(1, "a"), restored(2, "b", 1), first(3, "b")));
  }

  @Test
  void aProtocolThatWasRecreatedEmptyDoesNotHideTheData() {
    String listed =
        BackupHistory.unrelated(List.of(first(1, "a"), first(2, "a"), first(3, "b"))).orElseThrow();
    assertEquals(
        first(3, "b")
            + " (the newest of 1 since 1970-01-01T00:00:03Z), "
            + first(2, "a")
            + " (the newest of 2 since 1970-01-01T00:00:01Z)",
        listed);
  }

  @Test
  void copiesThatDivergeHaveNoLatestBackup() {
    assertFalse(hasLatest(first(1, "a"), restored(2, "b", 1), first(3, "a")));
    assertFalse(hasLatest(first(1, "a"), restored(2, "b", 1), first(3, "a"), restored(4, "b", 1)));
    assertFalse(hasLatest(first(1, "a"), restored(2, "b", 1), restored(3, "c", 1)));
    assertFalse(hasLatest(first(2, "a"), restored(3, "b", 1)));
  }

  @Test
  void scheduledBackupsOfEarlierReleasesBelongToTheirOwner() {
    BackupName scheduled = name(1, Optional.of(Lineage.abbreviate("a")), Optional.empty());
    BackupName manual = name(2, Optional.empty(), Optional.empty());
    assertTrue(hasLatest(scheduled, first(3, "a")));
    assertFalse(hasLatest(scheduled, first(3, "b")));
    assertTrue(hasLatest(manual, name(3, Optional.empty(), Optional.empty())));
    assertTrue(hasLatest(manual, restored(3, "a", 2)));
    assertFalse(hasLatest(manual, first(3, "a")));
  }

  @Test
  void theListOfDeploymentsIsBounded() {
    List<BackupName> many =
        IntStream.range(0, BackupHistory.LISTED_MAX + 2).mapToObj(n -> first(n, "d" + n)).toList();
    String listed = BackupHistory.unrelated(many).orElseThrow();
    assertTrue(
        listed.startsWith(many.getLast().toString()) && listed.endsWith(", and 2 more"), listed);
    assertFalse(listed.contains(id(1)), listed);
  }

  @Test
  void aStoredNameKeepsItsMeaning() {
    String stored =
        "19700101T000002.000Z-b00000000002-0123456789ab-of-ca978112ca1b-from-b00000000001.backup";
    BackupName name =
        name(2, Optional.of("0123456789ab"), Optional.of(Lineage.of("a", Optional.of(id(1)))));
    assertEquals(Optional.of(name), BackupName.parse(stored));
    assertEquals(Optional.of(first(1, "a")), BackupName.parse(first(1, "a").toString()));
  }
}
