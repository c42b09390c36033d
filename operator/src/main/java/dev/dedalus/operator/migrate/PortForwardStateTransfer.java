package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.Spool;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.migrate.OpenCopies.Copy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** Coordinates state transfers through port forwards of the API server. */
public final class PortForwardStateTransfer implements StateTransfer {
  /** A migration beyond this number is examined again by its next bulk copy. */
  private static final int UNFENCED_MAX = 256;

  private final InstantSource clock;
  private final Spool spool = new Spool(Spool.POD_BYTES_MAX);
  private final OpenCopies copies = new OpenCopies();

  /** The latest migrations in which a node image had no control port. */
  private final Set<String> unfenced = Collections.synchronizedSet(new LinkedHashSet<>());

  /** Creates a transfer with no open connections. */
  public PortForwardStateTransfer(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
      throws IOException {
    copies.forget(copy -> copy.hasExpired(clock.instant()));
    abandon(OpenCopies.protocol(to));
    PodTransfers pods = new PodTransfers(client);
    copies.run(
        copies.add(to, processes, pods.create(from, to, spool)),
        copy -> {
          pods.begin(copy.transfer, from);
          PodControls controls = new PodControls(client);
          // Silence alone proves nothing: the control ports may only be unreachable.
          recordSupport(
              to, !copy.transfer.hasVersion1Node() || (controls.exist(from) && controls.exist(to)));
          copy.transfer.catchUp();
          copies.markLoaded(copy, clock.instant());
        });
  }

  private void recordSupport(Blueprint to, boolean isSupported) {
    synchronized (unfenced) {
      var _ =
          isSupported ? unfenced.remove(OpenCopies.move(to)) : unfenced.add(OpenCopies.move(to));
      if (unfenced.size() > UNFENCED_MAX) {
        unfenced.remove(unfenced.iterator().next());
      }
    }
  }

  @Override
  public boolean isPrepared(Blueprint to, String processes) {
    return copies
        .find(to)
        .filter(copy -> copy.isLoaded() && copy.processes.equals(processes))
        .filter(copy -> !copy.hasExpired(clock.instant()))
        .isPresent();
  }

  @Override
  public Optional<PreCopyTransfer.Progress> progress(Blueprint to) {
    return copies.find(to).map(copy -> copy.transfer.progress());
  }

  @Override
  public Optional<MigrationTasks.Task> unfencedCopy(Blueprint to) {
    return unfenced.contains(OpenCopies.move(to))
        ? Optional.of(() -> copies.run(copies.loaded(to), copy -> copy.transfer.follow()))
        : Optional.empty();
  }

  @Override
  public void release(KubernetesClient client, Blueprint to) throws IOException {
    Optional<Copy> open = copies.find(to).filter(Copy::isLoaded);
    try {
      if (open.isPresent() && unfencedCopy(to).isPresent()) {
        open.get().transfer.release();
        return;
      }
    } catch (IOException gone) {
      // Fall back to new connections below, which reach nodes that have restarted.
    } finally {
      open.ifPresent(copy -> copies.forget(copy::equals));
    }
    new PodTransfers(client).release(to);
  }

  @Override
  public void abandon(ResourceID protocol) {
    copies.abandon(protocol);
  }

  @Override
  public Fencing fencing() {
    return new PortForwardFencing(copies);
  }
}
