package dev.dedalus.survivor;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.SnapshotBuilder;
import dev.dedalus.transfer.StoredState;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A backup in which all servers of a shard have the rows and the log of its best survivor.
 *
 * <p>The lost leader may have acknowledged the entries that the survivor has not applied. They must
 * get the same revisions again, so the revisions are raised by one more entry after them.
 */
public final class SurvivorBackup {
  /** The default gap in the revisions, which equals ten seconds of a service's time. */
  public static final long BUMP_DEFAULT = 10_000_000;

  /** The largest gap, which equals about 116 days. */
  public static final long BUMP_MAX = 10_000_000_000_000L;

  private final RaftService service;
  private final StoredState copies;
  private final Instant now;
  private final long bump;
  private final List<ShardSource> sources = new ArrayList<>();
  private long lifeMillis = Long.MIN_VALUE;

  private record Replica(NodeValue server, int shard) {}

  /**
   * Chooses the survivor of each shard.
   *
   * @param copies the nodes that still have their data
   * @param bump the gap above both a survivor's revisions and the revision that belongs to {@code
   *     now}
   * @throws IOException if a shard has no survivor, or the shards disagree about their messages
   */
  public SurvivorBackup(RaftService service, StoredState copies, Instant now, long bump)
      throws IOException {
    this.service = service;
    this.copies = copies;
    this.now = now;
    this.bump = bump;
    Map<Replica, ServerState> states = scan();
    int count = service.plan().placement().shards();
    for (int shard = 0; shard < count; shard++) {
      sources.add(choose(new Shard(shard, count), states));
    }
    if (service.exchangesMessages()) {
      MessageMarks.requireAgreement(sources);
    }
  }

  /** Reads the replicas that have copies of all their parts. */
  private Map<Replica, ServerState> scan() throws IOException {
    Map<Replica, ServerState> states = new HashMap<>();
    for (Map.Entry<String, ShardHost> node : copies.nodes().entrySet()) {
      NodeValue server = node.getValue().logical();
      copies.read(
          node.getKey(),
          rows -> {
            lifeMillis = Math.max(lifeMillis, rows.lifeMillis());
            while (rows.next()) {
              states
                  .computeIfAbsent(
                      new Replica(server, rows.shard()), _ -> new ServerState(service, server))
                  .add(rows);
            }
          });
    }
    SortedMap<String, ShardHost> lost = Backup.hosts(service.plan().placement());
    lost.keySet().removeAll(copies.nodes().keySet());
    for (ShardHost host : lost.values()) {
      host.shards()
          .shards()
          .forEach(shard -> states.remove(new Replica(host.logical(), shard.index())));
    }
    return states;
  }

  private ShardSource choose(Shard shard, Map<Replica, ServerState> states) throws IOException {
    List<ServerState> usable = new ArrayList<>();
    List<String> defects = new ArrayList<>();
    for (NodeValue server : service.component().nodes()) {
      ServerState state = states.get(new Replica(server, shard.index()));
      if (state == null) {
        defects.add(server + " is lost or unavailable");
      } else {
        state
            .defect()
            .ifPresentOrElse(why -> defects.add(server + " " + why), () -> usable.add(state));
      }
    }
    if (usable.isEmpty()) {
      throw new IOException(
          "shard %d has no survivor: %s. Bring back a server, or restore an earlier backup"
              .formatted(shard.index(), String.join("; ", defects)));
    }
    return ShardSource.choose(shard, usable, service.component().instances());
  }

  private long stampMillis(ServerState state) {
    int rate = ServerState.REVISIONS_PER_MILLISECOND;
    return Math.ceilDiv(Math.max(state.revisionMax(), now.toEpochMilli() * rate) + bump, rate);
  }

  /** Describes all shards, in order. */
  public List<ShardReport> shards() {
    return sources.stream().map(this::report).toList();
  }

  private ShardReport report(ShardSource source) {
    ServerState state = source.state();
    return new ShardReport(
        source.shard().index(),
        state.server(),
        source.survivors(),
        source.hasQuorum(),
        state.tail().index(),
        state.unapplied(),
        source.certainIndex(),
        Optional.of(state.appliedMillis()).filter(millis -> millis > 0).map(Instant::ofEpochMilli),
        service.hasClock()
            ? OptionalLong.of(stampMillis(state) * ServerState.REVISIONS_PER_MILLISECOND)
            : OptionalLong.empty());
  }

  /** Returns a manifest with a new ID. */
  public BackupManifest newManifest(String protocol, LostQuorum.Origin origin) {
    Placement placement = service.plan().placement();
    long unapplied = sources.stream().mapToLong(source -> source.state().unapplied()).sum();
    return new BackupManifest(
        BackupWriter.newId(),
        now,
        protocol,
        ShardScheme.of(placement),
        Backup.hosts(placement),
        new TreeMap<>(),
        Optional.of(new LostQuorum(origin, unapplied)));
  }

  /**
   * Writes the snapshot of any node of the plan.
   *
   * @param scratch an empty directory, which the caller deletes
   */
  public void write(String name, OutputStream to, Path scratch) throws IOException {
    Plan plan = service.plan();
    PhysicalNode node =
        Backup.nodes(plan).stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow();
    WalSchema schema = WalSchema.of(plan.placement(), node, plan.nodesHash());
    List<ShardSource> hosted = sources.subList(schema.shards().first(), schema.shards().end());
    AtomicReference<ExternalInputs> inputs = new AtomicReference<>(ExternalInputs.NONE);
    copies.read(survivor(node, hosted.getFirst()), rows -> inputs.set(rows.owner().inputs()));
    try (SnapshotBuilder snapshot =
        new SnapshotBuilder(schema.withInputs(Objects.requireNonNull(inputs.get())), scratch)) {
      for (ShardSource source : hosted) {
        copies.read(survivor(node, source), rows -> copy(rows, source.shard().index(), snapshot));
      }
      if (service.hasClock()) {
        for (ShardSource source : hosted) {
          Row entry = source.state().stamp(stampMillis(source.state()));
          snapshot.add(source.shard().index(), service.table(RaftSchema.LOG), entry);
          snapshot.add(source.shard().index(), service.table(RaftSchema.TAIL), entry.slice(0, 3));
        }
      }
      snapshot.write(lifeMillis, to);
    }
  }

  /** Returns the name of the node that provides a shard in place of another. */
  private static String survivor(PhysicalNode node, ShardSource source) {
    int instance = source.state().server().ordinal();
    return new PhysicalNode(node.part(), node.component(), instance, node.partition()).name();
  }

  private void copy(SnapshotFile rows, int shard, SnapshotBuilder snapshot) throws IOException {
    Set<String> replaced = service.hasClock() ? Set.of(service.table(RaftSchema.TAIL)) : Set.of();
    while (rows.next() && rows.shard() <= shard) {
      if (rows.shard() == shard && !replaced.contains(rows.relation().name())) {
        snapshot.add(rows);
      }
    }
  }
}
