package dev.dedalus.planner.search;

/**
 * The constants of the cost model and the search for sharded plans (docs/internals/planner.md). All
 * other coefficients come from the machine profile.
 */
final class ShardCoefficients {
  /** The work of a request in a sharded node, relative to the same work in an unsharded node. */
  static final double NODE_WORK = 1.0;

  /** The work of a request in a router that also selects a shard, relative to one that does not. */
  static final double ROUTER_WORK = 1.0;

  /**
   * The fixed cost of each hosted shard in a step is one socket operation for this many rules that
   * derive rows under load. The shards of a node divide its batch among them, and each evaluates
   * its own ticks.
   */
  static final double RULES_PER_OPERATION = 20;

  /**
   * How the number of requests in flight grows with the plan. If the busiest node has 1/k of the
   * work that it has in the unoptimized program, k to this power times as many share a batch.
   */
  static final double BATCH_GROWTH = 0.5;

  /**
   * The exponent of the norm that combines the loads of all groups. If each load has an independent
   * Fréchet-distributed error factor of this shape, the expected maximum is proportional to that
   * norm. A shape of 4 is an error of about 30 % (decision 46).
   */
  static final double LOAD_NORM = 4;

  /**
   * The load of a router, relative to the busiest node, up to which spare pods stay unused. Some
   * clients may use HTTP whatever the workload says, and a router has smaller batches than a node
   * with a WAL.
   */
  static final double ROUTER_LOAD_MAX = 1.0 / 3;

  /** The factor by which shards must raise the throughput or lower the number of pods. */
  static final double GAIN_MIN = 1.25;

  /** Predicted throughputs that differ by less than this factor do not rank two plans. */
  static final double LOAD_TOLERANCE = 1.1;

  /** The number of pods, relative to the best plan, that fewer shards may cost. */
  static final double PODS_TOLERANCE = 1.1;

  private ShardCoefficients() {}
}
