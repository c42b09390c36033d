package dev.dedalus.router.service;

import dev.dedalus.courier.ServerLinks;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Encodes a router's messages to the servers of a service, and drops those that cannot leave now.
 */
final class ServerChannels {
  private static final int ROW_BYTES_KEPT = 64 * 1024;

  private final Placement placement;
  private final NodeLinks nodes;
  private final RequestPath path;
  private final Map<String, RowCodec> codecs = new HashMap<>();
  private final Map<Destination, List<NodeLinks.Link>> links = new HashMap<>();
  private final RowBytes row = new RowBytes(ROW_BYTES_KEPT);

  private record Destination(String channel, int shard) {}

  ServerChannels(Placement placement, NodeLinks nodes, RequestPath path) {
    this.placement = placement;
    this.nodes = nodes;
    this.path = path;
  }

  /** Returns the links of a session, which receives the replies. */
  ServerLinks of(ClientValue session) {
    return (shard, server, channel, columns) ->
        send(
            new Destination(channel, shard),
            server,
            Row.of(Stream.concat(Stream.of(session), columns.stream()).toList()));
  }

  private void send(Destination to, int server, Row message) {
    WireInput bytes = codecs.computeIfAbsent(to.channel(), this::codec).bytes(message);
    row.writeBytes(bytes.array(), bytes.position(), bytes.left());
    List<NodeLinks.Link> servers = links.computeIfAbsent(to, this::servers);
    for (NodeLinks.Link link : server == ServerLinks.ALL ? servers : List.of(servers.get(server))) {
      if (link.isOpen() && !path.isForwarding()) {
        link.send(row);
      }
    }
    row.clear();
  }

  private RowCodec codec(String channel) {
    return new RowCodec(
        placement.program().global(channel).columns().stream().map(Relation.Column::type).toList(),
        new LinkedHashMap<>());
  }

  private List<NodeLinks.Link> servers(Destination to) {
    Component component = placement.program().components().getFirst();
    Part part = new Routing(placement).reader(component.name(), to.channel()).orElseThrow();
    int partition = new Shard(to.shard(), placement.shards()).partition(part.partitions());
    return IntStream.range(0, component.instances())
        .mapToObj(server ->
            nodes.to(
                new PhysicalNode(part.name(), component.name(), server, partition),
                to.channel(),
                to.shard()))
        .toList();
  }
}
