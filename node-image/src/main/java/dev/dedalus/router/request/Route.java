package dev.dedalus.router.request;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.io.Destinations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The destinations of one request type: the decisions of {@link Routing}, precomputed for encoded
 * rows.
 */
final class Route {
  /** For each instance, the links to all its partitions, or to all its shards. */
  private final List<List<NodeLinks.Link>> ways = new ArrayList<>();

  /** For each instance, a list with one link for each partition, or for each shard. */
  private final List<List<List<NodeLinks.Link>>> single = new ArrayList<>();

  /** The partition key, or null if every partition receives every row. */
  private final @Nullable KeySlot key;

  private final boolean isSharded;

  Route(RequestType entry, Routing routing, int shards, NodeLinks nodes) {
    this.isSharded = shards > 1;
    String relation = entry.request().relation();
    Optional<Part> reader = routing.reader(entry.request().component(), relation);
    for (int instance = 0; instance < entry.instances(); instance++) {
      List<NodeLinks.Link> all = new ArrayList<>();
      if (reader.isPresent()) {
        Part part = reader.get();
        for (int i = 0; i < (isSharded ? shards : part.partitions()); i++) {
          int partition = isSharded ? new Shard(i, shards).partition(part.partitions()) : i;
          PhysicalNode node = new PhysicalNode(part.name(), part.component(), instance, partition);
          all.add(nodes.to(node, relation, isSharded ? i : 0));
        }
      }
      ways.add(all);
      single.add(all.stream().map(List::of).toList());
    }
    boolean isByKey =
        !isSharded && reader.isPresent() && Destinations.isByKey(reader.get(), relation);
    this.key =
        isByKey
            ? new KeySlot(
                entry.rows(), Destinations.key(reader.get(), relation, entry.rows().types().size()))
            : null;
  }

  /** Returns the links to the nodes of an instance that receive a request; empty if none does. */
  List<NodeLinks.Link> of(InFlightRequest request, int instance) {
    if (isSharded && !ways.get(instance).isEmpty()) {
      return single.get(instance).get(request.shard());
    }
    KeySlot slot = key;
    if (slot == null) {
      return ways.get(instance);
    }
    List<List<NodeLinks.Link>> partitions = single.get(instance);
    return partitions.get(CanonicalBytes.partition(slot.of(request.row()), partitions.size()));
  }
}
