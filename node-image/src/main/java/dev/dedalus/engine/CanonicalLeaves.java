package dev.dedalus.engine;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.Bytes;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.List;

/** Writes the bytes that {@link CanonicalBytes} gives the values of a type, from their leaves. */
interface CanonicalLeaves {
  /** Appends the value whose leaves begin at a place. */
  void write(RowBytes out, long[] cells, int at);

  /** The same behind its length, as in a tuple, a set or a key. */
  default void writeElement(RowBytes out, long[] cells, int at) {
    int length = out.reserve(Integer.BYTES);
    write(out, cells, at);
    Bytes.BIG_INT.set(out.array(), length, out.size() - length - Integer.BYTES);
  }

  /** Of a type. */
  static CanonicalLeaves of(Type type, Codec codec) {
    return switch (type) {
      case Type.Basic.INT -> (out, cells, at) -> out.writeLong(cells[at] ^ Long.MIN_VALUE);
      case Type.Basic.BOOL -> (out, cells, at) -> out.writeByte((int) cells[at]);
      case Type.Basic.STRING, Type.Basic.BYTES ->
          (out, cells, at) -> codec.texts().write((int) cells[at], out);
      case Type.Basic.NODE -> (out, cells, at) -> codec.nodes().writeCanonical(out, cells[at]);
      case Type.Basic.CLIENT ->
          (out, cells, at) -> {
            out.writeLong(cells[at]);
            out.writeLong(cells[at + 1]);
          };
      case Type.Tuple(List<Type> elements) -> ofTuple(elements, codec);
      case Type.SetOf(Type element) -> ofSet(element, codec);
    };
  }

  private static CanonicalLeaves ofTuple(List<Type> types, Codec codec) {
    CanonicalLeaves[] elements =
        types.stream().map(type -> of(type, codec)).toArray(CanonicalLeaves[]::new);
    int[] starts = Columns.of(types).starts().stream().mapToInt(Integer::intValue).toArray();
    return (out, cells, at) -> {
      for (int i = 0; i < elements.length; i++) {
        elements[i].writeElement(out, cells, at + starts[i]);
      }
    };
  }

  private static CanonicalLeaves ofSet(Type type, Codec codec) {
    CanonicalLeaves element = of(type, codec);
    SetBytes.Cursor cursor = new SetBytes.Cursor(type, codec.texts());
    return (out, cells, at) -> {
      cursor.open((int) cells[at]);
      while (cursor.next()) {
        element.writeElement(out, cursor.element, 0);
      }
    };
  }
}
