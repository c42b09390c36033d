package dev.dedalus.operator.migrate;

import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.migrate.OpenCopies.Copy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/** Coordinates state transfers through port forwards of the API server. */
public final class PortForwardStateTransfer implements StateTransfer {

  private final InstantSource clock;
  private final OpenCopies copies = new OpenCopies();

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
        copies.add(to, processes, pods.create(from, to)),
        copy -> {
          pods.begin(copy.transfer, from);
          copy.transfer.catchUp();
          copies.markLoaded(copy, clock.instant());
        });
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
  public void release(KubernetesClient client, Blueprint to) throws IOException {
    copies.find(to).filter(Copy::isLoaded).ifPresent(copy -> copies.forget(copy::equals));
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
