package dev.dedalus.planner.search;

import dev.dedalus.cost.Batching;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.cost.Waits;
import dev.dedalus.function.SlotFunction;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.RequestPaths;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.GeneratedNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The cost model of a placement, with or without shards (docs/internals/planner.md#cost-model).
 * Group 0 is the routers, and the parts follow in order.
 *
 * <p>The nodes of a group divide the work of requests, but not the cost of batches. For each batch
 * that reaches it, a node pays a step, an fsync of its own WAL, and its {@link Connections}.
 */
final class NodeGroups {

  /** The fixed cost of a step, in socket operations. */
  private static final double STEP = 4;

  /**
   * Each further shard in a step costs one socket operation for this many rules that derive rows
   * under load, because it evaluates its own ticks.
   */
  private static final double RULES_PER_OPERATION = 20;

  /** A request crosses the network three times each way. */
  private static final int HOPS = 6;

  private final Costs costs;
  private final List<Member> members;

  /**
   * What does not depend on the limits of the groups.
   *
   * @param callMicros the cost of HTTP on all routers
   * @param wholeMicros the work of all parts of the busiest component together, or of all routers
   * @param hops those of a request, with the added ones
   * @param waitMicros the time that a request spends in the network and in fsyncs
   */
  private record Costs(
      MachineProfile profile,
      Workload workload,
      int shards,
      Connections connections,
      List<GateTraffic> gates,
      double callMicros,
      double wholeMicros,
      int hops,
      double waitMicros) {}

  /**
   * A group.
   *
   * @param component the name of its cost factors
   * @param work that of its busiest node for each number of partitions, without skew
   * @param shardStep the cost of one shard's step, in socket operations
   * @param least its minimum number of partitions
   */
  private record Member(
      String component,
      PartLoad load,
      IntToDoubleFunction work,
      double shardStep,
      RequestKey bursts,
      int least,
      int most) {

    /** A group whose partitions have equal shares. */
    Member(String component, PartLoad load, RequestKey bursts, int most) {
      this(component, load, count -> load.instanceMicros() / count, 0, bursts, 1, most);
    }

    Member within(int fewest, int limit) {
      return new Member(component, load, work, shardStep, bursts, fewest, limit);
    }
  }

  private NodeGroups(Costs costs, List<Member> members) {
    this.costs = costs;
    this.members = members;
  }

  /** Returns the groups of a placement without shards, and without a limit on their sizes. */
  static NodeGroups of(
      Placement placement, Loads loads, PartitionLocality locality, PlanningProblem task) {
    return of(
        placement,
        1,
        loads,
        loads,
        locality::isAligned,
        part -> member(part, loads.part(part.name()), locality),
        task);
  }

  /** The ends of reliable channels are partitioned by their slots, which are few. */
  private static Member member(Part part, PartLoad load, PartitionLocality locality) {
    RequestKey bursts = locality.burstsOf(part.name());
    int most = locality.partitionsMax(part.name());
    if (part.rules().stream()
        .noneMatch(rule -> rule.rule().head().relation().startsWith(GeneratedNames.RELIABLE))) {
      return new Member(part.component(), load, bursts, most);
    }
    double[] shares =
        IntStream.rangeClosed(1, SlotFunction.SLOTS)
            .mapToDouble(SlotFunction::largestShare)
            .toArray();
    return new Member(
        part.component(),
        load,
        count -> load.instanceMicros() * shares[Math.min(count, shares.length) - 1],
        0,
        bursts,
        1,
        Math.min(most, SlotFunction.SLOTS));
  }

  /** Returns the groups for a number of shards. Only partitions with common shards are peers. */
  static NodeGroups ofShards(ShardLoads loads, int shards, PlanningProblem task) {
    Loads averaged = loads.averaged(shards);
    return of(
        loads.unsharded(),
        shards,
        averaged,
        loads.ofOneShard(),
        route -> !route.from().equals(Route.CLIENT) && !route.to().equals(Route.CLIENT),
        part ->
            new Member(
                part.component(),
                averaged.part(part.name()),
                count -> loads.busiestNode(part.name(), shards, count),
                Math.max(1, averaged.measured().activeRules(part.name()) / RULES_PER_OPERATION),
                RequestKey.REQUEST,
                1,
                shards),
        task);
  }

  private static NodeGroups of(
      Placement placement,
      int shards,
      Loads loads,
      Loads unsharded,
      Predicate<Route> isAligned,
      Function<Part, Member> member,
      PlanningProblem task) {
    List<Member> members = new ArrayList<>();
    members.add(
        new Member(
            CostFactors.ROUTER, loads.router(), RequestKey.REQUEST, MachineProfile.NODES_MAX));
    Map<String, Double> components = new HashMap<>();
    components.put(CostFactors.ROUTER, loads.router().instanceMicros());
    for (Part part : placement.parts()) {
      members.add(member.apply(part));
      components.merge(part.component(), unsharded.part(part.name()).instanceMicros(), Double::sum);
    }
    int hops = HOPS + RequestPaths.addedHops(placement);
    List<GateTraffic> gates = GateTraffic.of(placement, loads, task.profile());
    return new NodeGroups(
        new Costs(
            task.profile(),
            task.workload(),
            shards,
            new Connections(placement, loads, gates, isAligned, task.workload().clients()),
            gates,
            loads.callMicros(),
            Collections.max(components.values()),
            hops,
            task.workload().concurrency().isPresent() ? waitMicros(placement, hops, members) : 0),
        members);
  }

  private static double waitMicros(Placement placement, int hops, List<Member> members) {
    boolean logs = members.stream().anyMatch(member -> member.load().busiest().logged() > 0);
    return Waits.HOP_MICROS * hops
        + Waits.FSYNC_MICROS * ((logs ? 1 : 0) + RequestPaths.addedFsyncs(placement));
  }

  /** Limits the routers as the goals do, and each part that cannot be split to one partition. */
  NodeGroups within(Goals goals, List<Part> parts, Predicate<String> splittable) {
    List<Member> limited = new ArrayList<>();
    limited.add(members.getFirst().within(goals.routersMin(), goals.routersMax()));
    for (Part part : parts) {
      Member member = members.get(limited.size());
      limited.add(member.within(1, splittable.test(part.name()) ? member.most() : 1));
    }
    return new NodeGroups(costs, limited);
  }

  /** Returns the minimum number of partitions of each group. */
  List<Integer> least() {
    return members.stream().map(Member::least).toList();
  }

  /** Returns the maximum number of partitions of a group. */
  int most(int group) {
    return members.get(group).most();
  }

  /** Returns whether two groups have fewer peers if the size of one divides that of the other. */
  boolean areAligned(int group, int other) {
    return costs.connections().areAligned(group, other);
  }

  /** Returns the work of a group's busiest node, without the costs of batches and any factor. */
  double work(int group, int count) {
    return Math.min(count, costs.profile().skew()) * members.get(group).work().applyAsDouble(count);
  }

  /** Returns the costs with a number of routers, and of each part's partitions. */
  Sizing size(List<Integer> counts, GoalBounds bounds) {
    double spread = spread(counts);
    Batching batching = batching(spread);
    double burstGain = burstGain(counts, batching, spread);
    List<NodeLoad> loads = new ArrayList<>();
    double totalMicros = 0;
    double pathMicros = 0;
    int pods = 0;
    for (int group = 0; group < members.size(); group++) {
      Member member = members.get(group);
      int count = counts.get(group);
      NodeLoad load = load(group, counts, batching, group == 0 || count > 1 ? burstGain : 1);
      int nodes = count * member.load().instances();
      double calls = group == 0 ? costs.callMicros() : 0;
      double work = member.load().totalMicros() + calls + nodes * repeatedMicros(group, counts);
      loads.add(load);
      totalMicros += marginalFactor(group) * work + nodes * load.batchMicros();
      pathMicros += load.micros();
      pods += nodes;
    }
    // Little's law: a batch visits each group in turn, and its requests wait for all of it.
    double latencyMicros =
        costs.workload().concurrency().isEmpty()
            ? 0
            : (pathMicros * batching.requests() + costs.waitMicros()) / batching.inFlight();
    return new Sizing(
        bounds,
        costs.shards(),
        counts,
        loads,
        totalMicros,
        latencyMicros,
        batching.inFlight(),
        pods);
  }

  private Batching batching(double spread) {
    return Batching.of(costs.workload(), costs.profile(), spread, (double) costs.hops() / HOPS);
  }

  private NodeLoad load(int group, List<Integer> counts, Batching batching, double burstGain) {
    Member member = members.get(group);
    int count = counts.get(group);
    double operations =
        member.load().totalMicros() == 0
            ? 0
            : steps(member, count, batching)
                + costs.connections().operations(group, counts, batching);
    double logs =
        costs.profile().dividesFsyncs() ? 0 : Math.min(1, member.load().busiest().logged());
    double fsyncs = batching.chance(logs / count);
    double requests = Math.min(batching.requests() * burstGain, batching.inFlight());
    double work = work(group, count);
    if (group == 0) {
      work += Math.min(count, costs.profile().skew()) * costs.callMicros() / count;
    }
    work += repeatedMicros(group, counts) * (1 - Math.min(1, costs.profile().skew() / count));
    for (GateTraffic gate : costs.gates()) {
      work += gate.from() == group ? gate.broadcastMicros() * (counts.get(gate.to()) - 1) : 0;
    }
    MachineProfile prices = costs.profile();
    double batch = operations * prices.batchMicros() + fsyncs * prices.forceMicros();
    double workMicros = marginalFactor(group) * work;
    double batchMicros = prices.fixedFactor(member.component()) * batch / requests;
    for (GateTraffic gate : costs.gates()) {
      batchMicros +=
          gate.to() == group ? gate.joint().lostMicros(workMicros + batchMicros, batching) : 0;
    }
    return new NodeLoad(workMicros, batchMicros, operations / requests, fsyncs / requests);
  }

  private double marginalFactor(int group) {
    return costs.profile().marginalFactor(members.get(group).component());
  }

  /** Returns the cost of a node's step for a batch, in socket operations. */
  private double steps(Member member, int count, Batching batching) {
    double arrivals = Math.min(1, member.load().busiest().received());
    double steps = batching.chance(arrivals / count);
    double shardSteps =
        Math.ceilDiv(costs.shards(), count) * batching.chance(arrivals / costs.shards());
    return STEP * steps + member.shardStep() * Math.max(0, shardSteps - steps);
  }

  /** Returns the work that every partition behind a gate repeats. */
  private double repeatedMicros(int group, List<Integer> counts) {
    double micros = 0;
    for (GateTraffic gate : costs.gates()) {
      micros += gate.to() == group && counts.get(group) > 1 ? gate.replicatedMicros() : 0;
    }
    return Math.min(micros, members.get(group).load().instanceMicros());
  }

  /** Returns how much larger batches are because no partitioned part scatters a client's burst. */
  private double burstGain(List<Integer> counts, Batching batching, double spread) {
    RequestKey weakest = RequestKey.CLIENT;
    int partitions = 1;
    for (int group = 1; group < members.size(); group++) {
      RequestKey bursts = members.get(group).bursts();
      if (counts.get(group) > 1 && bursts.compareTo(weakest) < 0) {
        weakest = bursts;
      }
      partitions = Math.max(partitions, counts.get(group));
    }
    double burstRequests = batching.requests() / costs.connections().clients();
    // Partitions beyond the spread are idle, and gain nothing.
    return weakest.batchGain(Math.clamp(Math.min(burstRequests, spread), 1, partitions));
  }

  /** Returns the work of the busiest component, relative to that of the busiest node. */
  private double spread(List<Integer> counts) {
    double most = 0;
    for (int group = 0; group < members.size(); group++) {
      most = Math.max(most, members.get(group).work().applyAsDouble(counts.get(group)));
    }
    return most == 0 ? 1 : Math.max(1, costs.wholeMicros() / most);
  }

  /** Returns the load that a router may really have, if each of its batches reaches all nodes. */
  double routerMicrosMax(Sizing sizing) {
    Batching batching = batching(spread(sizing.counts()));
    double steps = steps(members.getFirst(), sizing.routers(), batching);
    double usual = steps + costs.connections().operations(0, sizing.counts(), batching);
    double most = steps + costs.connections().routerOperationsMax(sizing.counts(), batching);
    NodeLoad router = sizing.loads().getFirst();
    return router.micros() + (most / Math.max(1, usual) - 1) * router.batchMicros();
  }

  /** Whether more load makes a request cheaper for nodes, but hardly for routers. */
  boolean hasUncertainRouters() {
    return costs.callMicros() > 0 || costs.shards() > 1;
  }
}
