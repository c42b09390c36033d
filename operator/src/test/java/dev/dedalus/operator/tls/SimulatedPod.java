package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.pki.PemText;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A process that loads its mounted files only when the test delivers them. */
final class SimulatedPod {
  final Pod pod;
  private Map<String, String> peerFiles = Map.of();
  private Map<String, String> clientFiles = Map.of();
  private Optional<String> accessFile = Optional.empty();

  SimulatedPod(StatefulSet set) {
    pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(set.getMetadata().getName() + "-0")
            .withLabels(Fleet.labels(set))
            .endMetadata()
            .withSpec(Fleet.template(set))
            .build();
  }

  /** Loads what the pod's volumes refer to. A missing object fails the test. */
  void deliver(MemoryStore store) {
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getProjected() != null) {
        VolumeProjection source = volume.getProjected().getSources().getFirst();
        switch (volume.getName()) {
          case "peer-tls" -> peerFiles = store.get(source.getSecret().getName());
          case "client-tls" -> clientFiles = store.get(source.getSecret().getName());
          default ->
              accessFile = Optional.of(store.get(source.getConfigMap().getName(), "access.json"));
        }
      }
    }
  }

  Optional<AccessFile> access() {
    return accessFile.map(AccessFile::parse);
  }

  Optional<PeerTlsMode> mode() {
    return PeerTlsMode.of(peerFiles.getOrDefault("mode", ""));
  }

  boolean dialsTls() {
    return mode().filter(mode -> mode != PeerTlsMode.ACCEPT).isPresent();
  }

  X509Certificate certificate() {
    return read(peerFiles, "tls.crt").getFirst();
  }

  Optional<X509Certificate> clientCertificate() {
    return read(clientFiles, "tls.crt").stream().findFirst();
  }

  List<X509Certificate> trusted() {
    return read(peerFiles, "ca.crt");
  }

  TlsStatus.Answer answer(int plaintextConnections) {
    Optional<TlsStatus.Peers> peers =
        mode()
            .map(mode ->
                new TlsStatus.Peers(
                    mode,
                    TlsStatus.Certificate.of(certificate()),
                    trusted().stream().map(TlsStatus.Certificate::of).toList(),
                    plaintextConnections,
                    Optional.empty()));
    TlsStatus.Clients clients =
        new TlsStatus.Clients(
            clientCertificate().map(TlsStatus.Certificate::of),
            List.of(),
            accessFile.map(AccessFile::hash),
            access().filter(AccessFile::anonymous).isPresent(),
            Optional.empty());
    return new TlsStatus.Reported(
        new TlsStatus(
            peers,
            Optional.of(clients).filter(_ -> !clientFiles.isEmpty() || accessFile.isPresent())));
  }

  private static List<X509Certificate> read(Map<String, String> files, String name) {
    return PemText.certificates(files.getOrDefault(name, ""));
  }
}
