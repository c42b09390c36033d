package dev.dedalus.planner.search;

import dev.dedalus.analysis.KeyFlow;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.Relation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The effect of partition keys on the number of socket operations.
 *
 * @param aligned the routes whose sender and receiver hash the same values
 * @param bursts for each part with keys, how they treat a client's burst
 * @param clients the number of sessions, if the workload states it
 */
record PartitionLocality(Set<Hop> aligned, Map<String, RequestKey> bursts, OptionalInt clients) {

  /** With fewer sessions for each partition, hashing would divide them too unevenly. */
  private static final int CLIENTS_PER_PARTITION_MIN = 8;

  /** A route, whatever its partitioning. */
  record Hop(String relation, String from, String to) {
    Hop(Route route) {
      this(route.relation(), route.from(), route.to());
    }
  }

  /** Analyzes a placement whose parts are partitioned. */
  static PartitionLocality of(Placement placement, Workload workload) {
    Map<String, Distribution> distributions = new TreeMap<>();
    placement.parts().forEach(part -> distributions.put(part.name(), part.distribution()));
    return of(placement, new KeyFlow(placement), distributions, workload);
  }

  /** Analyzes a placement as if the named parts had these distributions. */
  static PartitionLocality of(
      Placement placement,
      KeyFlow flow,
      Map<String, Distribution> distributions,
      Workload workload) {
    Set<Hop> aligned = new HashSet<>();
    Map<String, RequestKey> bursts = new TreeMap<>();
    for (Route route : Routes.of(placement)) {
      Key key = keys(distributions, route.to()).get(route.relation());
      if (key == null) {
        continue;
      }
      Map<String, Key> ofSender = keys(distributions, route.from());
      if (!ofSender.isEmpty()
          && flow.preserves(placement.part(route.from()), ofSender, route.relation(), key)) {
        aligned.add(new Hop(route));
      }
      Relation relation =
          placement
              .relation(placement.part(route.to()).component(), route.relation())
              .orElseThrow();
      RequestKey kind = RequestKey.like(key, relation);
      bursts.merge(
          route.to(),
          kind == RequestKey.CLIENT && workload.clients().isEmpty() ? RequestKey.REQUEST : kind,
          BinaryOperator.minBy(Comparator.<RequestKey>naturalOrder()));
    }
    return new PartitionLocality(aligned, bursts, workload.clients());
  }

  private static Map<String, Key> keys(Map<String, Distribution> distributions, String part) {
    return distributions.get(part) instanceof Distribution.ByKey byKey ? byKey.keys() : Map.of();
  }

  boolean isAligned(Route route) {
    return aligned.contains(new Hop(route));
  }

  RequestKey burstsOf(String part) {
    return bursts.getOrDefault(part, RequestKey.REQUEST);
  }

  /** Returns the number of partitions among which a part's key divides the work. */
  int partitionsMax(String part) {
    return burstsOf(part) == RequestKey.CLIENT
        ? Math.clamp(clients.orElseThrow() / CLIENTS_PER_PARTITION_MIN, 1, MachineProfile.NODES_MAX)
        : MachineProfile.NODES_MAX;
  }

  /** Returns whether a part has as many partitions as the number of sessions allows. */
  boolean lacksClients(Part part) {
    return burstsOf(part.name()) == RequestKey.CLIENT
        && part.partitions() >= partitionsMax(part.name());
  }

  /**
   * Returns the mean number of partitions at the other end of an aligned route with which a
   * partition exchanges messages. Both ends divide the hash slots into equal ranges.
   */
  static double peers(int partitions, int others) {
    return (double) (partitions + others - gcd(partitions, others)) / partitions;
  }

  private static int gcd(int one, int other) {
    return other == 0 ? one : gcd(other, one % other);
  }
}
