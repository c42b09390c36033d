package dev.dedalus.router.request;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Key;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;

/**
 * Computes the slot of a request's partition key from the encoded row. Key columns of basic types
 * are converted directly to the bytes that {@link CanonicalBytes} defines. Other keys require
 * decoding the row.
 */
final class KeySlot {
  private static final int KEY_BYTES_KEPT = 4096;

  private final RequestRows rows;
  private final Key key;
  private final boolean isPlain;
  private final RowBytes canonical = new RowBytes(KEY_BYTES_KEPT);
  private final WireInput input = new WireInput(new byte[0], 0, 0);

  KeySlot(RequestRows rows, Key key) {
    this.rows = rows;
    this.key = key;
    this.isPlain =
        key.terms().stream()
            .allMatch(term ->
                term instanceof Computation.Input(int column)
                    && rows.types().get(column) instanceof Type.Basic basic
                    && basic != Type.Basic.NODE);
  }

  /** Returns the slot of a validated row. */
  int of(RowBytes row) {
    if (!isPlain) {
      return CanonicalBytes.slot(key.of(rows.whole().row(input(row))));
    }
    canonical.clear();
    for (int i = 0; i < key.terms().size(); i++) {
      if (key.terms().get(i) instanceof Computation.Input(int column)
          && rows.types().get(column) instanceof Type.Basic type) {
        WireInput in = input(row);
        rows.whole().skip(in, 0, column);
        append(type, in);
      }
    }
    return CanonicalBytes.slot(canonical.array(), canonical.size());
  }

  private WireInput input(RowBytes row) {
    input.wrap(row.array(), row.size());
    return input;
  }

  /** Appends the length and the canonical bytes of a value. */
  private void append(Type.Basic type, WireInput in) {
    switch (type) {
      case INT -> {
        canonical.writeInt(Long.BYTES);
        canonical.writeLong(in.readLongLe() ^ Long.MIN_VALUE);
      }
      case BOOL -> {
        canonical.writeInt(1);
        canonical.writeByte(in.readUnsignedByte());
      }
      case STRING, BYTES -> {
        int length = in.readIntLe();
        canonical.writeInt(length);
        canonical.writeBytes(in.array(), in.position(), length);
      }
      case CLIENT -> {
        canonical.writeInt(2 * Long.BYTES);
        canonical.writeLong(in.readLong());
        canonical.writeLong(in.readLong());
      }
      case NODE -> throw new IllegalStateException("a node must be hashed as a decoded value");
    }
  }
}
