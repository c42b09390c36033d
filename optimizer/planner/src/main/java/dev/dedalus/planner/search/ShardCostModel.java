package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.ShardCoefficients.BATCH_GROWTH;
import static dev.dedalus.planner.search.ShardCoefficients.NODE_WORK;
import static dev.dedalus.planner.search.ShardCoefficients.ROUTER_WORK;
import static dev.dedalus.planner.search.ShardCoefficients.RULES_PER_OPERATION;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Predicts the CPU time per request on the nodes of a sharded plan (docs/internals/planner.md).
 *
 * <p>A node does the work of the shards that it hosts. For each batch it also pays one step, one
 * fsync, a fixed cost for each hosted shard, and a socket operation for each peer. Its peers are
 * all routers, and those partitions of other components whose shards overlap its own.
 *
 * <p>A group is the routers (index 0) or a component (from 1, in program order).
 */
public final class ShardCostModel {
  private final ShardLoads loads;
  private final MachineProfile profile;
  private final List<Part> parts;
  private final NodeGroups links;
  private final double unshardedMicros;

  private ShardCostModel(ShardLoads loads, MachineProfile profile, Workload workload) {
    this.loads = loads;
    this.profile = profile;
    this.parts = loads.unsharded().parts();
    this.links =
        NodeGroups.of(
            loads.unsharded(),
            loads.averaged(),
            profile,
            PartitionLocality.of(loads.unsharded(), workload));
    this.unshardedMicros =
        IntStream.rangeClosed(0, parts.size())
            .mapToDouble(group -> work(group, 1, 1))
            .max()
            .orElse(0);
  }

  /**
   * Simulates the problem's program.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static ShardCostModel measure(PlanningProblem task) {
    return new ShardCostModel(ShardLoads.measure(task), task.profile(), task.workload());
  }

  /** Returns the loads of one shard that receives all requests. */
  public Loads ofOneShard() {
    return loads.ofOneShard();
  }

  /** Returns the work of a part's busiest node, as a share of the work in {@link #ofOneShard}. */
  public double share(Part part, int shards) {
    double whole = loads.busiestNode(part.name(), 1, 1);
    return whole == 0
        ? 0
        : NODE_WORK * loads.busiestNode(part.name(), shards, part.partitions()) / whole;
  }

  /** Predicts the throughput of a sharded placement. */
  public Prediction predict(Placement placement, int routers, GoalBounds bounds) {
    List<Integer> counts = new ArrayList<>(List.of(routers));
    placement.parts().forEach(part -> counts.add(part.partitions()));
    ShardSizing sizing = size(placement.shards(), counts);
    return ThroughputPredictor.of(
        placement, sizing.nodeMicros(), sizing.micros(bounds), sizing.pods());
  }

  List<Part> parts() {
    return parts;
  }

  /** Returns the costs of a number of shards, with a number of routers and partitions by group. */
  ShardSizing size(int shards, List<Integer> counts) {
    double[] work =
        IntStream.range(0, counts.size())
            .mapToDouble(group -> work(group, shards, counts.get(group)))
            .toArray();
    double busiest = Arrays.stream(work).max().orElse(0);
    double spread = busiest == 0 ? 1 : Math.max(1, unshardedMicros / busiest);
    double batchRequests = profile.outstanding() * Math.pow(spread, BATCH_GROWTH);
    List<Double> nodeMicros = new ArrayList<>();
    double total = 0;
    int pods = 0;
    for (int group = 0; group < counts.size(); group++) {
      double overhead = batchMicros(group, shards, counts) / batchRequests;
      int nodes = counts.get(group) * load(group).instances();
      double calls = group == 0 ? ofOneShard().callMicros() : 0;
      double factor =
          profile.factors().of(group == 0 ? CostFactors.ROUTER : parts.get(group - 1).component());
      nodeMicros.add(factor * (work[group] + overhead + calls / counts.get(group)));
      total += factor * (totalWork(group) + nodes * overhead + calls);
      pods += nodes;
    }
    return new ShardSizing(shards, counts, nodeMicros, total, pods);
  }

  /** Returns the work of a group's busiest node, without the costs of its batches. */
  double work(int group, int shards, int count) {
    double skew = Math.min(count, profile.skew());
    return group == 0
        ? skew * totalWork(0) / count
        : skew * NODE_WORK * loads.busiestNode(parts.get(group - 1).name(), shards, count);
  }

  private double totalWork(int group) {
    return group == 0
        ? ROUTER_WORK * load(0).instanceMicros()
        : NODE_WORK * loads.total(parts.get(group - 1).name());
  }

  private PartLoad load(int group) {
    return group == 0 ? ofOneShard().router() : ofOneShard().part(parts.get(group - 1).name());
  }

  /** The cost of a batch on a group's busiest node, however many requests the batch has. */
  private double batchMicros(int group, int shards, List<Integer> counts) {
    int count = counts.get(group);
    double operations =
        links.operations(
            group,
            counts.getFirst(),
            other ->
                group == 0 || other == 0
                    ? counts.get(other)
                    : overlap(shards, count, counts.get(other)));
    double shardSteps =
        group == 0 ? 0 : shardStep(parts.get(group - 1)) * (Math.ceilDiv(shards, count) - 1);
    return (operations + shardSteps) * profile.batchMicros()
        + load(group).busiest().forces() * profile.forceMicros();
  }

  /** The fixed cost of one shard's step, in socket operations. */
  private double shardStep(Part part) {
    return Math.max(1, ofOneShard().measured().activeRules(part.name()) / RULES_PER_OPERATION);
  }

  /** The largest number of another component's partitions that share shards with one partition. */
  private static int overlap(int shards, int partitions, int others) {
    int most = 0;
    for (int partition = 0; partition < partitions; partition++) {
      ShardRange range = ShardRange.ofPartition(partition, partitions, shards);
      int first = new Shard(range.first(), shards).partition(others);
      int last = new Shard(range.end() - 1, shards).partition(others);
      most = Math.max(most, last - first + 1);
    }
    return most;
  }
}
