package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A protocol's StatefulSets and pods, of all plans, and what the pods report. */
final class Fleet {

  private final List<StatefulSet> sets;
  private final List<PodReport> pods;

  Fleet(List<StatefulSet> sets, List<PodReport> pods) {
    this.sets = List.copyOf(sets);
    this.pods = List.copyOf(pods);
  }

  List<StatefulSet> sets() {
    return sets;
  }

  List<PodReport> pods() {
    return pods;
  }

  boolean isEmpty() {
    return sets.isEmpty() && pods.isEmpty();
  }

  /** The pods that use the certificate of a peer, or that will once they run. */
  List<PodReport> tlsPods() {
    return pods.stream().filter(pod -> TlsMounts.hasPeer(pod.pod().getSpec())).toList();
  }

  /** Whether no pod and no template mounts the certificate of a peer. */
  boolean isUnmounted() {
    return sets.stream().map(Fleet::template).noneMatch(TlsMounts::hasPeer)
        && pods.stream().noneMatch(pod -> TlsMounts.hasPeer(pod.pod().getSpec()));
  }

  /** Whether all pods exist, and they and any that replace them mount their certificates. */
  boolean isFullyMounted() {
    int wanted = sets.stream().mapToInt(set -> StatefulSetState.of(set).wanted()).sum();
    return !pods.isEmpty()
        && pods.size() >= wanted
        && tlsPods().size() == pods.size()
        && sets.stream().map(Fleet::template).allMatch(TlsMounts::hasPeer);
  }

  /** The pods with a peer's certificate that do not report a mode. */
  List<String> notInMode(PeerTlsMode mode) {
    return failing(peers -> peers.mode() == mode);
  }

  /** The pods with a peer's certificate that may have a connection without TLS. */
  List<String> withPlaintext() {
    return failing(peers -> peers.plaintextConnections() == 0);
  }

  /** The pods with a peer's certificate that do not report all of some CAs as trusted. */
  List<String> notTrusting(List<X509Certificate> authorities) {
    List<TlsStatus.Certificate> wanted =
        authorities.stream().map(TlsStatus.Certificate::of).toList();
    return failing(peers -> peers.authorities().containsAll(wanted));
  }

  /** Whether every router reports the access file with this hash. */
  boolean allRoutersHave(Optional<String> accessHash) {
    return routers()
        .allMatch(pod -> pod.clients().flatMap(TlsStatus.Clients::accessHash).equals(accessHash));
  }

  /** Whether a router serves clients without credentials, or will once it runs. */
  boolean hasAnonymousRouter() {
    return routerSpecs().anyMatch(pod -> !TlsMounts.hasAccess(pod))
        || routers()
            .anyMatch(pod -> pod.clients().filter(TlsStatus.Clients::anonymous).isPresent());
  }

  /** The specs of the routers that run, and of those that their StatefulSets would start. */
  Stream<PodSpec> routerSpecs() {
    return Stream.concat(
        sets.stream()
            .filter(set -> TlsNames.isRouter(labels(set)) && StatefulSetState.of(set).wanted() > 0)
            .map(Fleet::template),
        routers().map(pod -> pod.pod().getSpec()));
  }

  private Stream<PodReport> routers() {
    return pods.stream().filter(pod -> TlsNames.isRouter(pod.labels()));
  }

  /** Returns a StatefulSet's pod template, or the spec of a pod that has outlived the set. */
  Optional<PodSpec> current(String set) {
    return sets.stream()
        .filter(one -> one.getMetadata().getName().equals(set))
        .map(Fleet::template)
        .findFirst()
        .or(() ->
            pods.stream()
                .filter(pod -> belongsTo(pod, set) && !pod.pod().isMarkedForDeletion())
                .map(pod -> pod.pod().getSpec())
                .findFirst());
  }

  static PodSpec template(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec();
  }

  static Map<String, String> labels(StatefulSet set) {
    return set.getSpec().getTemplate().getMetadata().getLabels();
  }

  private static boolean belongsTo(PodReport pod, String set) {
    return pod.name().lastIndexOf('-') == set.length() && pod.name().startsWith(set);
  }

  private List<String> failing(Predicate<TlsStatus.Peers> test) {
    return tlsPods().stream()
        .filter(pod -> pod.peers().filter(test).isEmpty())
        .map(PodReport::name)
        .toList();
  }
}
