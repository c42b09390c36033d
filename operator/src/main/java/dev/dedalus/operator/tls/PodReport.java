package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod with its last answer to the question which TLS configuration is in force.
 *
 * @param isFresh whether the answer is recent enough to confirm a step
 */
record PodReport(Pod pod, TlsStatus.Answer answer, boolean isFresh) {
  static PodReport of(Pod pod, PodAnswers answers) {
    return answers
        .of(pod)
        .map(last -> new PodReport(pod, last.tls(), answers.isFresh(last)))
        .orElseGet(() -> new PodReport(pod, new TlsStatus.Silent(), false));
  }

  /** Treats an old status as silence. */
  PodReport ifFresh() {
    return isFresh ? this : new PodReport(pod, new TlsStatus.Silent(), false);
  }

  String name() {
    return pod.getMetadata().getName();
  }

  Map<String, String> labels() {
    return pod.getMetadata().getLabels();
  }

  Optional<TlsStatus.Peers> peers() {
    return status().flatMap(TlsStatus::peers);
  }

  Optional<TlsStatus.Clients> clients() {
    return status().flatMap(TlsStatus::clients);
  }

  /** The certificates that the pod presents to peers and to clients. */
  Stream<TlsStatus.Certificate> served() {
    return Stream.concat(
        peers().map(TlsStatus.Peers::certificate).stream(),
        clients().flatMap(TlsStatus.Clients::certificate).stream());
  }

  /** Why the pod has not loaded its mounted files. */
  Optional<String> error() {
    return peers()
        .flatMap(TlsStatus.Peers::error)
        .or(() -> clients().flatMap(TlsStatus.Clients::error));
  }

  private Optional<TlsStatus> status() {
    return answer instanceof TlsStatus.Reported(TlsStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }
}
