package dev.dedalus.engine.storage;

import dev.dedalus.frame.Bytes;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the leaves of a value directly from the bytes that a {@link CanonicalEncoder} writes. */
public final class CanonicalDecoder {
  private final ValueShape.Kind kind;
  private final int width;
  private final LeafCodec codec;
  private final CanonicalDecoder[] elements;

  /** Null unless the value is a set. */
  private final @Nullable SetBuffers set;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record SetBuffers(
      RowComparator order, SetEncoding.Builder builder, long[] element, long[] previous) {
    static SetBuffers of(Type element, LeafCodec codec) {
      RowLayout layout = RowLayout.of(List.of(element));
      return new SetBuffers(
          RowComparator.of(layout, codec),
          new SetEncoding.Builder(layout.leaves(), codec.blobs()),
          new long[layout.width()],
          new long[layout.width()]);
    }
  }

  private CanonicalDecoder(Type type, LeafCodec codec) {
    ValueShape shape = ValueShape.of(type);
    this.kind = shape.kind();
    this.width = shape.width();
    this.codec = codec;
    this.elements =
        shape.elements().stream().map(one -> of(one, codec)).toArray(CanonicalDecoder[]::new);
    this.set = type instanceof Type.SetOf(Type element) ? SetBuffers.of(element, codec) : null;
  }

  /** Returns the decoder for a type. */
  public static CanonicalDecoder of(Type type, LeafCodec codec) {
    return new CanonicalDecoder(type, codec);
  }

  /**
   * Writes the leaves of the value that some bytes encode, starting at an offset.
   *
   * @return false if the bytes are not the canonical encoding of a value of the type
   */
  public boolean read(byte[] in, int from, int end, long[] cells, int at) {
    int size = end - from;
    return switch (kind) {
      case INT -> size == Long.BYTES && put(cells, at, number(in, from) ^ Long.MIN_VALUE);
      case BOOL -> size == 1 && (in[from] & ~1) == 0 && put(cells, at, in[from]);
      case STRING, BYTES ->
          (kind == ValueShape.Kind.BYTES || Utf8.isValid(in, from, size))
              && put(cells, at, codec.blobs().intern(in, from, size));
      case NODE -> put(cells, at, codec.nodes().readCanonical(in, from, end)) && cells[at] >= 0;
      case CLIENT ->
          size == 2 * Long.BYTES
              && put(cells, at, number(in, from))
              && put(cells, at + 1, number(in, from + Long.BYTES));
      case TUPLE -> readTuple(in, from, end, cells, at);
      case SET -> readSet(in, from, end, cells, at);
    };
  }

  private boolean readTuple(byte[] in, int from, int end, long[] cells, int first) {
    int next = from;
    int at = first;
    for (int i = 0; i < elements.length && next >= 0; i++) {
      next = elements[i].readElement(in, next, end, cells, at);
      at += elements[i].width;
    }
    return next == end;
  }

  private boolean readSet(byte[] in, int from, int end, long[] cells, int at) {
    SetBuffers buffers = Objects.requireNonNull(set);
    long[] element = buffers.element();
    int next = from;
    for (boolean first = true; next < end; first = false) {
      next = elements[0].readElement(in, next, end, element, 0);
      if (next < 0 || (!first && buffers.order().compare(buffers.previous(), 0, element, 0) >= 0)) {
        buffers.builder().clear();
        return false;
      }
      buffers.builder().add(element, 0);
      System.arraycopy(element, 0, buffers.previous(), 0, element.length);
    }
    return put(cells, at, buffers.builder().handle());
  }

  /** Reads a value with a length prefix, and returns its end, or -1 if it is malformed. */
  private int readElement(byte[] in, int from, int end, long[] cells, int at) {
    int next = elementEnd(in, from, end);
    return next >= 0 && read(in, from + Integer.BYTES, next, cells, at) ? next : -1;
  }

  /** Returns the end of a value with a length prefix, or -1 if that is beyond {@code end}. */
  public static int elementEnd(byte[] in, int from, int end) {
    int start = from + Integer.BYTES;
    int size = start > end ? -1 : (int) Bytes.BIG_INT.get(in, from);
    return size >= 0 && size <= end - start ? start + size : -1;
  }

  private static long number(byte[] in, int from) {
    return (long) Bytes.BIG_LONG.get(in, from);
  }

  private static boolean put(long[] cells, int at, long leaf) {
    cells[at] = leaf;
    return true;
  }
}
