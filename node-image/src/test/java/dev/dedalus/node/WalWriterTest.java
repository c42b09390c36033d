package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WalWriterTest {
  private final Deque<Runnable> background = new ArrayDeque<>();
  private long nanos;
  private final WalWriter writer = new WalWriter(background::add, () -> nanos);

  /** Completes a write, and returns whether the caller ran it. */
  private boolean isDirect(int bytes, boolean hasSpace, long takesNanos) {
    List<Boolean> blocked = new ArrayList<>();
    writer.write(
        bytes,
        () -> hasSpace,
        () -> {
          nanos += takesNanos;
          blocked.add(writer.blocksCaller());
        });
    boolean isDirect = !blocked.isEmpty();
    while (!background.isEmpty()) {
      background.remove().run();
    }
    assertEquals(List.of(isDirect), blocked);
    assertFalse(writer.blocksCaller());
    return isDirect;
  }

  @Test
  void theCallerRunsOnlySmallWritesThatHaveSpace() {
    assertTrue(isDirect(WalWriter.DIRECT_BYTES_MAX, true, 0));
    assertFalse(isDirect(WalWriter.DIRECT_BYTES_MAX + 1, true, 0));
    assertFalse(isDirect(1, false, 0));
  }

  @Test
  void aWriteDoesNotOvertakeATask() {
    writer.execute(() -> {});
    assertFalse(isDirect(1, true, 0));
    assertTrue(isDirect(1, true, 0));
  }

  @Test
  void aSlowDiskIsLeftToTheThreadUntilItIsFastAgain() {
    assertTrue(isDirect(1, true, 100 * WalWriter.DIRECT_NANOS_MAX));
    for (int write = 0; write < 200; write++) {
      assertFalse(isDirect(1, true, 2 * WalWriter.DIRECT_NANOS_MAX));
    }
    assertTrue(IntStream.range(0, 20).anyMatch(_ -> isDirect(1, true, 0)));
  }
}
