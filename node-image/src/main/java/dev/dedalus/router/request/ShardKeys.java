package dev.dedalus.router.request;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.KeyRangeSamples;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the shard of a request from its encoded fields, as {@link Shard#ofKey} defines it. */
final class ShardKeys {
  private static final int ROW_BYTES_KEPT = 64 * 1024;

  private final int shards;

  /** The keys by request number; null for a request that has none. */
  private final @Nullable KeySlot[] keys;

  private final RowBytes row = new RowBytes(ROW_BYTES_KEPT);

  ShardKeys(Placement placement, List<RequestType> entries) {
    this.shards = placement.shards();
    this.keys = new KeySlot[entries.size()];
    for (RequestType entry : entries) {
      placement
          .program()
          .sharding()
          .requestKey(entry.request().relation())
          .ifPresent(column ->
              keys[entry.number()] = new KeySlot(entry.rows(), Key.ofColumns(List.of(column))));
    }
  }

  /** Returns a hash of a request's key, or of all its fields if it has none. */
  long hash(InFlightRequest request) {
    KeySlot key = keys[request.entry().number()];
    return key == null ? request.digest() : key.of(request.row());
  }

  /** Counts a request by its key, if it has one and belongs to the sample. */
  void sample(InFlightRequest request, KeyRangeSamples samples) {
    KeySlot key = keys[request.entry().number()];
    if (key != null && samples.advance()) {
      samples.add(key.of(request.row()));
    }
  }

  /** Returns the index of a request's shard, without consuming the fields. */
  int of(RequestType entry, WireInput fields) {
    KeySlot key = shards == 1 ? null : keys[entry.number()];
    if (key == null) {
      return 0;
    }
    int from = fields.position();
    int end = from + fields.left();
    row.clear();
    // The session, the id and low cannot be the key.
    entry.rows().write(row, ClientValue.NOBODY, 0, 0, fields);
    fields.between(from, end);
    return CanonicalBytes.partition(key.of(row), shards);
  }
}
