package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;

/** The cutover that fences the old nodes while the old routers keep their clients. */
public interface Fencing {
  /**
   * Copies the latest changes, and connects to the old pods, while clients are still served.
   *
   * @throws IOException if a node is unreachable, or the replicas lag
   */
  void connect(KubernetesClient client, Blueprint from, Blueprint to) throws IOException;

  /**
   * Runs an attempt over the connections of {@link #connect}; see {@link CutoverAttempt#run}.
   *
   * @param lastAttempt the number of the latest recorded attempt, or 0
   */
  void cutOver(Blueprint to, long lastAttempt, CutoverAttempt.Journal journal, Timeline timeline)
      throws IOException;

  /** Lifts the fences of an aborted attempt. */
  void lift(KubernetesClient client, Blueprint from, long attempt) throws IOException;

  /** Tells the routers of earlier plans that are still running to forward to a committed plan. */
  void forward(KubernetesClient client, Blueprint to) throws IOException;
}
