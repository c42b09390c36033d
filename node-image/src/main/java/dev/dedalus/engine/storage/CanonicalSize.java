package dev.dedalus.engine.storage;

import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;

/**
 * Computes the length of a value's {@link CanonicalEncoder canonical bytes} without writing them.
 */
public final class CanonicalSize {
  private final BlobPool blobs;
  private final int[] handles;

  /** The length of a value whose strings and bytes are empty. */
  private final int bytesMin;

  private CanonicalSize(Type type, RowLayout layout, LeafCodec codec) {
    this.blobs = codec.blobs();
    this.handles = layout.handles();
    RowBytes empty = new RowBytes(0);
    CanonicalEncoder.of(type, codec).write(empty, new long[layout.width()], 0);
    this.bytesMin = empty.size();
  }

  /** Returns empty for a type with nodes or sets, whose lengths depend on their contents. */
  public static Optional<CanonicalSize> of(Type type, LeafCodec codec) {
    RowLayout layout = RowLayout.of(List.of(type));
    boolean varies =
        layout.leaves().stream()
            .anyMatch(leaf -> leaf.type() == Type.Basic.NODE || leaf.type() instanceof Type.SetOf);
    return varies ? Optional.empty() : Optional.of(new CanonicalSize(type, layout, codec));
  }

  /** Returns the length for the value whose leaves start at an offset. */
  public long of(long[] cells, int from) {
    long bytes = bytesMin;
    for (int leaf : handles) {
      bytes += blobs.length((int) cells[from + leaf]);
    }
    return bytes;
  }
}
