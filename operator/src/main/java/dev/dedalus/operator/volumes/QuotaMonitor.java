package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.PodProblem;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Finds the nodes whose storage quota is exceeded. Such a node stays ready, so no informer reports
 * it. The monitor polls the {@value #PROTOCOLS_MAX} most recently reconciled protocols with
 * volumes, and causes a reconcile only if the set of full nodes has changed.
 */
public final class QuotaMonitor {
  /** The pause between two calls of {@link #poll} in a deployed operator. */
  public static final Duration PERIOD = Duration.ofMinutes(1);

  private static final int PROTOCOLS_MAX = 10_000;
  private static final Logger LOG = Logger.getLogger(QuotaMonitor.class);

  private final StorageProbe probe;
  private final Map<ResourceID, Watched> protocols = new LinkedHashMap<>(16, 0.75f, true);
  private volatile Consumer<ResourceID> listener = protocol -> {};

  /** A protocol, and the description of each exceeded quota by pod. */
  private record Watched(KubernetesClient client, SortedMap<String, String> exceeded) {}

  /** Creates a monitor that watches no protocol yet. */
  public QuotaMonitor(StorageProbe probe) {
    this.probe = probe;
  }

  /** Sets the listener that is told for which protocol the set of full nodes has changed. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /** Returns the result of the last poll, and includes the protocol in later polls. */
  synchronized List<PodProblem> problems(KubernetesClient client, ResourceID protocol) {
    Watched watched =
        protocols.computeIfAbsent(protocol, _ -> new Watched(client, new TreeMap<>()));
    if (protocols.size() > PROTOCOLS_MAX) {
      protocols.remove(protocols.keySet().iterator().next());
    }
    List<PodProblem> problems = new ArrayList<>();
    watched
        .exceeded()
        .forEach((pod, description) ->
            problems.add(
                new PodProblem(
                    pod,
                    Optional.of(Reason.QuotaExceeded),
                    "%s is full, so the routers may reject requests with status 507 (%s)"
                        .formatted(pod, description))));
    return problems;
  }

  /** Asks the nodes of all watched protocols, one protocol after another. Never throws. */
  public void poll() {
    Map<ResourceID, Watched> watched;
    synchronized (this) {
      watched = new LinkedHashMap<>(protocols);
    }
    watched.forEach((protocol, before) -> {
      try {
        poll(protocol, before);
      } catch (KubernetesClientException | IllegalStateException failure) {
        LOG.debugf("%s: cannot poll the storage quota: %s", protocol, failure);
      }
    });
  }

  private void poll(ResourceID protocol, Watched before) {
    List<Pod> pods =
        before
            .client()
            .pods()
            .inNamespace(protocol.getNamespace().orElseThrow())
            .withLabel(ObjectLabels.PROTOCOL, protocol.getName())
            .withLabel(ObjectLabels.PART)
            .list()
            .getItems();
    SortedMap<String, String> exceeded = exceeded(pods);
    synchronized (this) {
      if (pods.isEmpty()) {
        protocols.remove(protocol);
      } else {
        protocols.replace(protocol, new Watched(before.client(), exceeded));
      }
    }
    if (!exceeded.keySet().equals(before.exceeded().keySet())) {
      listener.accept(protocol);
    }
  }

  private SortedMap<String, String> exceeded(List<Pod> pods) {
    Map<String, Future<Optional<StorageStatus>>> answers = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      pods.forEach(
          pod -> answers.put(pod.getMetadata().getName(), threads.submit(() -> probe.ask(pod))));
    }
    SortedMap<String, String> exceeded = new TreeMap<>();
    answers.forEach((pod, answer) ->
        answer
            .resultNow()
            .flatMap(StorageStatus::quotaExceeded)
            .ifPresent(text -> exceeded.put(pod, text)));
    return exceeded;
  }
}
