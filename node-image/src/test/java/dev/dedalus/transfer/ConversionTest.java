package dev.dedalus.transfer;

import static dev.dedalus.transfer.ShardedStore.CONVERTED;
import static dev.dedalus.transfer.ShardedStore.TEXT;
import static dev.dedalus.transfer.ShardedStore.UNDECLARED;
import static dev.dedalus.transfer.ShardedStore.conversion;
import static dev.dedalus.transfer.ShardedStore.placement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ConversionLines;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.WalSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renamed tables, new columns and cloned replicas in a restore or an offline migration. */
class ConversionTest {
  private static final String VOTING =
      """
      program voting;
      request put(id: int) to any server;
      component server[3] {
        log position at; log resizable at;
        table at(index: int) init (0) keep max(index);
        table voted(ballot: (int, node)) init ((0, nobody)) keep max(ballot);
        voted((id, me)) :- put(_, id), self(me).
      }
      """;

  @TempDir private Path scratch = Path.of("");
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({"1, 1, 1, 1, 300", "1, 2, 4, 3, 300", "4, 2, 8, 3, 30", "2, 1, 2, 1, 0"})
  void rowsGetTheirNewNamesAndColumns(
      int shards, int partitions, int newShards, int newPartitions, int changes)
      throws IOException {
    Placement from = placement(shards == 1 ? UNDECLARED : TEXT, shards, partitions);
    Placement to = placement(CONVERTED, newShards, newPartitions);
    SourceNodes sources = new SourceNodes(from, scratch).change(changes, 300);

    new OfflineRestore(sources, to, "after", conversion(from, to)).write(directory);

    sources.assertConverted(to, directory);
  }

  @ParameterizedTest
  @CsvSource({"rows, 0, 1, -1", "rows, 1, -1, 0", "rows, 0, -1, 2", "missing, 0, -1, 1"})
  void aNodeRefusesAConversionThatDoesNotFit(String table, int first, int second, int third)
      throws IOException {
    SourceNodes sources = new SourceNodes(placement(TEXT, 2, 1), scratch).change(1, 1);
    var wrong = new Conversion.Table(table, Optional.of(List.of(first, second, third)));
    Conversion conversion =
        new Conversion(Set.of(), new TreeMap<>(Map.of("replica.data", wrong)), Optional.empty());
    OfflineRestore restore =
        new OfflineRestore(sources, placement(CONVERTED, 2, 1), "", conversion);

    assertEquals(
        "the rows of data(int, int) cannot be converted to the table %s of this program"
            .formatted(table),
        assertThrows(IOException.class, () -> restore.write(directory)).getMessage());
  }

  @ParameterizedTest
  @CsvSource({"1, nobody", "5, server[2]"})
  void everyNewServerStartsFromTheFirstOldOne(int servers, String vote) throws IOException {
    Placement from = Placement.asWritten(ShardedStore.program(VOTING));
    Placement to =
        Placement.asWritten(ShardedStore.program(VOTING.replace("[3]", "[" + servers + "]")));
    SourceNodes sources = new SourceNodes(from, scratch);
    for (PhysicalNode node : from.nodes()) {
      Value ballot =
          new Value.TupleValue(
              List.of(Value.of(7 + node.logical().ordinal()), new Value.NodeValue("server", 2)));
      sources.node(node.name()).insert(Row.of(Value.of(4)), Row.of(ballot));
    }

    new OfflineRestore(sources, to, "after", conversion(from, to)).write(directory);

    for (PhysicalNode node : to.nodes()) {
      assertEquals(
          "{0={at=[(4)], voted=[((7, " + vote + "))]}}",
          WalSummary.read(directory.resolve(node.name()), _ -> {}).shards().toString());
    }
  }

  @Test
  void aConversionTravelsAsLines() throws IOException {
    Conversion tables = conversion(placement(TEXT, 1, 1), placement(CONVERTED, 1, 1));
    Conversion sent = new Conversion(Set.of("a.b", "a.c"), tables.tables(), Optional.of("replica"));
    List<String> lines = ConversionLines.of(sent);
    ConversionLines received = new ConversionLines();

    for (String line : lines) {
      assertTrue(received.read(line));
    }

    assertEquals(
        List.of(
            "discard a.b a.c",
            "convert replica.data rows 0 -1 1",
            "replace replica.slot any",
            "clone replica"),
        lines);
    assertEquals(sent, received.conversion());
    assertFalse(received.read("copies 1"));
    assertThrows(IOException.class, () -> received.read("convert replica.data"));
    assertEquals(List.of(), ConversionLines.of(Conversion.NONE));
  }

  @ParameterizedTest
  @CsvSource({"113, 1", "114, 2", "1000, 9"})
  void manyDiscardedTablesTakeSeveralLines(int tables, int expectedLines) throws IOException {
    Set<String> discard =
        IntStream.range(1_000, 1_000 + tables)
            .mapToObj(n -> "c.t_" + n)
            .collect(Collectors.toSet());
    List<String> lines =
        ConversionLines.of(new Conversion(discard, new TreeMap<>(), Optional.empty()));
    ConversionLines received = new ConversionLines();

    for (String line : lines) {
      assertTrue(line.length() <= 1_024 && received.read(line), line);
    }

    assertEquals(expectedLines, lines.size());
    assertEquals(discard, received.conversion().discard());
  }
}
