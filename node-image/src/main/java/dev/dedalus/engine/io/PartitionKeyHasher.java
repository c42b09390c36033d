package dev.dedalus.engine.io;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.storage.CanonicalEncoder;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Key;
import dev.dedalus.transport.RowBytes;
import java.util.List;

/** Computes the hash slot of a row's partition key directly from its leaves. */
final class PartitionKeyHasher {
  private final TermWriter[] terms;
  private final RowBytes bytes = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);

  /** Appends one element of the key of a row. */
  private interface TermWriter {
    void write(RowBytes out, long[] cells, int from);
  }

  PartitionKeyHasher(RowLayout columns, Key key, LeafCodec codec) {
    this.terms =
        key.terms().stream().map(term -> writer(term, columns, codec)).toArray(TermWriter[]::new);
  }

  private static TermWriter writer(Computation of, RowLayout columns, LeafCodec codec) {
    PartitionKeyTerm term = PartitionKeyTerm.of(of, columns, codec);
    CanonicalEncoder value = CanonicalEncoder.of(term.type, codec);
    if (of instanceof Computation.Input(int column)) {
      int first = columns.offsets().get(column);
      return (out, cells, from) -> value.writeElement(out, cells, from + first);
    }
    byte[] none = CanonicalBytes.ofKey(List.of(Key.NONE));
    return (out, cells, from) -> {
      if (term.compute(cells, from)) {
        value.writeElement(out, term.value, 0);
      } else {
        out.writeBytes(none, 0, none.length);
      }
    };
  }

  /** The slot of a row. */
  int slot(long[] cells, int from) {
    bytes.clear();
    for (TermWriter term : terms) {
      term.write(bytes, cells, from);
    }
    return CanonicalBytes.slot(bytes.array(), bytes.size());
  }
}
