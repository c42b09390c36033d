package dev.dedalus.replicas;

import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the cuts at which two replicas were at the same position. A shard is complete once its
 * matches connect all replicas, which takes one match less than there are replicas.
 */
final class PositionMatches {
  /** The state of one shard of a replica at a cut. */
  record Version(int shard, NodeValue replica, int cut) {}

  record Match(long position, Version first, Version second) {}

  private record Place(int shard, long position) {}

  private final ReplicatedLog log;
  private final List<NodeValue> replicas;

  /** For each shard and replica, a number that connected replicas share. */
  private final int[][] groups;

  private final Map<Place, Version> firstSeen = new HashMap<>();
  private final List<Match> matches = new ArrayList<>();

  PositionMatches(ReplicatedLog log, List<NodeValue> replicas, int shards) {
    this.log = log;
    this.replicas = List.copyOf(replicas);
    this.groups = new int[shards][];
    Arrays.setAll(groups, _ -> IntStream.range(0, replicas.size()).toArray());
  }

  void add(int cut, ReplicaPositions positions) {
    for (int shard = 0; shard < groups.length; shard++) {
      for (NodeValue replica : replicas) {
        Version version = new Version(shard, replica, cut);
        positions.position(log, shard, replica).ifPresent(position -> add(version, position));
      }
    }
  }

  private void add(Version version, long position) {
    Version other = firstSeen.computeIfAbsent(new Place(version.shard(), position), _ -> version);
    int[] group = groups[version.shard()];
    int own = group[replicas.indexOf(version.replica())];
    int joined = group[replicas.indexOf(other.replica())];
    if (own != joined) {
      Arrays.setAll(group, index -> group[index] == own ? joined : group[index]);
      matches.add(new Match(position, other, version));
    }
  }

  /** Returns the matches in the order of their shards. */
  List<Match> all() {
    return matches.stream()
        .sorted(Comparator.comparingInt(match -> match.first().shard()))
        .toList();
  }

  /** Describes the replicas that are not connected to the first one. */
  List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    for (int shard = 0; shard < groups.length; shard++) {
      for (int index = 1; index < replicas.size(); index++) {
        if (groups[shard][index] != groups[shard][0]) {
          gaps.add(
              "%s and %s were never at the same position in shard %d"
                  .formatted(replicas.getFirst(), replicas.get(index), shard));
        }
      }
    }
    return gaps;
  }
}
