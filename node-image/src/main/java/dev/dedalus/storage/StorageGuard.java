package dev.dedalus.storage;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.admin.health.StorageStatus.Loss;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.storage.StorageState.Finding;
import dev.dedalus.storage.StorageState.Recovery;
import dev.dedalus.transport.DataState;
import dev.dedalus.transport.GroupStorage;
import dev.dedalus.transport.LocalStorage;
import dev.dedalus.transport.PeerPositions;
import dev.dedalus.transport.WalPosition;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Guards the durable state of a running node (docs/internals/recovery.md). Used by the node's
 * thread, except where a method says otherwise.
 *
 * <p>A part that starts blank after its own loss <em>leads</em>: it keeps its restart group from
 * forming until every other part with a WAL has durably <em>followed</em>, that is, given up its
 * own WAL. No step therefore ever runs on a mixture of blank and old parts.
 */
public final class StorageGuard implements LocalStorage {
  private final StorageRole role;
  private final Optional<NodeStorage> storage;
  private final Consumer<String> log;
  private final Consumer<Throwable> stop;
  private final PeerPositions positions;
  private final Map<String, GroupStorage> statements = new HashMap<>();
  private final Set<String> notFollowed = new ConcurrentSkipListSet<>();
  private @Nullable WalPosition position;
  private volatile boolean fenced;
  private boolean leading;
  private boolean blank;
  private boolean running;
  private boolean ready;

  /**
   * Creates the guard of a node.
   *
   * @param storage empty if the node has no WAL, or does not track losses
   * @param stop receives a {@link StorageLostException} if the node must start again from its
   *     directory, or an {@link IOException} if it must exit
   */
  public StorageGuard(
      StorageRole role,
      Optional<NodeStorage> storage,
      Consumer<String> log,
      Consumer<Throwable> stop) {
    this.role = role;
    this.storage = storage;
    this.log = log;
    this.stop = stop;
    this.positions =
        storage.map(own -> own.peers().positions()).orElseGet(() -> new PeerPositions(Map.of()));
    this.leading = recovery().filter(Recovery::leading).isPresent();
    this.blank = leading || storage.filter(NodeStorage::hasStartedBlank).isPresent();
    if (leading) {
      notFollowed.addAll(role.durableParts());
    }
  }

  private Optional<Recovery> recovery() {
    return storage.flatMap(own -> own.state().recovery());
  }

  @Override
  public PeerPositions positions() {
    return positions;
  }

  @Override
  public Set<String> witnesses() {
    return storage.isPresent() ? role.witnesses() : Set.of();
  }

  @Override
  public boolean needsCheck() {
    return storage.filter(own -> own.history().canConflict()).isPresent();
  }

  @Override
  public @Nullable WalPosition position() {
    return position;
  }

  /** Records that the WAL is durable up to an offset. */
  public void durable(long offset) {
    if (storage.isPresent()) {
      position = storage.get().position(offset);
    }
  }

  @Override
  public void check(String peer, WalPosition remembered) {
    Optional<Cause> conflict = storage.flatMap(own -> own.history().conflict(remembered));
    conflict.ifPresent(
        cause -> lose(cause, peer + " has seen writes of this node that its WAL does not contain"));
  }

  /** Records that the WAL does not belong to those of the other parts, and stops the node. */
  public void rolledBack(String evidence) {
    if (storage.isPresent()) {
      lose(Cause.ROLLED_BACK, evidence);
    } else {
      stop.accept(new IOException(evidence));
    }
  }

  private void lose(Cause cause, String evidence) {
    if (!fenced) {
      fence(own -> own.recordLoss(cause, evidence, false), evidence);
    }
  }

  @Override
  public boolean isFenced() {
    return fenced;
  }

  @Override
  public boolean awaitsOtherParts() {
    return leading;
  }

  @Override
  public DataState dataState() {
    if (fenced || recovery().isPresent()) {
      return DataState.LOST;
    }
    if (storage.isEmpty() || !running) {
      return DataState.UNKNOWN;
    }
    return areAllPartsReady() ? DataState.READY : DataState.INTACT;
  }

  @Override
  public boolean awaitsSource() {
    // Every pass asks, so the usual case allocates nothing.
    return recovery().isPresent() && storage.orElseThrow().lossWithoutSource().isPresent();
  }

  @Override
  public void reported(String peer, DataState state) {
    updateSearch(search -> search.with(peer, state));
  }

  @Override
  public void checkAcceptance() {
    if (storage.filter(NodeStorage::isLossAccepted).isPresent()) {
      updateSearch(SourceSearch::withAcceptance);
    }
  }

  /**
   * A new group needs blank members: a Raft server that has heard of a term never founds one. The
   * node therefore records whether old data may have reached it, and discards that data once all
   * complete copies are gone and the loss is accepted.
   */
  private void updateSearch(UnaryOperator<SourceSearch> change) {
    if (fenced || recovery().isEmpty()) {
      return;
    }
    Recovery recovery = recovery().get();
    SourceSearch search = change.apply(storage.orElseThrow().search());
    storage.orElseThrow().continueSearch(search);
    if (recovery.partial() && search.accepted() && search.isDataGone()) {
      fence(NodeStorage::startBlankAgain, "its recovery cannot finish and the loss is accepted");
    } else if (!recovery.partial() && running && search.isDataLeft()) {
      Recovery partial = new Recovery(recovery.finding(), false, recovery.leading(), true);
      var _ = update(own -> own.save(own.state().withRecovery(Optional.of(partial))));
    }
  }

  @Override
  public GroupStorage statement(String part) {
    Optional<Loss> led = recovery().filter(any -> leading).map(own -> own.finding().loss());
    return new GroupStorage(
        led.map(Loss::id).orElse(""),
        led.map(loss -> loss.cause().text()).orElse(""),
        followed(part),
        recovery().isPresent(),
        ready);
  }

  private String followed(String part) {
    return storage.map(own -> own.state().followed().getOrDefault(part, "")).orElse("");
  }

  @Override
  public boolean stated(String part, GroupStorage statement) throws MalformedFrameException {
    statements.put(part, statement);
    if (fenced || storage.isEmpty()) {
      return false;
    }
    GroupStorage before = statement(part);
    if (!statement.loss().isEmpty() && !statement.loss().equals(followed(part))) {
      follow(part, loss(statement));
    }
    if (!fenced && leading && statement.followed().equals(before.loss())) {
      notFollowed.remove(part);
      if (notFollowed.isEmpty()) {
        stopLeading();
      }
    }
    resolve();
    return !before.equals(statement(part));
  }

  private static Loss loss(GroupStorage statement) throws MalformedFrameException {
    Optional<Cause> cause = Cause.of(statement.cause());
    if (cause.isEmpty() || !Loss.isId(statement.loss())) {
      throw new MalformedFrameException("a STORAGE frame with an invalid loss");
    }
    return new Loss(cause.get(), statement.loss());
  }

  private void follow(String part, Loss loss) {
    if (blank) {
      var _ = update(own -> own.save(own.state().following(part, loss.id())));
      return;
    }
    String evidence = part + ", another part of this logical node, has lost its disk";
    Finding finding = new Finding(loss, evidence, false);
    fence(
        own -> own.save(own.state().following(part, loss.id()).startingBlank(finding, false)),
        evidence);
  }

  private void stopLeading() {
    Optional<Recovery> done =
        recovery().map(own -> new Recovery(own.finding(), false, false, own.partial()));
    if (update(own -> own.save(own.state().withRecovery(done)))) {
      leading = false;
    }
  }

  /** Records that the node may run a step, after which its WAL is no longer known to be blank. */
  public void running() {
    blank = false;
    running = true;
    updateSearch(UnaryOperator.identity());
  }

  /** Whether {@link #running} has been called in this incarnation. */
  public boolean isRunning() {
    return running;
  }

  /** Whether any part's disk records that the logical node is recovering. */
  public boolean isRecovering() {
    return recovery().isPresent()
        || statements.values().stream().anyMatch(GroupStorage::recovering);
  }

  /** Records the start of an incarnation, which is not ready yet. */
  public void startLife() {
    running = false;
    ready = false;
  }

  /** Whether {@link #ready} has been called in this incarnation. */
  public boolean isReady() {
    return ready;
  }

  /**
   * Records that the node has run a step, that its readiness condition has held if it has one, and
   * that the step is durable. The node's statements change.
   */
  public void ready() {
    ready = true;
    resolve();
  }

  private boolean areAllPartsReady() {
    return ready
        && role.readinessParts().stream()
            .allMatch(part -> statements.getOrDefault(part, GroupStorage.NONE).ready());
  }

  private void resolve() {
    if (areAllPartsReady() && !fenced && recovery().isPresent()) {
      String id = recovery().get().finding().original().id();
      if (update(own -> own.save(own.state().withRecovery(Optional.empty())))) {
        log.accept("the recovery from loss " + id + " is complete");
      }
    }
  }

  /** The state of the disk, or empty if the node has none. Thread-safe. */
  public Optional<StorageStatus> status() {
    return storage.map(NodeStorage::status);
  }

  /** Why the node is not ready, as a phrase that follows its name. Thread-safe. */
  public Optional<String> waitsFor() {
    if (fenced) {
      return Optional.of("has lost its durable state");
    }
    if (!notFollowed.isEmpty()) {
      return Optional.of(
          "has lost its disk, and waits for " + String.join(", ", notFollowed) + " to start blank");
    }
    Optional<Finding> waiting = storage.flatMap(NodeStorage::lossWithoutSource);
    if (waiting.isPresent()) {
      return storage.map(
          own -> "has lost its disk, and " + own.search().describe(waiting.get().original().id()));
    }
    return recovery().map(any -> "is recovering from a lost disk");
  }

  private interface Update {
    void apply(NodeStorage storage) throws IOException;
  }

  private void fence(Update record, String evidence) {
    fenced = true;
    if (update(record)) {
      stop.accept(new StorageLostException(evidence));
    }
  }

  /** Returns whether the update is durable. If it is not, the node must exit. */
  private boolean update(Update update) {
    try {
      update.apply(storage.orElseThrow());
      return true;
    } catch (IOException failed) {
      fenced = true;
      stop.accept(failed);
      return false;
    }
  }
}
