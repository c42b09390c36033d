package dev.dedalus.query;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Merges the partitions' rows of one of the {@link LocalWatermarks}, for each logical node. */
public final class HighestRows implements TableSource.Sink {
  private static final int ENTRY_BYTES = 300;

  private final Map<List<Value>, Row> highest = new LinkedHashMap<>();
  private final Relation.Register register;
  private final long bytesMax;
  private long largestRowBytes;

  public HighestRows(QueryTable table, Relation.Register stored, long bytesMax) {
    this.register =
        table.isPerNode()
            ? new Relation.Register(
                Stream.concat(Stream.of(0), stored.key().stream().map(column -> column + 1))
                    .toList(),
                stored.value() + 1,
                stored.max())
            : stored;
    this.bytesMax = bytesMax;
  }

  @Override
  public void add(Row row) throws QueryException {
    LocalWatermarks.offer(register, row, highest);
    largestRowBytes = Math.max(largestRowBytes, CanonicalBytes.ofKey(row.values()).length);
    Query.requireMemory(highest.size() * (ENTRY_BYTES + largestRowBytes), bytesMax);
  }

  /** Passes on the result, after the rows of all partitions have been added. */
  public void writeTo(TableSource.Sink next) throws IOException {
    for (Row row : highest.values()) {
      next.add(row);
    }
  }
}
