package dev.dedalus.cli.running;

import dev.dedalus.admin.cutover.ControlGroup;
import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.NextRouters;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.cutover.Timeline.Stage;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.DueRowsException;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.cli.local.MigrationSource;
import dev.dedalus.cli.local.TransferPorts;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.PaxosResize;
import dev.dedalus.plan.Plan;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.transfer.Backup;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Migrates a locally running protocol from one plan to another, in the same way as on Kubernetes.
 * The migration commits when the data directory records the next plan. Until then, the old plan can
 * resume.
 */
final class LocalMigration implements MigrationSource, CutoverAttempt.Journal, AutoCloseable {
  private static final int ID_BYTES = 6;

  private final LocalProtocol from;
  private final Plan to;
  private final DataDirectory directory;
  private final UsedDiscards permissions;
  private final Conversion conversion;
  private final Optional<PaxosResize> resize;
  private final DataDirectory.Generation target;
  private Optional<PreCopyTransfer> preCopy = Optional.empty();
  private final Timeline timeline = new Timeline(System::nanoTime);
  private final boolean hasTraffic;
  private long attempt;

  /** Whether the commit has been tried, and is not known to have failed. */
  private boolean isInDoubt;

  private boolean isDone;

  /**
   * Creates a migration without starting it.
   *
   * @param discard relations whose rows may be lost
   * @throws IOException if rows of other relations would be lost
   */
  LocalMigration(LocalProtocol from, Plan to, DataDirectory directory, Discards discard)
      throws IOException {
    this.from = from;
    this.to = to;
    this.directory = directory;
    var change = DataDirectory.change(from.plan(), to);
    this.permissions = directory.permissions(discard);
    var refusal = permissions.refusal(from.plan(), to);
    if (refusal.isPresent()) {
      NextPlan.refuse(from.planFile(), refusal.get());
      throw new IOException(refusal.get());
    }
    this.conversion =
        ChangedDeadlines.since(from.plan().program())
            .addTo(change.conversion(), to.program(), permissions.permitted());
    this.resize = change.resize();
    this.target = directory.next(to);
    this.hasTraffic = RouterTraffic.isPresent(from);
  }

  @Override
  public boolean hasTraffic() {
    return hasTraffic;
  }

  /** The directory for the WALs of the new nodes. */
  Path wals() {
    return target.nodes();
  }

  @Override
  public String id() {
    return Sha256.hex(from.plan().hash() + "/" + to.hash(), ID_BYTES);
  }

  @Override
  public Set<String> nodes() {
    return Backup.hosts(to.placement()).keySet();
  }

  @Override
  public void prepare(Map<String, Endpoint> waiting) throws IOException {
    timeline.end(Stage.StartingNodes);
    PreCopyTransfer transfer =
        new PreCopyTransfer(
            new RestoreCoordinator(id(), Backup.hosts(to.placement()), waiting, conversion),
            resize,
            new RuleChange(from.plan().program(), to.program()).logs());
    preCopy = Optional.of(transfer);
    try {
      transfer.begin(
          Backup.hosts(from.plan().placement()),
          TransferPorts.of(from.planFile(), from.reach().copyPorts()));
    } catch (IOException failed) {
      recordRefusal(failed);
      throw failed;
    }
    timeline.end(Stage.Copying);
  }

  @Override
  public void cutOver(List<String> routers) throws IOException {
    timeline.end(Stage.StartingRouters);
    PreCopyTransfer transfer = preCopy.orElseThrow();
    try {
      transfer.catchUp();
      try (CutoverAttempt cutover =
          CutoverAttempt.connect(
              from.cluster().nodeControls(),
              from.cluster().routerControls(),
              new NextRouters(to.hash(), routers),
              Scheduler.SYSTEM)) {
        cutover.run(cutover.attemptAfter(0), transfer, this, timeline);
      }
    } catch (IOException failed) {
      recordRefusal(failed);
      throw failed;
    }
  }

  private void recordRefusal(IOException failure) throws IOException {
    if (Causes.root(failure) instanceof DueRowsException due) {
      NextPlan.refuse(from.planFile(), Causes.describe(due));
    }
  }

  /** The attempt needs no record: the next start of the directory removes all fences. */
  @Override
  public void begin(long number) {
    attempt = number;
  }

  @Override
  public void commit() throws IOException {
    isInDoubt = true;
    directory.commit(target);
    isDone = true;
    permissions.record(from.plan(), to);
  }

  /** The plan file may have been replaced before a commit failed. */
  @Override
  public void abort() throws IOException {
    isDone = directory.isCurrent(target);
    if (isDone) {
      throw new IOException("the data directory records the new plan");
    }
    isInDoubt = false;
  }

  /**
   * Makes sure that the processes of the old plan serve again after a failure.
   *
   * @param warnings receives the reason why a fence could not be lifted
   * @return false if they must be stopped, and the recorded plan must be started
   */
  boolean restoreOldPlan(Consumer<String> warnings) {
    try {
      if (attempt > 0 && !isInDoubt) {
        ControlGroup.lift(from.cluster().nodeControls(), attempt, Scheduler.SYSTEM);
      }
      return !isInDoubt;
    } catch (IOException stillFenced) {
      warnings.accept(
          "the old plan restarts, because its fences cannot be lifted: "
              + Causes.describe(stillFenced));
      return false;
    }
  }

  /** Closes the state transfer, which stops following the changes of the old nodes. */
  @Override
  public void close() throws IOException {
    if (preCopy.isPresent()) {
      preCopy.get().close();
    }
  }

  /** Whether the migration has committed, after which the old plan must never run again. */
  boolean isDone() {
    return isDone;
  }

  Timeline timeline() {
    return timeline;
  }
}
