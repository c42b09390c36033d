package dev.dedalus.plan.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.cost.WaterFilling;
import dev.dedalus.cost.WaterFilling.Group;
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
 * The routers and the parts of a placement as groups of nodes. What its messages cost a node is
 * divided by the number of nodes; what its sockets cost is not: it reads from and writes to each
 * node of the other side, and the more of these there are, the fewer requests share a batch.
 *
 * <p>A plan that can take more requests has more under way, but they also wait at more nodes that
 * are as busy as each other: where the busiest node has an eighth of the work, a batch is twice as
 * large.
 */
final class NodeGroups {
  /** Connections of clients, which routers share. */
  private static final double CLIENTS = 6;

  /** What a step costs whatever it holds, in reads and writes. */
  private static final double STEP = 4;

  /** Messages for a request from which on every batch has some. */
  private static final double RARE = 1.0 / 8;

  private final MachineProfile profile;
  private final List<Member> members;

  /**
   * How many sockets a node of each group reads and writes for each partition of each other group.
   */
  private final double[][] sockets;

  /** What a request costs all parts of the busiest component together, or all routers. */
  private final double wholeMicros;

  /**
   * A group.
   *
   * @param least how many nodes it may have
   */
  private record Member(PartLoad load, int least, int most) {}

  /**
   * All channels from one group to another: they share a connection.
   *
   * @param isWithin whether it joins parts of one logical node, not of any two
   */
  private record Link(int from, int to, boolean isWithin) {}

  private NodeGroups(
      MachineProfile profile, List<Member> members, double[][] sockets, double wholeMicros) {
    this.wholeMicros = wholeMicros;
    this.profile = profile;
    this.members = members;
    this.sockets = sockets;
  }

  /** Those of a placement; each may have as many nodes as there can be. */
  static NodeGroups of(Placement placement, Loads loads, MachineProfile profile) {
    List<Member> members = new ArrayList<>();
    members.add(new Member(loads.router(), 1, WaterFilling.MOST));
    Map<String, Double> components = new HashMap<>();
    components.put(Route.CLIENT, loads.router().instanceMicros());
    for (Part part : placement.parts()) {
      PartLoad load = loads.part(part.name());
      members.add(new Member(load, 1, WaterFilling.MOST));
      components.merge(part.component(), load.instanceMicros(), Double::sum);
    }
    double[][] sockets = new double[members.size()][members.size()];
    links(placement, loads)
        .forEach((link, messages) -> {
          PartLoad from = members.get(link.from()).load();
          PartLoad to = members.get(link.to()).load();
          sockets[link.from()][link.to()] += sockets(link, messages, from, to);
          sockets[link.to()][link.from()] += sockets(link, messages, to, from);
        });
    return new NodeGroups(profile, members, sockets, Collections.max(components.values()));
  }

  /** How many messages a request causes on each link. */
  private static SequencedMap<Link, Double> links(Placement placement, Loads loads) {
    List<String> names = new ArrayList<>(List.of(Route.CLIENT));
    placement.parts().forEach(part -> names.add(part.name()));
    SequencedMap<Link, Double> links = new LinkedHashMap<>();
    for (Route route : Routes.of(placement)) {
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
    return links;
  }

  /** One for each instance at the other end that is at work; less where messages are rare. */
  private static double sockets(Link link, double messages, PartLoad here, PartLoad there) {
    double used = Math.min(1, messages * here.busiestPart() / RARE);
    return link.isWithin() ? used : used / there.busiestPart();
  }

  /**
   * The same with as many routers as goals allow, and one partition where a part has to stay whole.
   */
  NodeGroups within(Goals goals, List<Part> parts, Predicate<String> splittable) {
    List<Member> limited = new ArrayList<>();
    for (Member member : members) {
      int least = limited.isEmpty() ? goals.routersMin() : 1;
      int most =
          limited.isEmpty()
              ? goals.routersMax()
              : splittable.test(parts.get(limited.size() - 1).name()) ? WaterFilling.MOST : 1;
      limited.add(new Member(member.load(), least, most));
    }
    return new NodeGroups(profile, limited, sockets, wholeMicros);
  }

  /** The fewest nodes that each group may have. */
  List<Integer> least() {
    return members.stream().map(Member::least).toList();
  }

  /** Each group with what sockets cost a node if there are so many nodes; routers first. */
  List<Group> at(List<Integer> counts) {
    List<Group> groups = new ArrayList<>();
    double batchRequests = profile.outstanding() * Math.cbrt(spread(counts));
    for (int group = 0; group < members.size(); group++) {
      Member member = members.get(group);
      double each = sockets(group, counts) * profile.batchMicros() / batchRequests;
      groups.add(
          new Group(
              member.load().instanceMicros() + each,
              each,
              profile.skew(),
              member.load().instances(),
              member.least(),
              member.most()));
    }
    return groups;
  }

  /** How many times as much the busiest component does as the busiest node, sockets aside. */
  private double spread(List<Integer> counts) {
    double most = 0;
    for (int group = 0; group < members.size(); group++) {
      most = Math.max(most, members.get(group).load().instanceMicros() / counts.get(group));
    }
    return most == 0 ? 1 : wholeMicros / most;
  }

  /** Reads and writes of a node for a batch, with its step. */
  private double sockets(int group, List<Integer> counts) {
    return operations(group, counts.getFirst(), counts::get);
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
    double others = STEP + (group == 0 ? 2 * CLIENTS / routers : 0);
    for (int other = 0; other < members.size(); other++) {
      others += sockets[group][other] * peers.applyAsInt(other);
    }
    return others;
  }
}
