package dev.dedalus.router.request;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;

/** Computes the shard of a request from its encoded fields, as {@link Shard#ofKey} defines it. */
final class ShardKeys {
  private static final int ROW_BYTES_KEPT = 64 * 1024;

  private final int shards;

  /** The keys by request number; empty if a request has none. */
  private final KeySlot[] keys;

  private final RowBytes row = new RowBytes(ROW_BYTES_KEPT);

  ShardKeys(Placement placement, List<RequestType> entries) {
    this.shards = placement.shards();
    this.keys =
        entries.stream()
                .anyMatch(entry ->
                    placement.program().sharding().requestKey(entry.request().relation()).isEmpty())
            ? new KeySlot[0]
            : entries.stream().map(entry -> key(placement, entry)).toArray(KeySlot[]::new);
  }

  private static KeySlot key(Placement placement, RequestType entry) {
    int column =
        placement.program().sharding().requestKey(entry.request().relation()).orElseThrow();
    return new KeySlot(entry.rows(), Key.ofColumns(List.of(column)));
  }

  /** Returns a hash of a request's key, or of all its fields if the program has no keys. */
  long hash(InFlightRequest request) {
    return keys.length == 0 ? request.digest() : keys[request.entry().number()].of(request.row());
  }

  /** Returns the index of a request's shard, without consuming the fields. */
  int of(RequestType entry, ClientValue client, WireInput fields) {
    if (shards == 1) {
      return 0;
    }
    int from = fields.position();
    int end = from + fields.left();
    row.clear();
    // Neither id nor low can be the key.
    entry.rows().write(row, client, 0, 0, fields);
    fields.between(from, end);
    return CanonicalBytes.partition(keys[entry.number()].of(row), shards);
  }
}
