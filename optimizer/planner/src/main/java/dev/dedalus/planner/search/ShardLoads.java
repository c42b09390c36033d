package dev.dedalus.planner.search;

import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The work that a request of each shard causes on each instance, in microseconds, without socket
 * operations and fsyncs.
 *
 * <p>Routers send the requests of shard g to instance {@code g % instances}, so the unsharded
 * program is simulated once for each instance that can receive them. A component that reads the
 * built-in {@code shard} is assumed to rotate its roles in the same way, as the library's proposers
 * rotate the leader. In any other component, an instance has the same role in every shard.
 */
final class ShardLoads {
  /** The limit on simulations. Further entry instances are assumed to repeat the first ones. */
  private static final int ENTRIES_MAX = 7;

  private final Placement unsharded;
  private final Loads first;

  /** By part, shard and instance. */
  private final Map<String, double[][]> micros = new HashMap<>();

  private ShardLoads(Placement unsharded, List<Loads> byEntry, MachineProfile profile) {
    this.unsharded = unsharded;
    this.first = byEntry.getFirst();
    for (Part part : unsharded.parts()) {
      int rotation = readsShard(unsharded, part) ? 1 : 0;
      double[][] byShard = new double[Shard.COUNT_MAX][];
      for (int shard = 0; shard < byShard.length; shard++) {
        Loads loads = byEntry.get(shard % byEntry.size());
        List<NodeWork> roles = loads.measured().instances().getOrDefault(part.name(), List.of());
        byShard[shard] = new double[roles.size()];
        for (int role = 0; role < roles.size(); role++) {
          byShard[shard][(role + rotation * shard) % roles.size()] =
              CostTerm.micros(roles.get(role), profile);
        }
      }
      micros.put(part.name(), byShard);
    }
  }

  /** Simulates the unsharded program. */
  static ShardLoads measure(PlanningProblem task) {
    Placement unsharded = Placement.asWritten(task.program());
    List<Part> entries =
        task.program().requests().stream()
            .filter(request -> request.target() == Request.Target.ANY)
            .map(request -> unsharded.part(request.component()))
            .toList();
    int instances =
        entries.stream()
            .mapToInt(part -> task.program().component(part.component()).instances())
            .max()
            .orElse(1);
    List<Loads> byEntry =
        IntStream.range(0, Math.min(instances, ENTRIES_MAX))
            .mapToObj(entry -> task.loadsEnteringAt(unsharded, entry))
            .toList();
    if (entries.stream().allMatch(part -> readsShard(unsharded, part))) {
      // Every shard's requests arrive at its leader, which is the entry that needs no forwarding.
      byEntry =
          List.of(
              byEntry.stream().min(Comparator.comparingDouble(Loads::totalMicros)).orElseThrow());
    }
    return new ShardLoads(unsharded, byEntry, task.profile());
  }

  private static boolean readsShard(Placement placement, Part part) {
    return placement.program().component(part.component()).relations().values().stream()
        .anyMatch(
            relation -> relation.kind() == Relation.Kind.SHARD && part.reads(relation.name()));
  }

  /** Returns the unoptimized placement. */
  Placement unsharded() {
    return unsharded;
  }

  /** Returns the loads of one shard that receives all requests. */
  Loads ofOneShard() {
    return first;
  }

  /** Returns the loads of each instance with all its partitions, averaged over some shards. */
  Loads averaged(int shards) {
    SortedMap<String, PartLoad> parts = new TreeMap<>();
    first
        .parts()
        .forEach((name, load) ->
            parts.put(
                name,
                new PartLoad(
                    load.busiest(), busiestNode(name, shards, 1), total(name), load.instances())));
    return new Loads(parts, first.router(), first.callMicros(), first.measured(), first.factors());
  }

  /** Returns the work of all nodes of a part together. */
  private double total(String part) {
    return Arrays.stream(byShard(part)).flatMapToDouble(Arrays::stream).sum() / Shard.COUNT_MAX;
  }

  /** Returns the work of the busiest node of a part, if all shards get equally many requests. */
  double busiestNode(String part, int shards, int partitions) {
    double[][] byShard = byShard(part);
    double most = 0;
    for (int partition = 0; partition < partitions; partition++) {
      ShardRange range = ShardRange.ofPartition(partition, partitions, shards);
      for (int instance = 0; instance < byShard[0].length; instance++) {
        double sum = 0;
        for (int shard = range.first(); shard < range.end(); shard++) {
          sum += byShard[shard][instance];
        }
        most = Math.max(most, sum);
      }
    }
    return most / shards;
  }

  private double[][] byShard(String part) {
    double[][] byShard = micros.get(part);
    if (byShard == null) {
      throw new IllegalArgumentException("no part " + part);
    }
    return byShard;
  }
}
