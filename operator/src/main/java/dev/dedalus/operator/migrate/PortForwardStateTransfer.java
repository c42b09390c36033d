package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Transfers state between pods through port forwards of the API server: a bulk copy while the old
 * nodes still serve, and then the changes made since.
 */
public final class PortForwardStateTransfer implements StateTransfer {
  private final InstantSource clock;
  private final Map<ResourceID, Preparation> prepared = new ConcurrentHashMap<>();

  /**
   * A finished bulk copy, with the open connections over which later changes are sent.
   *
   * @param move the id of the migration
   * @param processes identifies the processes of both plans
   * @param ready when the new nodes began to wait for the next command
   */
  private record Preparation(String move, String processes, PreCopyTransfer handover, Instant ready)
      implements Closeable {
    /** How long the new nodes wait for the next command. */
    private static final Duration LASTS = Duration.ofMinutes(10);

    /** Returns a copy in which the nodes began to wait at the given time. */
    Preparation readyAt(Instant now) {
      return new Preparation(move, processes, handover, now);
    }

    /** Whether the nodes have stopped waiting. */
    boolean isOver(Instant now) {
      return now.isAfter(ready.plus(LASTS));
    }

    /** Closes the connections. New nodes that have not been released start over. */
    @Override
    public void close() {
      try (handover) {
        // Only closes the resources. The nodes notice that their connections have closed.
      } catch (IOException gone) {
        // The other end is already disconnected.
      }
    }
  }

  /** Creates a transfer with no open connections. */
  public PortForwardStateTransfer(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
      throws IOException {
    forget(preparation -> preparation.isOver(clock.instant()));
    abandon(protocol(to));
    PodTransfers pods = new PodTransfers(client);
    PreCopyTransfer transfer = pods.create(from, to);
    Preparation preparation = new Preparation(move(to), processes, transfer, clock.instant());
    try {
      pods.begin(transfer, from);
      transfer.catchUp();
    } catch (IOException | RuntimeException failed) {
      preparation.close();
      throw failed;
    }
    Preparation other = prepared.put(protocol(to), preparation.readyAt(clock.instant()));
    if (other != null) {
      other.close();
    }
  }

  @Override
  public boolean isPrepared(Blueprint to, String processes) {
    return preparation(to)
        .filter(preparation -> preparation.processes().equals(processes))
        .filter(preparation -> !preparation.isOver(clock.instant()))
        .isPresent();
  }

  @Override
  public void transferDelta(Blueprint to) throws IOException {
    Preparation preparation =
        preparation(to)
            .orElseThrow(() ->
                new IOException("the bulk copy to plan " + to.planName() + " must be repeated"));
    try {
      preparation.handover().follow();
    } catch (IOException | RuntimeException failed) {
      forget(preparation::equals);
      throw failed;
    }
  }

  @Override
  public void release(KubernetesClient client, Blueprint to) throws IOException {
    Optional<Preparation> preparation = preparation(to);
    if (preparation.isPresent()) {
      try {
        preparation.get().handover().release();
        return;
      } catch (IOException gone) {
        // Fall back to new connections below, which reach nodes that have restarted.
      } finally {
        forget(preparation.get()::equals);
      }
    }
    new PodTransfers(client).release(to);
  }

  @Override
  public void abandon(ResourceID protocol) {
    Preparation preparation = prepared.remove(protocol);
    if (preparation != null) {
      preparation.close();
    }
  }

  private void forget(Predicate<Preparation> which) {
    prepared
        .values()
        .removeIf(preparation -> {
          boolean goes = which.test(preparation);
          if (goes) {
            preparation.close();
          }
          return goes;
        });
  }

  /**
   * The preparation for this migration, ignoring one for another migration of the same protocol.
   */
  private Optional<Preparation> preparation(Blueprint to) {
    return Optional.ofNullable(prepared.get(protocol(to)))
        .filter(preparation -> preparation.move().equals(move(to)));
  }

  private static String move(Blueprint blueprint) {
    return String.valueOf(blueprint.move());
  }

  private static ResourceID protocol(Blueprint blueprint) {
    return new ResourceID(blueprint.protocol(), blueprint.namespace());
  }
}
