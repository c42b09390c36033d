package dev.dedalus.frame;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * A frame's body, or a part of it, as an array, which is read faster than a buffer. Reading past
 * the end raises {@link IndexOutOfBoundsException}.
 */
public final class WireInput {
  private static final int FIRST_BYTES = 64 * 1024;

  private byte[] bytes;
  private int at;
  private int end;

  /** Without a body. */
  public WireInput() {
    this(new byte[FIRST_BYTES], 0, 0);
  }

  /** Reads a part of an array. */
  public WireInput(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  /** Takes what a buffer has left. */
  public void take(ByteBuf body) {
    int size = body.readableBytes();
    if (size > bytes.length) {
      bytes = new byte[size];
    } else if (bytes.length > FIRST_BYTES && size <= FIRST_BYTES) {
      bytes = new byte[FIRST_BYTES];
    }
    body.readBytes(bytes, 0, size);
    at = 0;
    end = size;
  }

  /** Reads the first bytes of another array from now on, without copying them. */
  public void wrap(byte[] other, int size) {
    bytes = other;
    between(0, size);
  }

  /** The array that holds the body. */
  public byte[] array() {
    return bytes;
  }

  /** Where the next read begins. */
  public int position() {
    return at;
  }

  /** How many bytes are left. */
  public int left() {
    return end - at;
  }

  /** A length or count as it was read, unless too few bytes are left for it. */
  public int fitting(int length) throws MalformedFrameException {
    return ValueCodec.length(Integer.toUnsignedLong(length), left());
  }

  /** Goes to a part of the array; what is left ends with it. */
  public void between(int from, int to) {
    at = from;
    end = to;
  }

  /** Passes over some bytes. */
  public void skip(int count) {
    advance(count);
  }

  /** Appends what is left to a buffer; it stays. */
  public void write(ByteBuf out) {
    out.writeBytes(bytes, at, end - at);
  }

  /** 8 bytes, the least significant first. */
  public long readLongLe() {
    return (long) Bytes.LITTLE_LONG.get(bytes, advance(Long.BYTES));
  }

  /** 8 bytes, the most significant first. */
  public long readLong() {
    return (long) Bytes.BIG_LONG.get(bytes, advance(Long.BYTES));
  }

  /** 4 bytes, the least significant first. */
  public int readIntLe() {
    return (int) Bytes.LITTLE_INT.get(bytes, advance(Integer.BYTES));
  }

  /** 2 bytes, the least significant first, without sign. */
  public int readUnsignedShortLe() {
    return Short.toUnsignedInt((short) Bytes.LITTLE_SHORT.get(bytes, advance(Short.BYTES)));
  }

  /** One byte without sign. */
  public int readUnsignedByte() {
    return Byte.toUnsignedInt(bytes[advance(1)]);
  }

  private int advance(int count) {
    int from = at;
    if (count > end - from) {
      throw new IndexOutOfBoundsException(count + " bytes of " + (end - from));
    }
    at = from + count;
    return from;
  }

  /** Returns a copy of the remaining bytes, without consuming them. */
  public byte[] copyRest() {
    return Arrays.copyOfRange(array(), position(), position() + left());
  }
}
