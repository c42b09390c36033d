package dev.dedalus.node;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.health.Log;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.LossAnnouncement;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.storage.DeploymentMark;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transfer.RestoreDirectory;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.wal.DirectoryDisk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Brings a node with a WAL to the point where it can run. On the way the node may wait for restored
 * rows ({@link RestorePhase}), or for a decision about a lost disk ({@link LossPhase}).
 */
final class NodeStartup implements StorageEnvironment {
  /** The environment variable with the ID of the backup whose restore is recorded as complete. */
  private static final String RESTORED = "DEDALUS_RESTORED";

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Path directory;
  private final Optional<Path> records;
  private final Optional<RequiredRecord> required;
  private final boolean restoreIsComplete;
  private final Optional<PeerTls> tls;
  private final HealthPort health;
  private final PrintStream out;
  private final Log log;
  private NodeOptions options;

  /**
   * Prepares a start.
   *
   * @param directory the node's directory
   * @param tls the credentials, which the health port reports while the node waits
   * @param out receives the announcements
   */
  NodeStartup(
      NodeOptions options,
      Path directory,
      Map<String, String> environment,
      Optional<PeerTls> tls,
      HealthPort health,
      PrintStream out,
      Log log) {
    this.options = options;
    this.directory = directory;
    this.records = Optional.ofNullable(environment.get(StorageRecords.VARIABLE)).map(Path::of);
    this.required = RequiredRecord.of(environment);
    this.restoreIsComplete =
        options.restore().filter(backup -> backup.equals(environment.get(RESTORED))).isPresent();
    this.tls = tls;
    this.health = health;
    this.out = out;
    this.log = log;
  }

  /** The options with the ports that the node has announced while it waited. */
  NodeOptions options() {
    return options;
  }

  /** Blocks until the node has a WAL that it may use. */
  NodeWal open(Plan plan, PhysicalNode node, Optional<DeploymentId> deployment) throws IOException {
    Optional<DeltaReceiver> deltas = restore(plan, node);
    if (required.isPresent()) {
      await(required.get());
    }
    NodeStorage storage =
        new NodeStorage(
            DirectoryDisk.await(directory),
            StorageRole.of(plan.placement(), node, plan.routers()),
            new SecureRandom(),
            log);
    NodeWal wal = NodeWal.open(storage, this, plan.placement(), node, plan.nodesHash(), log::warn);
    deltas.ifPresent(wal::follow);
    // Only now is the WAL known to be of this node and plan.
    deployment.ifPresent(own ->
        storage.writeOrPostpone(
            "the deployment", () -> new DeploymentMark(directory).writeIfAbsent(own)));
    storage.savePeriodically();
    if (storage.status().loss().isPresent()) {
      statusChanged(storage.status());
    }
    return wal;
  }

  /** A node that has run never takes a backup, because the other nodes have moved on. */
  private Optional<DeltaReceiver> restore(Plan plan, PhysicalNode node) throws IOException {
    if (restoreIsComplete) {
      RestoreReceiver.complete(RestoreDirectory.at(directory));
    } else if (isRestored()
        && RestoreReceiver.isAwaited(RestoreDirectory.at(directory), hasStarted())) {
      RowAssignment assignment = new RowAssignment(plan.placement(), node, plan.nodesHash());
      return RestorePhase.await(
          options,
          new RestorePhase.Folder(directory, assignment),
          options.restore().orElseThrow(),
          tls,
          health,
          out,
          ports -> options = options.withPorts(ports),
          log);
    }
    return Optional.empty();
  }

  @Override
  public boolean hasStarted() {
    return isRecorded(StorageRecords.started(options.node()));
  }

  @Override
  public boolean isRestored() {
    return options.restore().isPresent();
  }

  @Override
  public void awaitAcceptance(StorageStatus lost) throws IOException {
    String decision = StorageRecords.accepted(lost.loss().orElseThrow().id());
    if (isAccepted(decision)) {
      return;
    }
    try (LossPhase phase = new LossPhase(options, lost, tls, health)) {
      PortAnnouncement ports = phase.ports();
      options = options.withPorts(ports);
      log.error("waiting for a decision: " + lost.message());
      statusChanged(lost);
      announce(ports.write());
      while (!isAccepted(decision)) {
        pause("a decision");
      }
    }
  }

  private void await(RequiredRecord record) throws IOException {
    if (record.isAwaited(directory)) {
      log.warn(
          "waiting for the volume record, which says whether this empty volume has lost its data;"
              + " the operator restores a deleted record, so check that it runs");
    }
    while (record.isAwaited(directory)) {
      pause("the volume record");
    }
  }

  private static void pause(String awaited) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted while waiting for " + awaited);
    }
    LockSupport.parkNanos(POLL_NANOS);
  }

  @Override
  public void statusChanged(StorageStatus status) {
    announce(new LossAnnouncement(status).write());
  }

  @Override
  public boolean hasAccepted(String lossId) {
    return isAccepted(StorageRecords.accepted(lossId));
  }

  private boolean isAccepted(String decision) {
    return isRecorded(decision) || Files.exists(directory.resolve(decision));
  }

  private boolean isRecorded(String name) {
    return records.filter(all -> Files.exists(all.resolve(name))).isPresent();
  }

  private void announce(String line) {
    out.println(line);
    out.flush();
  }
}
