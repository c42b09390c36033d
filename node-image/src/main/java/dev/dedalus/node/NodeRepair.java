package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.health.Log;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageGuard;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.RepairOutput;
import dev.dedalus.transport.RepairRequest;
import dev.dedalus.transport.address.AddressBook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Connects a running node to both sides of a repair: its own {@link TableRepair} after a disk loss,
 * and the {@link RepairServer} for its peers. Used by the node's thread, except where a method says
 * otherwise.
 */
final class NodeRepair {
  private final Optional<NodeWal> wal;
  private final StorageGuard guard;
  private final PeerNetwork network;
  private final Executor loop;
  private final Supplier<StepLoop> steps;
  private final RepairServer server;
  private volatile Optional<TableRepair> pending = Optional.empty();

  NodeRepair(
      NodeSettings settings,
      Optional<NodeWal> wal,
      StorageGuard guard,
      PeerNetwork network,
      Executor loop,
      Supplier<StepLoop> steps,
      Log log) {
    this.wal = wal;
    this.guard = guard;
    this.network = network;
    this.loop = loop;
    this.steps = steps;
    this.server = new RepairServer(settings, wal, this::clear);
    Optional<NodeStorage> storage = wal.flatMap(NodeWal::storage);
    if (storage.flatMap(own -> own.status().loss()).isPresent()) {
      pending =
          TableRepair.of(settings, wal.orElseThrow(), storage.orElseThrow()::isLossAccepted, log);
    }
  }

  /** Whether the node must neither run a step nor accept a message yet. */
  boolean isPending() {
    return pending.isPresent();
  }

  /** What the pending repair is doing, as a phrase that follows the node's name. Thread-safe. */
  Optional<String> waitsFor() {
    return pending.map(TableRepair::progress);
  }

  /**
   * Starts the pending repair, if there is one.
   *
   * @param repaired runs on the node's thread once the copied rows are in the WAL
   */
  void start(AddressBook addresses, Runnable repaired, Consumer<Throwable> failed) {
    if (pending.isPresent()) {
      var _ =
          pending
              .get()
              .start(addresses)
              .whenCompleteAsync(
                  (none, failure) -> {
                    if (failure != null) {
                      failed.accept(failure);
                    } else {
                      pending = Optional.empty();
                      repaired.run();
                    }
                  },
                  loop);
    }
  }

  /** Answers a peer. Only a node whose WAL is known to be intact may serve a copy. */
  void requested(RepairRequest request, RepairOutput out) {
    if (request.action() == RepairRequest.Action.CLEAR) {
      server.serve(request, out);
    } else if (guard.waitsFor().isPresent()) {
      out.refuse("it has lost its disk too");
    } else if (network.isCheckingPosition()) {
      out.refuse("its peers have not confirmed its WAL position yet");
    } else {
      server.serve(request, out);
    }
  }

  /** Deletes the durable rows, and starts a new incarnation to drop everything else. */
  private CompletableFuture<Void> clear(String peer) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            if (wal.isPresent()) {
              wal.get().clear(steps.get()::handOut);
            }
          } catch (IOException failed) {
            throw new UncheckedIOException(Causes.describe(failed), failed);
          }
          network.restart("discarding the state, because " + peer + " has lost its disk");
        },
        loop);
  }

  /** Stops the pending repair. Thread-safe. */
  void close() {
    pending.ifPresent(TableRepair::close);
  }
}
