package dev.dedalus.transport;

import dev.dedalus.frame.Bytes;
import io.netty.buffer.ByteBuf;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A buffer of rows in wire format, in which the session precedes the row of a reply. It uses a byte
 * array, which is faster to write than a {@link ByteBuf}.
 */
public final class RowBytes {

  private static final int FIRST_BYTES = 64;

  private final int bytesKept;
  private byte[] bytes = new byte[FIRST_BYTES];
  private byte[] retained = bytes;
  private int size;

  /** The last large array. A busy buffer reuses it, and the garbage collector frees an idle one. */
  private @Nullable WeakReference<byte[]> released;

  /**
   * Creates an empty buffer.
   *
   * @param bytesKept the largest capacity that {@link #clear} retains
   */
  public RowBytes(int bytesKept) {
    this.bytesKept = bytesKept;
  }

  // Each method reserves space before it reads the array field, because reserving may replace the
  // array.

  /** Appends 8 bytes in little-endian order. */
  public void writeLongLe(long value) {
    int at = reserve(Long.BYTES);
    Bytes.LITTLE_LONG.set(bytes, at, value);
  }

  /** Appends 8 bytes in big-endian order. */
  public void writeLong(long value) {
    int at = reserve(Long.BYTES);
    Bytes.BIG_LONG.set(bytes, at, value);
  }

  /** Appends 4 bytes in big-endian order. */
  public void writeInt(int value) {
    int at = reserve(Integer.BYTES);
    Bytes.BIG_INT.set(bytes, at, value);
  }

  /** Appends one byte. */
  public void writeByte(int value) {
    int at = reserve(1);
    bytes[at] = (byte) value;
  }

  /** Appends a range of an array. */
  public void writeBytes(byte[] from, int at, int count) {
    int to = reserve(count);
    System.arraycopy(from, at, bytes, to, count);
  }

  /** Appends all bytes to a buffer. */
  public void write(ByteBuf out) {
    out.writeBytes(bytes, 0, size);
  }

  /** The backing array, with the content at offset 0. It is valid until the next write. */
  public byte[] array() {
    return bytes;
  }

  /** The number of bytes written. */
  public int size() {
    return size;
  }

  /** Empties the buffer. */
  public void clear() {
    size = 0;
    if (bytes.length > bytesKept) {
      released = new WeakReference<>(bytes);
      bytes = retained;
    }
  }

  /** Reserves space for {@code count} bytes, and returns their offset in the {@link #array}. */
  public int reserve(int count) {
    int at = size;
    size = at + count;
    if (size > bytes.length) {
      grow();
    }
    return at;
  }

  private void grow() {
    byte[] large = released == null || size <= bytesKept ? null : released.get();
    if (large != null && large.length >= size) {
      System.arraycopy(bytes, 0, large, 0, bytes.length);
      bytes = large;
    } else {
      bytes = Arrays.copyOf(bytes, Math.max(size, 2 * Integer.highestOneBit(size - 1)));
    }
    if (bytes.length <= bytesKept) {
      retained = bytes;
    }
  }
}
