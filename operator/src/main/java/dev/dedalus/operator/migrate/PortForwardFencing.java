package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;

/** Runs cutovers through port forwards of the API server. */
record PortForwardFencing(OpenCopies copies) implements Fencing {
  @Override
  public void connect(KubernetesClient client, Blueprint from, Blueprint to) throws IOException {
    copies.run(
        copies.loaded(to),
        copy -> {
          copy.replaceCutover(null);
          new PodControls(client).warmUp(to);
          copy.transfer.catchUp();
          copy.replaceCutover(new PodControls(client).connect(from, to));
          copy.transfer.catchUp();
        });
  }

  @Override
  public void cutOver(
      Blueprint to, long lastAttempt, CutoverAttempt.Journal journal, Timeline timeline)
      throws IOException {
    copies.run(
        copies.loaded(to),
        copy -> {
          try (CutoverAttempt cutover = copy.cutover.getAndSet(null)) {
            if (cutover == null) {
              throw new IOException("the connections to the old pods have been closed");
            }
            cutover.run(cutover.attemptAfter(lastAttempt), copy.transfer, journal, timeline);
          }
        });
  }

  @Override
  public void lift(KubernetesClient client, Blueprint from, long attempt) throws IOException {
    new PodControls(client).lift(from, attempt);
  }

  @Override
  public void forward(KubernetesClient client, Blueprint to) throws IOException {
    new PodControls(client).forward(to);
  }
}
