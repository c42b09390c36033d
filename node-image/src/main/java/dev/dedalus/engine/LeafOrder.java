package dev.dedalus.engine;

import java.util.List;
import java.util.stream.IntStream;

/** The order of values, on some leaves of rows. */
final class LeafOrder {
  private final int[] columns;
  private final Leaf[] leaves;
  private final Codec codec;

  /**
   * An order.
   *
   * @param columns the leaves that count, in this order
   */
  LeafOrder(List<Leaf> row, int[] columns, Codec codec) {
    this.columns = columns;
    this.codec = codec;
    this.leaves = new Leaf[columns.length];
    for (int i = 0; i < columns.length; i++) {
      leaves[i] = row.get(columns[i]);
    }
  }

  /** The order of whole rows. */
  static LeafOrder of(Columns columns, Codec codec) {
    return new LeafOrder(columns.leaves(), IntStream.range(0, columns.width()).toArray(), codec);
  }

  /** Compares two rows, each given by where its leaves begin. */
  int compare(long[] left, int leftAt, long[] right, int rightAt) {
    for (int i = 0; i < columns.length; i++) {
      long a = left[leftAt + columns[i]];
      long b = right[rightAt + columns[i]];
      if (a != b) {
        return compare(leaves[i], a, b, codec);
      }
    }
    return 0;
  }

  /** Compares two leaves that differ. */
  static int compare(Leaf leaf, long left, long right, Codec codec) {
    return switch (leaf.kind()) {
      case NUMBER -> Long.compare(left, right);
      case HALF_CLIENT -> Long.compareUnsigned(left, right);
      case TEXT -> codec.texts().compare((int) left, (int) right);
      case SET ->
          codec
              .read(leaf.type(), new long[] {left}, 0)
              .compareTo(codec.read(leaf.type(), new long[] {right}, 0));
    };
  }
}
