package dev.dedalus.engine;

import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.List;

/** Sets of one type between their handles and the bytes that travel: a count, then the elements. */
final class WireSet {
  private final WireColumns elements;
  private final LeafOrder order;
  private final SetBytes.Builder builder;
  private final SetBytes.Cursor cursor;
  private final long[] element;
  private final long[] before;

  WireSet(Type type, Codec codec) {
    Columns columns = Columns.of(List.of(type));
    this.elements = new WireColumns(columns, codec);
    this.order = LeafOrder.of(columns, codec);
    this.builder = new SetBytes.Builder(columns.leaves(), codec.texts());
    this.cursor = new SetBytes.Cursor(type, codec.texts());
    this.element = new long[columns.width()];
    this.before = new long[columns.width()];
  }

  /** Reads the set whose count stands at a place, and returns where it ends. */
  int read(WireInput in, int start, long[] out, int leaf) throws MalformedFrameException {
    int count = in.fitting((int) Bytes.LITTLE_INT.get(in.array(), start));
    int at = start + Integer.BYTES;
    builder.clear();
    for (int i = 0; i < count; i++) {
      at = elements.read(in, at, element, 0);
      if (i > 0 && order.compare(before, 0, element, 0) >= 0) {
        throw new MalformedFrameException("a set is not in canonical order");
      }
      builder.add(element, 0);
      System.arraycopy(element, 0, before, 0, element.length);
    }
    out[leaf] = builder.handle();
    return at;
  }

  /** Writes a set at a place that has room for its count, and returns where it ends. */
  int write(RowBytes out, int start, int set) {
    int at = start + Integer.BYTES;
    int count = 0;
    for (cursor.open(set); cursor.next(); count++) {
      at = elements.write(out, at, cursor.element, 0);
    }
    Bytes.LITTLE_INT.set(out.array(), start, count);
    return at;
  }
}
