package dev.dedalus.query;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Passes on each row once. It retains 128 bits of the SHA-256 of each row. */
public final class DistinctRows implements TableSource.Sink {
  private static final int ENTRY_BYTES = 80;
  private final Set<UUID> seen = new HashSet<>();
  private final TableSource.Sink next;
  private final long bytesMax;

  public DistinctRows(TableSource.Sink next, long bytesMax) {
    this.next = next;
    this.bytesMax = bytesMax;
  }

  @Override
  public void add(Row row) throws IOException {
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(CanonicalBytes.ofKey(row.values())));
    if (seen.add(new UUID(hash.getLong(), hash.getLong()))) {
      Query.requireMemory((long) seen.size() * ENTRY_BYTES, bytesMax);
      next.add(row);
    }
  }
}
