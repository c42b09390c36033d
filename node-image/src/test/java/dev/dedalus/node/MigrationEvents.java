package dev.dedalus.node;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what has happened in which phase of simulated migrations. */
final class MigrationEvents {
  /** How far the coordinator has got. */
  enum Phase {
    BULK_COPY,
    DELTAS,
    LAST_DELTA,
    /** The last delta is durable, and the commit is next. */
    BEFORE_COMMIT,
    /** The migration has committed, and no new node runs. */
    AFTER_COMMIT,
    /** Some new nodes run, and others wait. */
    BETWEEN_RELEASES,
    /** All new nodes run. */
    RELEASED
  }

  /** The situations that the simulation must reach to be of any use. */
  enum Event {
    /** The rules are about to change, and the replicas are at different positions. */
    REPLICA_LAGS,
    DISK_LOST,
    REPLICAS_AGREE,
    REPLICAS_DIFFER,
    /** Two replicas have different tombstones, or different rows of other shards. */
    IGNORED_ROWS_DIFFER,
    COORDINATOR_DIES,
    COORDINATOR_STALLS,
    /** The coordinator stalls during a cutover, and continues after its successor has begun. */
    COORDINATOR_IS_DEPOSED,
    COMMIT_TIMES_OUT,
    /** An old router is cut off from the coordinator, but not from its clients and nodes. */
    ROUTER_LEFT_OUT,
    FENCED_NODE_FAILS,
    /** The last copy hangs, and the cutover rolls itself back. */
    PAUSE_EXPIRES,
    OLD_NODE_FAILS,
    NEW_NODE_FAILS,
    /** A new node reads from an old node directly. */
    DIRECT_READ,
    /** A direct connection has failed, and the coordinator relays the files. */
    RELAY,
    DELTA_INSERTS,
    DELTA_DELETES,
    /** The coordinator's successor starts again. */
    RETRY,
    ROLLBACK,
    COMMIT,
    /** A committed migration has changed the number of nodes with a WAL. */
    SPLIT,
    MERGE
  }

  private final SortedMap<String, Integer> counts = new TreeMap<>();

  void add(Event event, Phase phase) {
    counts.merge(name(event, phase), 1, Integer::sum);
  }

  private static String name(Event event, Phase phase) {
    return event + " in " + phase;
  }

  /** Returns how often an event has happened in any phase. */
  int count(Event event) {
    int count = 0;
    for (Phase phase : Phase.values()) {
      count += counts.getOrDefault(name(event, phase), 0);
    }
    return count;
  }

  /** Returns the required situations that have not occurred. */
  List<String> missing() {
    List<String> missing = new ArrayList<>();
    require(missing, Event.COORDINATOR_DIES, Phase.BULK_COPY, Phase.BETWEEN_RELEASES);
    require(missing, Event.NEW_NODE_FAILS, Phase.BULK_COPY, Phase.BETWEEN_RELEASES);
    require(missing, Event.OLD_NODE_FAILS, Phase.BULK_COPY, Phase.BEFORE_COMMIT);
    require(missing, Event.COORDINATOR_STALLS, Phase.BULK_COPY, Phase.LAST_DELTA);
    require(missing, Event.COORDINATOR_IS_DEPOSED, Phase.LAST_DELTA, Phase.BEFORE_COMMIT);
    require(missing, Event.COMMIT_TIMES_OUT, Phase.BEFORE_COMMIT, Phase.AFTER_COMMIT);
    require(missing, Event.PAUSE_EXPIRES, Phase.LAST_DELTA, Phase.LAST_DELTA);
    require(missing, Event.ROUTER_LEFT_OUT, Phase.BULK_COPY, Phase.BULK_COPY);
    require(missing, Event.FENCED_NODE_FAILS, Phase.LAST_DELTA, Phase.AFTER_COMMIT);
    require(missing, Event.DIRECT_READ, Phase.BULK_COPY, Phase.LAST_DELTA);
    require(missing, Event.RELAY, Phase.BULK_COPY, Phase.LAST_DELTA);
    require(missing, Event.DELTA_INSERTS, Phase.DELTAS, Phase.LAST_DELTA);
    require(missing, Event.DELTA_DELETES, Phase.DELTAS, Phase.LAST_DELTA);
    require(missing, Event.RETRY, Phase.BULK_COPY, Phase.BETWEEN_RELEASES);
    require(missing, Event.ROLLBACK, Phase.BULK_COPY, Phase.BEFORE_COMMIT);
    require(missing, Event.SPLIT, Phase.BEFORE_COMMIT, Phase.BEFORE_COMMIT);
    require(missing, Event.MERGE, Phase.BEFORE_COMMIT, Phase.BEFORE_COMMIT);
    return missing;
  }

  private void require(List<String> missing, Event event, Phase first, Phase last) {
    for (Phase phase : Phase.values()) {
      boolean required = phase.compareTo(first) >= 0 && phase.compareTo(last) <= 0;
      if (required && !counts.containsKey(name(event, phase))) {
        missing.add(name(event, phase));
      }
    }
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
