package dev.dedalus.transport;

import dev.dedalus.frame.Bytes;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Rows as they travel, for a reply the session first. They are put together in an array, which is
 * written faster than a buffer.
 */
public final class RowBytes {

  private static final int FIRST_BYTES = 64;

  private final int bytesKept;
  private byte[] bytes = new byte[FIRST_BYTES];
  private int size;

  /**
   * Without bytes.
   *
   * @param bytesKept more room than this is given back by {@link #clear}
   */
  public RowBytes(int bytesKept) {
    this.bytesKept = bytesKept;
  }

  // The place is reserved first: then the array may be another.

  /** 8 bytes, the least significant first. */
  public void writeLongLe(long value) {
    int at = reserve(Long.BYTES);
    Bytes.LITTLE_LONG.set(bytes, at, value);
  }

  /** 8 bytes, the most significant first. */
  public void writeLong(long value) {
    int at = reserve(Long.BYTES);
    Bytes.BIG_LONG.set(bytes, at, value);
  }

  /** 4 bytes, the most significant first. */
  public void writeInt(int value) {
    int at = reserve(Integer.BYTES);
    Bytes.BIG_INT.set(bytes, at, value);
  }

  /** One byte. */
  public void writeByte(int value) {
    int at = reserve(1);
    bytes[at] = (byte) value;
  }

  /** Bytes of an array. */
  public void writeBytes(byte[] from, int at, int count) {
    int to = reserve(count);
    System.arraycopy(from, at, bytes, to, count);
  }

  /** Appends all bytes to a buffer. */
  public void write(ByteBuf out) {
    out.writeBytes(bytes, 0, size);
  }

  /** The array that begins with the bytes, until more are written. */
  public byte[] array() {
    return bytes;
  }

  /** How many bytes there are. */
  public int size() {
    return size;
  }

  /** Begins anew. */
  public void clear() {
    size = 0;
    if (bytes.length > bytesKept) {
      bytes = new byte[FIRST_BYTES];
    }
  }

  /**
   * Makes room for so many bytes, and returns where in the {@link #array} they are to be written.
   */
  public int reserve(int count) {
    int at = size;
    size = at + count;
    if (size > bytes.length) {
      grow();
    }
    return at;
  }

  private void grow() {
    bytes = Arrays.copyOf(bytes, Math.max(size, 2 * Integer.highestOneBit(size - 1)));
  }
}
