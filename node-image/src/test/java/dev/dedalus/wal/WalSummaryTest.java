package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.TypeText;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs that were written by each version of the format are files here; all of them are read. */
class WalSummaryTest {
  private static final Path VERSIONS = Path.of("src/test/resources/dev/dedalus/wal");
  private static final long SMALL_FILES = 32 * 1024;
  private static final List<String> TYPES =
      List.of("int", "bool", "string", "bytes", "node", "client", "(int, string)", "set<int>");

  /** Version 2 has two of eight shards. The tests write to the second. */
  private static SegmentHeader owner(int version) {
    SequencedMap<String, Integer> instances = new LinkedHashMap<>();
    instances.put("store", 2);
    return new SegmentHeader(
        "store-0-0",
        "00112233445566778899aabbccddeeff",
        instances,
        List.of(
            new SegmentHeader.DurableRelation("all", TYPES),
            new SegmentHeader.DurableRelation("last", List.of("int"))),
        version == 1
            ? ShardScheme.UNSHARDED
            : new ShardScheme(8, ShardScheme.HASH, new TreeMap<>(Map.of("put", "key: int"))),
        version == 1 ? ShardRange.WHOLE : new ShardRange(2, 4, 8));
  }

  private static WriteAheadLog open(Path folder, int version) throws IOException {
    return new WriteAheadLog(
        DirectoryDisk.take(folder),
        owner(version),
        new WalSettings(
            SMALL_FILES,
            because -> {
              throw because;
            },
            Runnable::run,
            line -> {}));
  }

  private static Row row(int number) {
    return Row.of(
        Value.of(number),
        Value.of(number % 2 == 0),
        Value.of("é" + number),
        Value.bytes("b" + number),
        new NodeValue("store", number % 2),
        new ClientValue(7, number),
        new Value.TupleValue(List.of(Value.of(-number), Value.of("t"))),
        new Value.SetValue(List.of(Value.of(1), Value.of(number + 2))));
  }

  /** Rows from one number to another come, and the one before the first goes. */
  private static void write(WriteAheadLog log, int version, int from, int to) throws IOException {
    int first = version == 1 ? 0 : 2;
    RowCodec all =
        new RowCodec(TYPES.stream().map(TypeText::parse).toList(), owner(version).instances());
    for (int number = from; number < to; number++) {
      ChangeBuffer changes = new ChangeBuffer();
      all.write(changes.begin(first, true), row(number));
      changes.end();
      if (number > 5) {
        all.write(changes.begin(first, false), row(number - 5));
        changes.end();
      }
      if (number > 1) {
        changes.begin(first + 1, false).writeLongLE(number - 1);
        changes.end();
      }
      changes.begin(first + 1, true).writeLongLE(number);
      changes.end();
      log.write(changes, 1_700_000_000_000L);
    }
  }

  private static String text(Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    WalSummary.read(folder, line -> {})
        .rows()
        .forEach((relation, rows) ->
            rows.forEach(row -> text.append(relation).append(row).append('\n')));
    return text.toString();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName().toString()));
      }
    }
  }

  @Test
  void readsTheLogsOfEveryVersion(@TempDir Path temporary) throws IOException {
    for (int version = 1; version <= WalSummary.VERSION; version++) {
      Path stored = VERSIONS.resolve("version-" + version);
      if (Boolean.getBoolean("accept") && !Files.exists(stored)) {
        try (WriteAheadLog log = open(stored, version)) {
          write(log, version, 1, 12);
        }
        Files.delete(stored.resolve("lock"));
        Files.delete(stored.resolve("spare"));
      }
      Path folder = Files.createDirectory(temporary.resolve("" + version));
      copy(stored, folder);
      try (Stream<Path> files = Files.list(folder)) {
        assertTrue(files.anyMatch(file -> file.getFileName().toString().startsWith("snapshot-")));
      }
      String before = text(folder);
      assertEquals(6, before.lines().count(), before);
      assertTrue(before.endsWith("all" + row(11) + "\nlast(11)\n"), before);
      try (WriteAheadLog log = open(folder, version)) {
        assertEquals(1_700_000_000_000L, log.lifeMillis());
        write(log, version, 12, 40);
      }
      assertTrue(text(folder).endsWith("all" + row(39) + "\nlast(39)\n"));
    }
  }

  /**
   * Segment 2 inserts the numbers 0 to 399. Segment 3 is the overflow segment of one step, which
   * inserts 400, deletes 1 to 398 and inserts 401. Segment 4 inserts 402 and deletes 0. These files
   * never change.
   */
  @Test
  void readsASegmentForLargeDeletions(@TempDir Path folder) throws IOException {
    copy(VERSIONS.resolve("large-deletions"), folder);
    String rows = "last(399)\nlast(400)\nlast(401)\nlast(402)\n";
    assertEquals(rows, text(folder));
    try (WriteAheadLog log = open(folder, 1)) {
      assertEquals(1_700_000_000_000L, log.lifeMillis());
      write(log, 1, 1, 2);
    }
    assertEquals("all" + row(1) + "\nlast(1)\n" + rows, text(folder));
  }

  @Test
  void rowsAreListedByShard() throws IOException {
    var shards = WalSummary.read(VERSIONS.resolve("version-2"), line -> {}).shards();

    assertEquals(List.of(2, 3), List.copyOf(shards.keySet()));
    assertEquals("{all=[], last=[]}", shards.firstEntry().getValue().toString());
    assertTrue(shards.lastEntry().getValue().toString().endsWith("last=[(11)]}"));
  }

  /** Earlier releases refuse a file by the version of its first block. */
  @Test
  void onlyShardedFilesHaveTheNewVersion(@TempDir Path temporary) throws IOException {
    for (int version = 1; version <= WalSummary.VERSION; version++) {
      Path folder = temporary.resolve("" + version);
      try (WriteAheadLog log = open(folder, version)) {
        write(log, version, 1, 12);
      }
      try (Disk disk = DirectoryDisk.look(folder)) {
        assertFalse(WalFileNames.numbers(disk, WalFileNames.SNAPSHOT).isEmpty());
        for (String name : disk.names().stream().filter(WalFileNames::isData).toList()) {
          assertEquals(version, Files.readAllBytes(folder.resolve(name))[4], name);
        }
      }
    }
  }

  @Test
  void aNodeWithOtherShardsRefusesTheWal(@TempDir Path folder) throws IOException {
    copy(VERSIONS.resolve("version-2"), folder);

    String refusal =
        String.valueOf(
            assertThrows(UnreadableWalException.class, () -> open(folder, 1)).getMessage());

    assertTrue(refusal.contains("(shards 2 to 3 of 8, hash function xxh3-64/4096), but"), refusal);
  }

  @Test
  void relationNumbersStayBelowTheReservedOne() {
    assertEquals(32_703, withRelations(511).number(63, 510));
    assertThrows(IllegalArgumentException.class, () -> withRelations(512));
  }

  private static SegmentHeader withRelations(int count) {
    return new SegmentHeader(
        "store-0-0",
        "plan",
        owner(1).instances(),
        Collections.nCopies(count, owner(1).relations().getLast()),
        new ShardScheme(64, ShardScheme.HASH, new TreeMap<>()),
        new ShardRange(0, 64, 64));
  }

  @Test
  void oneProcessHasAFolder(@TempDir Path folder) throws IOException {
    try (WriteAheadLog log = open(folder, 1)) {
      assertEquals(Long.MIN_VALUE, log.lifeMillis());
      DirectoryInUseException second =
          assertThrows(DirectoryInUseException.class, () -> open(folder, 1));
      assertEquals(folder + " is in use by another process", second.getMessage());
    }
    open(folder, 1).close();
  }

  @Test
  void aFolderWithoutALogIsNamed(@TempDir Path folder) {
    UnreadableWalException none =
        assertThrows(UnreadableWalException.class, () -> WalSummary.read(folder, line -> {}));
    assertEquals(folder + " contains no WAL", none.getMessage());
  }
}
