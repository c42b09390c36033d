package dev.dedalus.planner.search;

import dev.dedalus.cost.Batching;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The sockets that a node reads and writes for one batch of requests. Group 0 is the routers, and
 * the parts follow in order.
 */
final class Connections {

  /** The connections of clients, which routers share, unless the workload states their number. */
  static final int CLIENTS = 6;

  /** The reads and writes between routers and nodes that count in full. */
  private static final double ROUTER_SOCKETS = 4;

  private final List<List<Peer>> peers = new ArrayList<>();
  private final double clients;

  /**
   * All channels from one group to another, which share a connection.
   *
   * @param isWithin whether it joins only parts of the same logical node
   */
  private record Link(int from, int to, boolean isWithin) {}

  /**
   * One end of a link.
   *
   * @param instances the active instances at the other end
   * @param messages for each request, between the busiest instance here and one instance there
   * @param aligned those of the messages that lead only to the partitions with the same keys
   */
  private record Peer(int group, double instances, double messages, double aligned) {}

  /** Counts the messages on each link of a placement. */
  Connections(
      Placement placement,
      Loads loads,
      List<GateTraffic> gates,
      Predicate<Route> isAligned,
      OptionalInt clients) {
    this.clients = clients.orElse(CLIENTS);
    List<PartLoad> groups = new ArrayList<>(List.of(loads.router()));
    placement.parts().forEach(part -> groups.add(loads.part(part.name())));
    groups.forEach(_ -> peers.add(new ArrayList<>()));
    List<Route> routes = Routes.of(placement);
    Map<Link, Double> scattered =
        links(placement, routes.stream().filter(isAligned.negate()).toList(), gates, loads);
    links(placement, routes, gates, loads)
        .forEach((link, messages) -> {
          double aligned = Math.max(0, messages - scattered.getOrDefault(link, 0.0));
          connect(link.from(), link.to(), groups, link.isWithin(), messages, aligned);
          connect(link.to(), link.from(), groups, link.isWithin(), messages, aligned);
        });
  }

  private void connect(
      int here,
      int there,
      List<PartLoad> groups,
      boolean isWithin,
      double messages,
      double aligned) {
    double instances = isWithin ? 1 : 1 / groups.get(there).busiestPart();
    double share = groups.get(here).busiestPart() / instances;
    if (messages > 0) {
      peers.get(here).add(new Peer(there, instances, share * messages, share * aligned));
    }
  }

  /** Returns the messages per request on each link. */
  private static SequencedMap<Link, Double> links(
      Placement placement, List<Route> routes, List<GateTraffic> gates, Loads loads) {
    List<String> names = new ArrayList<>(List.of(Route.CLIENT));
    placement.parts().forEach(part -> names.add(part.name()));
    SequencedMap<Link, Double> links = new LinkedHashMap<>();
    for (Route route : routes) {
      int from = Math.max(0, names.indexOf(route.from()));
      int to = Math.max(0, names.indexOf(route.to()));
      boolean isWithin =
          placement.generated().containsKey(route.relation())
              && from * to > 0
              && placement
                  .part(route.from())
                  .component()
                  .equals(placement.part(route.to()).component());
      double messages = loads.measured().messages(route.from(), route.relation());
      links.merge(new Link(from, to, isWithin), messages, Double::sum);
    }
    // Batches and markers go downstream. Acknowledgements and barrier requests come back.
    for (GateTraffic gate : gates) {
      links.merge(new Link(gate.from(), gate.to(), true), gate.exchanges(), Math::max);
      links.merge(new Link(gate.to(), gate.from(), true), gate.exchanges(), Math::max);
    }
    return links;
  }

  double clients() {
    return clients;
  }

  /** Returns whether two groups have fewer peers if the size of one divides that of the other. */
  boolean areAligned(int group, int other) {
    return group != other
        && peers.get(group).stream().anyMatch(peer -> peer.group() == other && peer.aligned() > 0);
  }

  /** Returns the operations of a node for a batch. Of many sockets at routers, most are idle. */
  double operations(int group, List<Integer> counts, Batching batching) {
    double toRouters = 0;
    double amongNodes = 0;
    for (Peer peer : peers.get(group)) {
      if (group == 0 || peer.group() == 0) {
        toRouters += sockets(group, peer, counts, batching);
      } else {
        amongNodes += sockets(group, peer, counts, batching);
      }
    }
    return ofClients(group, counts, batching) + amongNodes + used(toRouters, ROUTER_SOCKETS);
  }

  /** Returns the operations of a router for a batch if none of its sockets to nodes is idle. */
  double routerOperationsMax(List<Integer> counts, Batching batching) {
    return ofClients(0, counts, batching)
        + peers.getFirst().stream().mapToDouble(peer -> sockets(0, peer, counts, batching)).sum();
  }

  private double ofClients(int group, List<Integer> counts, Batching batching) {
    return group == 0
        ? 2 * used(clients * batching.chance(1 / clients), CLIENTS) / counts.getFirst()
        : 0;
  }

  private static double sockets(int group, Peer peer, List<Integer> counts, Batching batching) {
    int own = counts.get(group);
    int all = counts.get(peer.group());
    double scattered = (peer.messages() - peer.aligned()) / own / all;
    double near = peer.aligned() == 0 ? 0 : PartitionLocality.peers(own, all);
    double ofNear = near == 0 ? 0 : batching.chance(scattered + peer.aligned() / own / near);
    return peer.instances() * ((all - near) * batching.chance(scattered) + near * ofNear);
  }

  private static double used(double sockets, double few) {
    return Math.min(sockets, few * StrictMath.cbrt(sockets / few));
  }
}
