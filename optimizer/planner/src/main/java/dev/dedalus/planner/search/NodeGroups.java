package dev.dedalus.planner.search;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.cost.WaterFilling;
import dev.dedalus.cost.WaterFilling.Group;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * The routers and the parts of a placement as groups of nodes. The nodes of a group divide the cost
 * of messages, but not that of sockets. Each node reads from and writes to every peer, and with
 * more peers, fewer requests share a batch.
 *
 * <p>A faster plan has more outstanding requests, but they wait at more nodes that are equally
 * busy. If the busiest node has an eighth of the work, a batch is twice as large.
 *
 * <p>Partition keys can lower the number of peers and enlarge the batches ({@link
 * PartitionLocality}).
 */
final class NodeGroups {
  /** The connections of clients, which routers share, unless the workload states their number. */
  private static final int CLIENTS = 6;

  /** The reads and writes between routers and nodes that count in full. */
  private static final double ROUTER_SOCKETS = 4;

  /** The fixed cost of a step, in socket operations. */
  private static final double STEP = 4;

  /** The number of messages per request from which every batch contains some. */
  private static final double RARE = 1.0 / 8;

  private final MachineProfile profile;
  private final List<Member> members;
  private final List<GateLink> gates;

  /**
   * How many sockets a node of each group reads and writes for each partition of each other group.
   */
  private final double[][] sockets;

  /** Like {@link #sockets}, for aligned routes, which lead only to some partitions. */
  private final double[][] alignedSockets;

  private final PartitionLocality locality;

  /** The CPU time per request of all parts of the busiest component together, or of all routers. */
  private final double wholeMicros;

  /** The cost of HTTP on all routers. It does not change the batches between routers and nodes. */
  private final double callMicros;

  /**
   * A group.
   *
   * @param factor multiplies all its costs
   * @param least its minimum number of nodes
   */
  private record Member(PartLoad load, double factor, RequestKey bursts, int least, int most) {}

  /** A gate whose downstream group can have several partitions. */
  private record GateLink(int from, int to, GateTraffic traffic) {}

  /**
   * All channels from one group to another, which share a connection.
   *
   * @param isWithin whether it joins only parts of the same logical node
   */
  private record Link(int from, int to, boolean isWithin) {}

  private NodeGroups(
      MachineProfile profile,
      List<Member> members,
      List<GateLink> gates,
      double[][] sockets,
      double[][] alignedSockets,
      PartitionLocality locality,
      double wholeMicros,
      double callMicros) {
    this.callMicros = callMicros;
    this.alignedSockets = alignedSockets;
    this.locality = locality;
    this.wholeMicros = wholeMicros;
    this.profile = profile;
    this.members = members;
    this.gates = gates;
    this.sockets = sockets;
  }

  /** Returns the groups of a placement, without a limit on their sizes. */
  static NodeGroups of(
      Placement placement, Loads loads, MachineProfile profile, PartitionLocality locality) {
    List<Member> members = new ArrayList<>();
    members.add(
        new Member(
            loads.router(),
            loads.factors().of(CostFactors.ROUTER),
            RequestKey.REQUEST,
            1,
            WaterFilling.MOST));
    Map<String, Double> components = new HashMap<>();
    components.put(Route.CLIENT, loads.router().instanceMicros());
    for (Part part : placement.parts()) {
      PartLoad load = loads.part(part.name());
      members.add(
          new Member(
              load,
              loads.factors().of(part.name()),
              locality.burstsOf(part.name()),
              1,
              locality.partitionsMax(part.name())));
      components.merge(part.component(), load.instanceMicros(), Double::sum);
    }
    List<Route> routes = Routes.of(placement);
    List<Route> unaligned = routes.stream().filter(route -> !locality.isAligned(route)).toList();
    List<GateLink> gates = gates(placement, loads, profile);
    double[][] sockets = socketsBetween(members, links(placement, unaligned, gates, loads));
    double[][] aligned = socketsBetween(members, links(placement, routes, gates, loads));
    for (int group = 0; group < members.size(); group++) {
      for (int other = 0; other < members.size(); other++) {
        aligned[group][other] -= sockets[group][other];
      }
    }
    return new NodeGroups(
        profile,
        members,
        gates,
        sockets,
        aligned,
        locality,
        Collections.max(components.values()),
        loads.callMicros());
  }

  private static List<GateLink> gates(Placement placement, Loads loads, MachineProfile profile) {
    List<String> parts = placement.parts().stream().map(Part::name).toList();
    return placement.gates().stream()
        .filter(gate -> gate.delivery() != Gate.Delivery.ORDERED)
        .map(gate ->
            new GateLink(
                1 + parts.indexOf(gate.from()),
                1 + parts.indexOf(gate.to()),
                GateTraffic.of(placement, gate, loads, profile)))
        .toList();
  }

  private static double[][] socketsBetween(List<Member> members, SequencedMap<Link, Double> links) {
    double[][] sockets = new double[members.size()][members.size()];
    links.forEach((link, messages) -> {
      PartLoad from = members.get(link.from()).load();
      PartLoad to = members.get(link.to()).load();
      sockets[link.from()][link.to()] += sockets(link, messages, from, to);
      sockets[link.to()][link.from()] += sockets(link, messages, to, from);
    });
    return sockets;
  }

  /** Returns the messages per request on each link. */
  private static SequencedMap<Link, Double> links(
      Placement placement, List<Route> routes, List<GateLink> gates, Loads loads) {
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
    for (GateLink gate : gates) {
      links.merge(new Link(gate.from(), gate.to(), true), gate.traffic().exchanges(), Math::max);
      links.merge(new Link(gate.to(), gate.from(), true), gate.traffic().exchanges(), Math::max);
    }
    return links;
  }

  /**
   * Counts one socket for each active instance at the other end, or a fraction if messages are
   * rare.
   */
  private static double sockets(Link link, double messages, PartLoad here, PartLoad there) {
    double used = Math.min(1, messages * here.busiestPart() / RARE);
    return link.isWithin() ? used : used / there.busiestPart();
  }

  /** Limits the routers as the goals do, and each part that cannot be split to one partition. */
  NodeGroups within(Goals goals, List<Part> parts, Predicate<String> splittable) {
    List<Member> limited = new ArrayList<>();
    for (Member member : members) {
      int least = limited.isEmpty() ? goals.routersMin() : 1;
      int most =
          limited.isEmpty()
              ? goals.routersMax()
              : splittable.test(parts.get(limited.size() - 1).name()) ? member.most() : 1;
      limited.add(new Member(member.load(), member.factor(), member.bursts(), least, most));
    }
    return new NodeGroups(
        profile, limited, gates, sockets, alignedSockets, locality, wholeMicros, callMicros);
  }

  /** Returns the minimum number of nodes of each group. */
  List<Integer> least() {
    return members.stream().map(Member::least).toList();
  }

  /** Returns the groups with their socket costs at these sizes, the routers first. */
  List<Group> at(List<Integer> counts) {
    List<Group> groups = new ArrayList<>();
    double spread = spread(counts);
    double batchRequests = profile.outstanding() * Math.cbrt(spread);
    double burstGain = burstGain(counts, spread);
    for (int group = 0; group < members.size(); group++) {
      Member member = members.get(group);
      double gain = group == 0 || counts.get(group) > 1 ? burstGain : 1;
      double each = sockets(group, counts) * profile.batchMicros() / batchRequests / gain;
      double micros = member.load().instanceMicros() + each + (group == 0 ? callMicros : 0);
      for (GateLink gate : gates) {
        if (gate.from() == group) {
          micros += gate.traffic().broadcastMicros() * (counts.get(gate.to()) - 1);
        } else if (gate.to() == group && counts.get(group) > 1) {
          each = Math.min(micros, each + gate.traffic().replicatedMicros());
        }
      }
      groups.add(
          new Group(
              member.factor() * micros,
              member.factor() * each,
              profile.skew(),
              member.load().instances(),
              member.least(),
              member.most()));
    }
    return groups;
  }

  /** Returns how much larger batches are because no partitioned part scatters a client's burst. */
  private double burstGain(List<Integer> counts, double spread) {
    RequestKey weakest = RequestKey.CLIENT;
    int partitions = 1;
    for (int group = 1; group < members.size(); group++) {
      RequestKey bursts = members.get(group).bursts();
      if (counts.get(group) > 1 && bursts.compareTo(weakest) < 0) {
        weakest = bursts;
      }
      partitions = Math.max(partitions, counts.get(group));
    }
    double burstRequests = profile.outstanding() * spread / clients();
    // Partitions beyond the spread are idle, and gain nothing.
    return weakest.batchGain(Math.clamp(Math.min(burstRequests, spread), 1, partitions));
  }

  /**
   * Returns the load that a router may really have, if each of its batches reaches all its nodes.
   * HTTP needs a wider margin: more load makes a request cheaper for nodes, but not for routers.
   */
  double routerMicrosMax(List<Integer> counts) {
    Group routers = at(counts).getFirst();
    double margin = callMicros > 0 ? 1 / ShardCoefficients.ROUTER_LOAD_MAX : 1;
    double unused =
        operations(0, counts.getFirst(), counts::get) / Math.max(1, sockets(0, counts)) - 1;
    return margin * routers.load(counts.getFirst()) + unused * routers.eachMicros();
  }

  private double clients() {
    return locality.clients().orElse(CLIENTS);
  }

  /** Returns whether two groups have fewer peers if the size of one divides that of the other. */
  boolean areAligned(int group, int other) {
    return group != other && alignedSockets[group][other] > 0;
  }

  /**
   * Returns the ratio of the busiest component's work to the busiest node's, without socket
   * operations.
   */
  private double spread(List<Integer> counts) {
    double most = 0;
    for (int group = 0; group < members.size(); group++) {
      most = Math.max(most, members.get(group).load().instanceMicros() / counts.get(group));
    }
    return most == 0 ? 1 : wholeMicros / most;
  }

  /** Returns a node's socket operations for one batch, including the cost of its step. */
  private double sockets(int group, List<Integer> counts) {
    double toRouters = 0;
    double amongNodes = 0;
    for (int other = 0; other < members.size(); other++) {
      double unaligned = sockets[group][other] * counts.get(other);
      if (group == 0 || other == 0) {
        toRouters += unaligned;
      } else {
        amongNodes +=
            unaligned
                + alignedSockets[group][other]
                    * PartitionLocality.peers(counts.get(group), counts.get(other));
      }
    }
    return operations(group, counts.getFirst(), _ -> 0)
        + amongNodes
        + used(toRouters, ROUTER_SOCKETS);
  }

  /** Returns how many of some sockets a batch uses. Beyond a few, most are idle in each batch. */
  private static double used(double sockets, double few) {
    return Math.min(sockets, few * Math.cbrt(sockets / few));
  }

  /**
   * Returns the socket reads and writes of a node for a batch, including the cost of its step.
   *
   * @param peers for each group, the number of its partitions with which the node exchanges
   *     messages
   */
  double operations(int group, int routers, IntUnaryOperator peers) {
    if (members.get(group).load().totalMicros() == 0) {
      return 0;
    }
    double others = STEP + (group == 0 ? 2 * used(clients(), CLIENTS) / routers : 0);
    for (int other = 0; other < members.size(); other++) {
      others += sockets[group][other] * peers.applyAsInt(other);
    }
    return others;
  }
}
