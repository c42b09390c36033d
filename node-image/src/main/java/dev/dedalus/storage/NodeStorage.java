package dev.dedalus.storage;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.admin.health.StorageStatus.Loss;
import dev.dedalus.admin.health.StorageStatus.State;
import dev.dedalus.health.Log;
import dev.dedalus.storage.StorageState.Finding;
import dev.dedalus.storage.StorageState.Recovery;
import dev.dedalus.storage.WalHistory.Origin;
import dev.dedalus.transport.WalPosition;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.UnreadableWalException;
import dev.dedalus.wal.WalFileNames;
import dev.dedalus.wal.WalFloor;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a node with a WAL. Opens the WAL, unless the directory has lost it. After a loss
 * it records the loss, waits for a decision if the component does not recover from peers, sets the
 * old files aside and creates a blank WAL. Each step is durable before the next one begins.
 */
public final class NodeStorage {
  private final Disk disk;
  private final StorageRole role;
  private final RandomGenerator random;
  private final Log log;
  private final PeerPositionsFile peers;
  private volatile StorageState state = StorageState.UNKNOWN;
  private Predicate<String> accepted = lossId -> false;
  private Consumer<StorageStatus> statusChanged = status -> {};
  private volatile SourceSearch search = SourceSearch.among(List.of());
  private boolean startedBlank;
  private volatile boolean runIsRecorded;
  private volatile boolean hasSearch;
  private final Queue<MetadataWrite> postponed = new ConcurrentLinkedQueue<>();

  /** A write of a small file, which can be repeated. */
  @FunctionalInterface
  public interface MetadataWrite {
    /** Makes the file durable. */
    void run() throws IOException;
  }

  /**
   * Refers to a directory that the caller has locked.
   *
   * @param random the source of the IDs of losses, lineages and runs
   */
  public NodeStorage(Disk disk, StorageRole role, RandomGenerator random, Log log)
      throws IOException {
    this.disk = disk;
    this.role = role;
    this.random = random;
    this.log = log;
    this.peers = new PeerPositionsFile(disk, log::warn);
  }

  /**
   * Opens the WAL, or a blank one after a loss. Closing the WAL closes the disk.
   *
   * @throws UnreadableWalException if the WAL belongs to another node or to a later version
   */
  public WriteAheadLog open(
      SegmentHeader header, WalSettings settings, StorageEnvironment environment)
      throws IOException {
    accepted = environment::hasAccepted;
    statusChanged = environment::statusChanged;
    load();
    while (true) {
      if (state.recovery().filter(Recovery::settingAside).isPresent()) {
        setAside(state.recovery().get());
      }
      if (state.undecided().map(Finding::inWal).orElse(true)) {
        Optional<WriteAheadLog> wal = tryOpen(header, settings, environment);
        if (wal.isPresent()) {
          beginSearch();
          return wal.get();
        }
      }
      decide(state.undecided().orElseThrow(), environment);
    }
  }

  private void beginSearch() {
    hasSearch = true;
    if (state.recovery().isPresent()) {
      SourceSearch fresh = SourceSearch.among(role.sources());
      search = isLossAccepted() ? fresh.withAcceptance() : fresh;
      if (search.needsDecision()) {
        log.error(status().message());
      }
    }
  }

  SourceSearch search() {
    return search;
  }

  void continueSearch(SourceSearch next) {
    boolean changes = next.needsDecision() != search.needsDecision();
    search = next;
    if (changes) {
      if (next.needsDecision()) {
        log.error(status().message());
      }
      statusChanged.accept(status());
    }
  }

  /** The loss for which the node must run no step, because it has no source. Thread-safe. */
  Optional<Finding> lossWithoutSource() {
    return state.recovery().filter(own -> !search.mayRun(own.partial())).map(Recovery::finding);
  }

  /** Records that the next start gives up the WAL of an unfinished recovery. */
  void startBlankAgain() throws IOException {
    Finding finding = state.recovery().orElseThrow().finding().repeated(random.nextLong());
    save(state.startingBlank(finding, !role.durableParts().isEmpty()));
  }

  private void load() throws IOException {
    try {
      state = StorageFile.read(disk);
    } catch (UnreadableWalException damaged) {
      recordLoss(cause(damaged), String.valueOf(damaged.getMessage()), false);
    }
  }

  /** Returns the WAL, or empty after it has recorded a loss. */
  private Optional<WriteAheadLog> tryOpen(
      SegmentHeader header, WalSettings settings, StorageEnvironment environment)
      throws IOException {
    boolean exists = disk.names().stream().anyMatch(WalFileNames::isData);
    boolean expected =
        state.history().isPresent()
            || state.undecided().isPresent()
            || (environment.hasStarted() && state.recovery().isEmpty());
    if (!exists && expected) {
      recordLoss(Cause.EMPTY, "the node has started before, but " + disk + " has no WAL", false);
      return Optional.empty();
    }
    WriteAheadLog wal;
    try {
      WalFloor floor = state.history().map(WalHistory::floor).orElse(WalFloor.NONE);
      wal = new WriteAheadLog(disk, header, settings, floor);
    } catch (UnreadableWalException damaged) {
      recordLoss(cause(damaged), String.valueOf(damaged.getMessage()), true);
      return Optional.empty();
    }
    if (state.undecided().isPresent()) {
      log.info("the WAL is intact again, so the recorded loss no longer applies");
      save(state.withUndecided(Optional.empty()));
    }
    recordRun(wal, origin(exists, environment));
    return Optional.of(wal);
  }

  /** Returns the cause of a loss, or throws the exception if it does not indicate a loss. */
  private static Cause cause(UnreadableWalException failure) throws UnreadableWalException {
    return switch (failure.reason()) {
      case TRUNCATED -> Cause.TRUNCATED;
      case CORRUPT -> Cause.CORRUPT;
      case UNUSABLE -> throw failure;
    };
  }

  private Origin origin(boolean existed, StorageEnvironment environment) {
    if (state.recovery().isPresent()) {
      return Origin.LOSS;
    }
    if (!existed) {
      return Origin.FIRST_START;
    }
    return environment.isRestored() ? Origin.RESTORED : Origin.ADOPTED;
  }

  /** A run reports no position until it is recorded. */
  private void recordRun(WriteAheadLog wal, Origin origin) {
    WalHistory history =
        state
            .history()
            .orElseGet(
                () -> new WalHistory(random.nextLong(), origin, wal.hasFirstSnapshot(), List.of()));
    state = state.with(history.with(new WalHistory.Run(random.nextLong(), wal.offset())));
    writeOrPostpone("this start", this::saveRun);
  }

  private synchronized void saveRun() throws IOException {
    StorageFile.write(disk, state);
    runIsRecorded = true;
  }

  /** Writes now, or else in the background, because a full disk must not prevent a start. */
  public void writeOrPostpone(String subject, MetadataWrite write) {
    try {
      write.run();
    } catch (IOException failed) {
      log.warn("cannot record " + subject + " yet, and keeps trying: " + Causes.describe(failed));
      postponed.add(write);
    }
  }

  void retryPostponed() {
    try {
      for (MetadataWrite write; (write = postponed.peek()) != null; postponed.remove()) {
        write.run();
      }
    } catch (IOException stillFailing) {
      // The first attempt has logged the cause.
    }
  }

  /** Records a loss durably. A loss that is already recorded keeps its ID. */
  void recordLoss(Cause cause, String evidence, boolean inWal) throws IOException {
    if (state.undecided().isEmpty()) {
      Loss loss = new Loss(cause, HexFormat.of().toHexDigits(random.nextLong()));
      save(state.withUndecided(Optional.of(new Finding(loss, evidence, inWal))));
    } else if (!inWal && state.undecided().get().inWal()) {
      Loss loss = new Loss(cause, state.undecided().get().loss().id());
      save(state.withUndecided(Optional.of(new Finding(loss, evidence, false))));
    }
  }

  private void decide(Finding finding, StorageEnvironment environment) throws IOException {
    if (role.recoversFromPeers()) {
      log.warn(describe(finding) + ". It starts blank and recovers, if its peers have the data.");
    } else {
      environment.awaitAcceptance(status());
      log.warn("loss " + finding.loss().id() + " has been accepted; starting blank");
    }
    save(state.startingBlank(finding, !role.durableParts().isEmpty()));
    disk.delete(StorageRecords.accepted(finding.loss().id()));
  }

  private void setAside(Recovery recovery) throws IOException {
    SetAsideFiles.setAside(disk, recovery.finding().loss().id(), log::info);
    save(
        state.withRecovery(
            Optional.of(new Recovery(recovery.finding(), false, recovery.leading(), false))));
    startedBlank = true;
  }

  /** The state that {@code GET /storage} reports once the start has got this far. Thread-safe. */
  public StorageStatus status() {
    SourceSearch now = search;
    Optional<Finding> finding = lossWithoutSource();
    if (finding.isPresent()) {
      Loss loss = finding.get().original();
      return new StorageStatus(
          now.needsDecision() ? State.LOST : State.RECOVERING,
          Optional.of(loss),
          describe(finding.get()) + ". It " + now.describe(loss.id()) + ".");
    }
    return status(state, role.durableParts().isEmpty() ? "" : alsoEmptied());
  }

  /** Whether an administrator has accepted the loss that the node recovers from. Thread-safe. */
  public boolean isLossAccepted() {
    return state.recovery().filter(own -> accepted.test(own.finding().original().id())).isPresent();
  }

  private String alsoEmptied() {
    return " Accepting it also empties the other parts of this logical node: "
        + String.join(", ", role.durableParts())
        + ".";
  }

  static StorageStatus status(StorageState state, String consequence) {
    if (state.undecided().isPresent()) {
      Finding finding = state.undecided().get();
      return new StorageStatus(
          State.LOST,
          Optional.of(finding.loss()),
          describe(finding)
              + ". Restore the data, or accept loss "
              + finding.loss().id()
              + " to start the node blank."
              + consequence);
    }
    return state
        .recovery()
        .map(Recovery::finding)
        .map(finding ->
            new StorageStatus(
                State.RECOVERING,
                Optional.of(finding.original()),
                describe(finding) + ". It has started blank and is recovering."))
        .orElseGet(() -> new StorageStatus(State.INTACT, Optional.empty(), "the WAL is intact"));
  }

  private static String describe(Finding finding) {
    return "the node has lost its durable state (%s): %s"
        .formatted(finding.loss().cause().text(), finding.evidence());
  }

  /**
   * Deletes the files of an earlier loss because the disk is full, unless they may be the last
   * copy.
   *
   * @return whether it has deleted any
   */
  public boolean freeSpace() throws IOException {
    boolean isExpendable =
        state.recovery().isEmpty()
            || !role.recoversFromPeers()
            || isLossAccepted()
            || (hasSearch && search.found());
    return isExpendable && SetAsideFiles.delete(disk, log::warn);
  }

  /** Says which files {@link #freeSpace} has kept, and how to give them up. */
  public Optional<String> keptFiles() throws IOException {
    if (SetAsideFiles.all(disk).isEmpty()) {
      return Optional.empty();
    }
    return state
        .recovery()
        .map(own ->
            "%s/lost-* may be the only copy of the data, so these files stay; expand the volume, or accept loss %s"
                .formatted(disk, own.finding().original().id()));
  }

  /** Starts to store the peers' positions and the postponed files, in the background. */
  public void savePeriodically() {
    peers.savePeriodically(this::retryPostponed);
  }

  /** Stores the peers' positions for the last time. Call it before closing the WAL. */
  public void close() {
    peers.close();
  }

  /** Returns the report for a durable offset of the WAL, or null if this run reports none. */
  @Nullable WalPosition position(long offset) {
    WalHistory history = history();
    return runIsRecorded
        ? new WalPosition(history.lineage(), history.runs().getLast().id(), offset, 0)
        : null;
  }

  WalHistory history() {
    return state.history().orElseThrow();
  }

  PeerPositionsFile peers() {
    return peers;
  }

  /** Whether this start has set the old WAL aside. */
  boolean hasStartedBlank() {
    return startedBlank;
  }

  StorageState state() {
    return state;
  }

  synchronized void save(StorageState next) throws IOException {
    StorageFile.write(disk, next);
    state = next;
  }
}
