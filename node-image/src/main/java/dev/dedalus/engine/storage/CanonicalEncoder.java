package dev.dedalus.engine.storage;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.Bytes;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link CanonicalBytes} encoding of a value directly from its leaves. One class serves
 * all types, because a virtual call for each element would cost more than its encoding.
 */
public final class CanonicalEncoder {
  private final ValueShape.Kind kind;
  private final int width;
  private final LeafCodec codec;
  private final CanonicalEncoder[] elements;

  /** Null unless the value is a set. */
  private final SetEncoding.@Nullable Cursor cursor;

  private CanonicalEncoder(Type type, LeafCodec codec) {
    ValueShape shape = ValueShape.of(type);
    this.kind = shape.kind();
    this.width = shape.width();
    this.codec = codec;
    this.elements =
        shape.elements().stream().map(one -> of(one, codec)).toArray(CanonicalEncoder[]::new);
    this.cursor =
        type instanceof Type.SetOf(Type element)
            ? new SetEncoding.Cursor(element, codec.blobs())
            : null;
  }

  /** Returns the encoder for a type. */
  public static CanonicalEncoder of(Type type, LeafCodec codec) {
    return new CanonicalEncoder(type, codec);
  }

  /** Appends the value whose leaves start at an offset. */
  public void write(RowBytes out, long[] cells, int at) {
    switch (kind) {
      case INT -> out.writeLong(cells[at] ^ Long.MIN_VALUE);
      case BOOL -> out.writeByte((int) cells[at]);
      case STRING, BYTES -> codec.blobs().write((int) cells[at], out);
      case NODE -> codec.nodes().writeCanonical(out, cells[at]);
      case CLIENT -> {
        out.writeLong(cells[at]);
        out.writeLong(cells[at + 1]);
      }
      case TUPLE -> writeTuple(out, cells, at);
      case SET -> writeSet(out, (int) cells[at]);
    }
  }

  /** Appends the value with a length prefix, as in a tuple, a set or a key. */
  public void writeElement(RowBytes out, long[] cells, int at) {
    int length = out.reserve(Integer.BYTES);
    write(out, cells, at);
    Bytes.BIG_INT.set(out.array(), length, out.size() - length - Integer.BYTES);
  }

  private void writeTuple(RowBytes out, long[] cells, int from) {
    int at = from;
    for (CanonicalEncoder element : elements) {
      element.writeElement(out, cells, at);
      at += element.width;
    }
  }

  private void writeSet(RowBytes out, int set) {
    SetEncoding.Cursor all = Objects.requireNonNull(cursor);
    all.open(set);
    while (all.next()) {
      elements[0].writeElement(out, all.element, 0);
    }
  }
}
