package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RowBytesTest {
  private final RowBytes buffer = new RowBytes(128);
  private final SplittableRandom random = new SplittableRandom(1);

  /** Fills, checks and clears the buffer, and returns the array that it has used. */
  private byte[] fill(int size) {
    byte[] content = new byte[size];
    random.nextBytes(content);
    for (byte each : content) {
      buffer.writeByte(each);
    }
    byte[] used = buffer.array();
    assertArrayEquals(content, Arrays.copyOf(used, buffer.size()));
    buffer.clear();
    assertTrue(buffer.array().length <= 128);
    return used;
  }

  @Test
  void aLargeArrayIsReleasedButReusedWhileItExists() {
    byte[] large = fill(1_000);
    assertNotSame(large, fill(128));
    assertSame(large, fill(129));
    assertSame(large, fill(1_024));
    assertNotSame(large, fill(1_025));
  }
}
