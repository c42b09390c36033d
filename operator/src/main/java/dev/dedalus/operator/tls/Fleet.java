package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A protocol's StatefulSets and pods, of all plans, and what the pods report. */
final class Fleet {
  /** The number of images that the state remembers as capable of TLS. */
  static final int IMAGES_MAX = 8;

  private final List<StatefulSet> sets;
  private final List<PodReport> pods;
  private final List<String> capableImages;
  private final Set<String> oldImages;

  /**
   * Classifies the images. The health port is not authenticated, so an image that is known to be
   * capable stays so: a forged "not found" must not switch a protocol back to plaintext.
   */
  Fleet(List<StatefulSet> sets, List<PodReport> pods, List<String> knownCapable) {
    this.sets = List.copyOf(sets);
    this.pods = List.copyOf(pods);
    oldImages = images(TlsStatus.Unsupported.class);
    oldImages.removeAll(knownCapable);
    List<String> capable = new ArrayList<>(knownCapable);
    images(TlsStatus.Reported.class).stream()
        .filter(image -> !oldImages.contains(image) && !knownCapable.contains(image))
        .forEach(capable::add);
    capableImages =
        List.copyOf(capable.subList(Math.max(0, capable.size() - IMAGES_MAX), capable.size()));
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

  List<String> capableImages() {
    return capableImages;
  }

  /** The images of running pods that predate TLS. An image can be neither old nor capable yet. */
  Set<String> oldImages() {
    return Collections.unmodifiableSet(oldImages);
  }

  /** The pods that use the certificate of a peer, or that will once they run. */
  List<PodReport> tlsPods() {
    return pods.stream()
        .filter(pod -> TlsMounts.hasPeer(pod.pod().getSpec()) && !oldImages.contains(image(pod)))
        .toList();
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
        && sets.stream()
            .allMatch(set ->
                TlsMounts.hasPeer(template(set))
                    && capableImages.contains(TlsMounts.image(template(set))));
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

  /** Returns a pod's image as its template names it, because a webhook may rewrite the name. */
  String image(PodReport pod) {
    String revision = pod.labels().get(ObjectLabels.REVISION);
    return TlsMounts.image(
        sets.stream()
            .filter(set ->
                revision != null
                    && StatefulSetState.of(set).isSeen()
                    && revision.equals(set.getStatus().getUpdateRevision()))
            .map(Fleet::template)
            .findFirst()
            .orElse(pod.pod().getSpec()));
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

  private Set<String> images(Class<? extends TlsStatus.Answer> answer) {
    return pods.stream()
        .filter(pod -> answer.isInstance(pod.answer()))
        .map(this::image)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
