package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.frame.WireInput;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowHoldersTest {
  private static final int SOURCES = 3;

  private record Holding(int source, int relation, int row) {}

  /** The rows are few enough for many deletions, and many enough for the table to grow. */
  @Test
  void agreesWithASetOfRows() {
    RowHolders holders = new RowHolders();
    Set<Holding> model = new HashSet<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int change = 0; change < 100_000; change++) {
      Holding one = new Holding(random.nextInt(SOURCES), random.nextInt(2), random.nextInt(2_000));
      boolean isHeld = random.nextInt(3) == 0;
      WireInput row = new WireInput(ByteBuffer.allocate(5).putInt(1, one.row()).array(), 1, 5);
      holders.set(one.source(), one.relation(), row, isHeld);
      var _ = isHeld ? model.add(one) : model.remove(one);
      assertEquals(
          IntStream.range(0, SOURCES)
              .anyMatch(source -> model.contains(new Holding(source, one.relation(), one.row()))),
          holders.isHeld(SOURCES, one.relation(), row));
    }
  }
}
