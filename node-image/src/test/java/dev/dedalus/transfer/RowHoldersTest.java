package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.DirectoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowHoldersTest {
  private static final int SOURCES = 3;

  @TempDir Path folder;
  private RowHolders holders;

  @BeforeEach
  void open() {
    holders = new RowHolders(DirectoryDisk.share(folder), 2 * HashCounts.PAGE_BYTES);
  }

  @AfterEach
  void close() throws IOException {
    holders.close();
  }

  private record Holding(int source, int relation, int row) {}

  /** The rows are few enough for many deletions, and many enough to outgrow the memory. */
  @Test
  void agreesWithASetOfRows() throws IOException {
    Set<Holding> model = new HashSet<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int change = 0; change < 30_000; change++) {
      Holding one = new Holding(random.nextInt(SOURCES), random.nextInt(2), random.nextInt(2_000));
      boolean isHeld = random.nextInt(3) == 0;
      WireInput row = row(one.row());
      holders.set(one.source(), one.relation(), row, isHeld);
      var _ = isHeld ? model.add(one) : model.remove(one);
      assertEquals(
          IntStream.range(0, SOURCES)
              .anyMatch(source -> model.contains(new Holding(source, one.relation(), one.row()))),
          holders.isHeld(SOURCES, one.relation(), row));
    }
  }

  @Test
  void aConvertedRowLastsFromItsFirstOriginToItsLast() throws IOException {
    int rows = 2_000;
    for (boolean isHeld : new boolean[] {true, false}) {
      for (int origin = 0; origin < 3 * rows; origin++) {
        assertTrue(holders.setOrigin(0, 0, 0, row(origin), isHeld));
        assertFalse(holders.setOrigin(0, 0, 0, row(origin), isHeld));
        assertEquals(
            origin / rows == (isHeld ? 0 : 2), holders.countOrigin(0, row(origin % rows), isHeld));
      }
    }
    long bytesPerHash = Files.size(folder.resolve(RowHolders.FILE)) / (4L * rows);
    assertTrue(bytesPerHash >= 15 && bytesPerHash <= 45, bytesPerHash + " bytes");
  }

  private static WireInput row(int value) {
    return new WireInput(ByteBuffer.allocate(5).putInt(1, value).array(), 1, 5);
  }
}
