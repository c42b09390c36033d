package dev.dedalus.engine.io;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.NodeDictionary;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Component;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.Transport;
import dev.dedalus.transport.tls.PeerNames;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The routing table of one relation. It precomputes {@link Routing} as peer numbers, which are
 * looked up by a message's location and partition key.
 */
public final class Destinations {
  /** The node itself. */
  static final int SELF = -1;

  private static final int[] NOBODY = {};

  private static final int UNKNOWN = -2;

  private final Transport network;
  private final int routers;
  private final int[] routerNumbers = new int[HomeRouter.ROUTERS_MAX];
  private final List<String> names = new ArrayList<>();
  private final int[] numbers;

  /**
   * Indexed by {@link NodeDictionary#component}; null if that component does not read the relation.
   */
  private final @Nullable Readers[] readers;

  /** The nodes of a component that read the relation. */
  private static final class Readers {
    /** By instance and partition. */
    private final int[][][] targets;

    /** Null if every partition receives every row. */
    private final @Nullable PartitionKeyHasher key;

    Readers(int[][][] targets, @Nullable PartitionKeyHasher key) {
      this.targets = targets;
      this.key = key;
    }
  }

  /**
   * Builds the routing table of a relation.
   *
   * @param columns the layout of its rows
   */
  Destinations(
      NetworkContext wire, Routing routing, String relation, RowLayout columns, LeafCodec codec) {
    Placement placement = wire.placement();
    this.network = wire.network();
    this.routers = wire.routers();
    Arrays.fill(routerNumbers, UNKNOWN);
    readers = new Readers[placement.program().components().size() + 1];
    for (Component component : placement.program().components()) {
      routing
          .reader(component.name(), relation)
          .ifPresent(reader -> {
            int[][][] targets =
                component.nodes().stream()
                    .map(node -> targets(reader, node, wire, relation))
                    .toArray(int[][][]::new);
            PartitionKeyHasher key =
                isByKey(reader, relation)
                    ? new PartitionKeyHasher(
                        columns, key(reader, relation, columns.types().size()), codec)
                    : null;
            long first = codec.nodes().of(new NodeValue(component.name(), 0));
            readers[NodeDictionary.component(first)] = new Readers(targets, key);
          });
    }
    numbers = new int[names.size()];
    Arrays.fill(numbers, UNKNOWN);
  }

  /**
   * Returns the recipient for each partition if rows are routed by key. Otherwise returns one list:
   * the partition that hosts the sender's shard, or all partitions for a broadcast.
   */
  private int[][] targets(Part reader, NodeValue node, NetworkContext wire, String relation) {
    IntStream partitions =
        reader.distribution() instanceof Distribution.ByShard
            ? IntStream.of(wire.shard().partition(reader.partitions()))
            : IntStream.range(0, reader.partitions());
    int[] all =
        partitions
            .mapToObj(at -> new PhysicalNode(reader.name(), reader.component(), node.ordinal(), at))
            .mapToInt(target -> target.equals(wire.self()) ? SELF : add(target))
            .toArray();
    return isByKey(reader, relation)
        ? Arrays.stream(all).mapToObj(target -> new int[] {target}).toArray(int[][]::new)
        : new int[][] {all};
  }

  private int add(PhysicalNode target) {
    names.add(target.name());
    return names.size() - 1;
  }

  /** Whether each row goes to one of several partitions. */
  public static boolean isByKey(Part reader, String relation) {
    return reader.partitions() > 1
        && switch (reader.distribution()) {
          case Distribution.Single _, Distribution.ByShard _ -> false;
          case Distribution.Any _ -> true;
          case Distribution.ByKey byKey -> byKey.keys().containsKey(relation);
        };
  }

  /** Returns the partition key of a relation that has the given number of columns. */
  public static Key key(Part reader, String relation, int columns) {
    Key whole = Key.ofColumns(IntStream.range(0, columns).boxed().toList());
    return reader.distribution() instanceof Distribution.ByKey byKey
        ? byKey.keys().getOrDefault(relation, whole)
        : whole;
  }

  /** Returns the recipients of a row, each {@link #SELF} or an argument for {@link #peer}. */
  int[] of(long location, long[] cells, int from) {
    Readers found = readers[NodeDictionary.component(location)];
    if (found == null || Integer.compareUnsigned((int) location, found.targets.length) >= 0) {
      return NOBODY;
    }
    int[][] partitions = found.targets[(int) location];
    return found.key == null
        ? partitions[0]
        : partitions[CanonicalBytes.partition(found.key.slot(cells, from), partitions.length)];
  }

  /** Returns the network's number for a peer, which is looked up on first use. */
  int peer(int target) {
    if (numbers[target] == UNKNOWN) {
      numbers[target] = network.number(names.get(target));
    }
    return numbers[target];
  }

  /** Returns the network's number for the home router of a session. */
  int router(long high, long low) {
    int router = HomeRouter.of(new ClientValue(high, low), routers);
    if (routerNumbers[router] == UNKNOWN) {
      routerNumbers[router] = network.number(PeerNames.router(router));
    }
    return routerNumbers[router];
  }
}
