package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.frame.WireInput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowOrderTest {
  /** Rows that begin alike, end early, or have zeros at their end. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void sortsAsComparingDoes(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    LatestChanges changes = new LatestChanges();
    changes.start(Integer.MAX_VALUE, OlderRows.unknown());
    Map<String, Boolean> last = new HashMap<>();
    for (int block = 0; block < 20; block++) {
      ChangeBuffer some = new ChangeBuffer();
      for (int i = 0; i < 500; i++) {
        int relation = random.nextInt(3);
        byte[] row = row(random);
        boolean comes = random.nextBoolean();
        some.add(relation, comes, new WireInput(row, 0, row.length));
        last.put(relation + Arrays.toString(row), comes);
      }
      changes.add(body(some), Assertions::fail);
    }
    byte[] bytes = changes.bytes();
    int[] starts = changes.starts();
    List<Integer> expected = new ArrayList<>(Arrays.stream(starts).boxed().toList());
    expected.sort((one, other) -> ChangeCursor.compare(bytes, one, bytes, other));
    RowOrder.sort(bytes, starts);
    assertArrayEquals(expected.stream().mapToInt(Integer::intValue).toArray(), starts);
    Map<String, Boolean> found = new HashMap<>();
    for (int start : starts) {
      ChangeCursor row = new ChangeCursor(new WireInput(bytes, start, bytes.length));
      row.next();
      byte[] of = Arrays.copyOfRange(row.row().array(), row.row().position(), row.end());
      found.put(row.relation() + Arrays.toString(of), row.comes());
    }
    assertEquals(last, found);
  }

  @Test
  void aDeletionIsKeptOnlyIfAnOlderFileMayHaveItsRow() throws Exception {
    LatestChanges changes = new LatestChanges();
    OlderRows older = OlderRows.sizedFor(0, 1 << 20);
    LatestChanges.addRows(changesOf(0, true), older);
    changes.start(1 << 20, older);
    changes.add(changesOf(1, true), Assertions::fail);
    changes.clear();

    // Without purging, these rows would take the memory several times over.
    for (int row = 0; row < 100_000; row++) {
      changes.add(changesOf(row, true), Assertions::fail);
      changes.add(changesOf(row, false), Assertions::fail);
    }
    changes.purge();

    List<Long> deleted = new ArrayList<>();
    ChangeCursor cursor = new ChangeCursor(new WireInput(changes.bytes(), 0, 0));
    for (int start : changes.starts()) {
      cursor.moveTo(start);
      Assertions.assertFalse(cursor.comes());
      deleted.add(cursor.row().readLongLe());
    }
    assertEquals(List.of(0L, 1L), deleted.subList(0, 2));
    Assertions.assertTrue(deleted.size() < 100, "false positives: " + deleted.size());
  }

  private static WireInput changesOf(long row, boolean comes) {
    ByteBuffer change =
        ByteBuffer.allocate(ChangeCursor.HEAD + Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    change.putShort((short) (comes ? 0 : ChangeBuffer.GOES)).putInt(Long.BYTES).putLong(row);
    return new WireInput(change.array(), 0, change.capacity());
  }

  /** Each row is the one before with one more byte, so that sorting gets ever deeper. */
  @Test
  void sortsRowsThatContainEachOther() throws Exception {
    LatestChanges changes = new LatestChanges();
    changes.start(Integer.MAX_VALUE, OlderRows.unknown());
    ChangeBuffer some = new ChangeBuffer();
    byte[] row = new byte[4_000];
    for (int length = row.length; length > 0; length--) {
      some.add(0, true, new WireInput(row, 0, length));
    }
    changes.add(body(some), Assertions::fail);
    int[] starts = changes.starts();
    RowOrder.sort(changes.bytes(), starts);
    for (int i = 0; i < starts.length; i++) {
      assertEquals(i + 1, ChangeCursor.length(changes.bytes(), starts[i]));
    }
  }

  private static WireInput body(ChangeBuffer changes) {
    byte[] bytes = new byte[changes.size()];
    changes.block().getBytes(BlockFormat.HEAD, bytes);
    return new WireInput(bytes, 0, bytes.length);
  }

  private static byte[] row(SplittableRandom random) {
    byte[] row = new byte[random.nextInt(40)];
    for (int i = Math.max(0, row.length - 4); i < row.length; i++) {
      row[i] = (byte) (random.nextInt(3) - 1);
    }
    return row;
  }
}
