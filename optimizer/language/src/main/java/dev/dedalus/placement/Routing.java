package dev.dedalus.placement;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The routing function: (relation, logical address, row) to a physical node. Applied when a message
 * is sent only.
 */
public final class Routing {
  private final Map<String, Map<String, Part>> readers = new HashMap<>();
  private final Map<String, Integer> instances = new HashMap<>();
  private final int shards;

  /** Prepares the routes of a placement. */
  public Routing(Placement placement) {
    this.shards = placement.shards();
    for (Part part : placement.parts()) {
      instances.put(part.component(), placement.program().component(part.component()).instances());
      for (var rule : part.rules()) {
        for (String relation : rule.literals().stream().map(read -> read.relation()).toList()) {
          boolean arrival =
              placement.relation(part.component(), relation).filter(r -> r.isArrival()).isPresent();
          if (arrival) {
            readers
                .computeIfAbsent(part.component(), component -> new HashMap<>())
                .put(relation, part);
          }
        }
      }
    }
  }

  /** The part of a component whose rules read a relation that arrives. */
  public Optional<Part> reader(String component, String relation) {
    return Optional.ofNullable(readers.getOrDefault(component, Map.of()).get(relation));
  }

  /**
   * Where a message goes: to one node, or to every partition of a logical one.
   *
   * @return empty where nobody reads it: {@code nobody}, an instance that does not exist, a
   *     component without a reader
   */
  public List<PhysicalNode> route(String relation, NodeValue location, Row row) {
    return route(relation, location, row, Shard.WHOLE);
  }

  /** Like {@link #route(String, NodeValue, Row)}, for a message of a given shard. */
  public List<PhysicalNode> route(String relation, NodeValue location, Row row, Shard shard) {
    if (shard.count() != shards) {
      throw new IllegalArgumentException(shard + " is not one of " + shards + " shards");
    }
    Map<String, Part> ofComponent = readers.get(location.component());
    Part part = ofComponent == null ? null : ofComponent.get(relation);
    if (part == null
        || location.ordinal() < 0
        || location.ordinal() >= instances.getOrDefault(location.component(), 0)) {
      return List.of();
    }
    IntStream partitions =
        shards == 1
            ? partitions(part, relation, row)
            : IntStream.of(shard.partition(part.partitions()));
    return partitions
        .mapToObj(partition ->
            new PhysicalNode(part.name(), part.component(), location.ordinal(), partition))
        .toList();
  }

  /** Which partitions of a part have a row: of what arrives, or of what they carry. */
  public static IntStream partitions(Part part, String relation, Row row) {
    return switch (part.distribution()) {
      case Distribution.ByShard _ ->
          throw new IllegalArgumentException("the shard selects the partition of " + part.name());
      case Distribution.Single ignored -> IntStream.of(0);
      case Distribution.Any ignored when part.partitions() == 1 -> IntStream.of(0);
      case Distribution.Any ignored ->
          IntStream.of(partition(CanonicalBytes.slot(row.values()), part));
      case Distribution.ByKey byKey -> {
        Key key = byKey.keys().get(relation);
        yield key == null
            ? IntStream.range(0, part.partitions())
            : IntStream.of(partition(CanonicalBytes.slot(key.of(row)), part));
      }
    };
  }

  private static int partition(int slot, Part part) {
    return CanonicalBytes.partition(slot, part.partitions());
  }
}
