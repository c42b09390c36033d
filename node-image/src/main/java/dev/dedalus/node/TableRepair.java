package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.Log;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.semantics.TableMerge;
import dev.dedalus.transport.RepairInput;
import dev.dedalus.transport.RepairRequest;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.wal.ChangeBuffer;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Repairs a node that has lost its disk, before its first step: {@code recovers from peers by
 * merging TABLE from N after clearing COMPONENT}.
 *
 * <ol>
 *   <li>Every process of the cleared component discards its state. Acknowledgements that this node
 *       sent before the loss can then no longer complete a quorum.
 *   <li>The node appends the table's rows from N intact peers to its WAL. All instances of a part
 *       are partitioned alike, so the peers are the same partition of the other instances.
 * </ol>
 *
 * <p>The repair retries until it succeeds, or until a person accepts the loss. It is idempotent,
 * and starts from the beginning after a crash.
 */
final class TableRepair implements AutoCloseable {
  private static final int RETRY_MILLIS = 250;
  private static final int WRITE_BYTES = 1024 * 1024;

  private final NodeSettings settings;
  private final TableMerge merge;
  private final NodeWal wal;
  private final int relation;
  private final BooleanSupplier lossAccepted;
  private final Log log;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile String progress = "repairs its state from its peers";
  private String lastObstacle = "";

  private TableRepair(
      NodeSettings settings,
      TableMerge merge,
      NodeWal wal,
      int relation,
      BooleanSupplier lossAccepted,
      Log log) {
    this.settings = settings;
    this.merge = merge;
    this.wal = wal;
    this.relation = relation;
    this.lossAccepted = lossAccepted;
    this.log = log;
  }

  /**
   * Returns the repair of a node that has lost its disk, or empty if its WAL has no merged table.
   *
   * @param lossAccepted whether a person has decided that the node continues without some peers
   */
  static Optional<TableRepair> of(
      NodeSettings settings, NodeWal wal, BooleanSupplier lossAccepted, Log log) {
    // Only unsharded programs merge, so a relation's index is its number in the WAL.
    List<LoggedRelation> relations = wal.schema().orElseThrow().relations();
    return settings
        .placement()
        .program()
        .component(settings.node().component())
        .merge()
        .flatMap(merge ->
            IntStream.range(0, relations.size())
                .filter(i -> relations.get(i).relation().name().equals(merge.table()))
                .mapToObj(i -> new TableRepair(settings, merge, wal, i, lossAccepted, log))
                .findFirst());
  }

  /** Starts the repair on a thread of its own. The future completes when the rows are durable. */
  CompletableFuture<Void> start(AddressBook addresses) {
    Thread.ofPlatform().daemon().name("repair").start(() -> run(addresses));
    return done;
  }

  /** Returns what the repair is doing, as a phrase that follows the node's name. */
  String progress() {
    return progress;
  }

  private void run(AddressBook addresses) {
    try {
      List<PhysicalNode> cleared = nodesOf(merge.cleared());
      // One part can pass an old acknowledgement on to a part that has already been cleared.
      long rounds = cleared.stream().map(PhysicalNode::part).distinct().count();
      for (int round = 0; round < rounds; round++) {
        ask(addresses, RepairRequest.Action.CLEAR, cleared, cleared.size());
      }
      int copies = ask(addresses, RepairRequest.Action.COPY, peers(), merge.peers());
      log.info(
          "has merged `%s` from %d of %d required peers"
              .formatted(merge.table(), copies, merge.peers()));
      done.complete(null);
    } catch (InterruptedException | RuntimeException | Error failed) {
      done.completeExceptionally(failed);
    }
  }

  private List<PhysicalNode> nodesOf(Optional<String> component) {
    return settings.placement().nodes().stream()
        .filter(node -> component.equals(Optional.of(node.component())))
        .toList();
  }

  private List<PhysicalNode> peers() {
    PhysicalNode self = settings.node();
    return settings.placement().nodes().stream()
        .filter(node -> node.part().equals(self.part()) && node.partition() == self.partition())
        .filter(node -> !node.equals(self))
        .toList();
  }

  /**
   * Asks nodes in turn until enough have answered. After a person has accepted the loss, each
   * remaining node is asked once more.
   *
   * @return the number of nodes that have answered
   */
  private int ask(
      AddressBook addresses, RepairRequest.Action action, List<PhysicalNode> nodes, int needed)
      throws InterruptedException {
    List<PhysicalNode> answered = new ArrayList<>();
    while (true) {
      boolean lastRound = lossAccepted.getAsBoolean();
      List<String> obstacles = new ArrayList<>();
      for (PhysicalNode node : nodes) {
        if (answered.size() < needed && !answered.contains(node)) {
          try {
            request(addresses, action, node);
            answered.add(node);
          } catch (IOException failed) {
            obstacles.add(node.name() + " (" + Causes.describe(failed) + ")");
          }
        }
      }
      if (answered.size() >= needed || lastRound) {
        return answered.size();
      }
      waitFor(String.join(", ", obstacles));
    }
  }

  private void waitFor(String obstacle) throws InterruptedException {
    progress = "cannot repair `" + merge.table() + "` yet, and waits for " + obstacle;
    if (!obstacle.equals(lastObstacle)) {
      lastObstacle = obstacle;
      log.warn(progress);
    }
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
    if (done.isCancelled()) {
      throw new InterruptedException("the node is shutting down");
    }
  }

  private void request(AddressBook addresses, RepairRequest.Action action, PhysicalNode peer)
      throws IOException {
    RepairRequest request =
        new RepairRequest(settings.plan(), settings.node().name(), peer.name(), action);
    try (RepairInput in =
        RepairInput.open(
            addresses, request, settings.deployment(), settings.secret(), settings.tls())) {
      ChangeBuffer changes = new ChangeBuffer();
      for (Optional<WireInput> row = nextRow(in); row.isPresent(); row = nextRow(in)) {
        changes.add(relation, true, row.get());
        if (changes.size() >= WRITE_BYTES) {
          progress = "copies `" + merge.table() + "` from " + peer.name();
          wal.append(changes).join();
        }
      }
      if (!changes.isEmpty()) {
        wal.append(changes).join();
      }
    }
  }

  /** Reads a row's length and its wire encoding. Returns empty at the end of the response. */
  private static Optional<WireInput> nextRow(RepairInput in) throws IOException {
    byte[] head = in.readNBytes(Integer.BYTES);
    if (head.length == 0) {
      return Optional.empty();
    }
    int length = head.length < Integer.BYTES ? -1 : new WireInput(head, 0, head.length).readIntLe();
    byte[] row = in.readNBytes(Math.max(0, length));
    if (row.length != length) {
      throw new EOFException("its response ends within a row");
    }
    return Optional.of(new WireInput(row, 0, length));
  }

  /** Stops retrying. */
  @Override
  public void close() {
    done.cancel(false);
  }
}
