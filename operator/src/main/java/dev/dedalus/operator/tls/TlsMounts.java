package dev.dedalus.operator.tls;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.crds.ClientTls;
import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.operator.fetch.ClientChecks;
import dev.dedalus.pki.Credential;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds certificates and the access file to a pod template. A process finds them through environment
 * variables.
 */
final class TlsMounts {
  static final String ACCESS_FILE = "access.json";
  static final String AUTHORITIES = "ca.crt";

  private static final String PEER = "peer-tls";
  private static final String CLIENT_VARIABLE = "DEDALUS_CLIENT_TLS_DIR";
  private static final String ACCESS = "access";

  private TlsMounts() {}

  static boolean hasPeer(PodSpec pod) {
    return has(pod, PeerIdentity.DIRECTORY_VARIABLE);
  }

  static boolean hasClientTls(PodSpec pod) {
    return has(pod, CLIENT_VARIABLE);
  }

  static boolean hasAccess(PodSpec pod) {
    return has(pod, AccessFile.VARIABLE);
  }

  static boolean hasAny(PodSpec pod) {
    return hasPeer(pod) || hasClientTls(pod) || hasAccess(pod);
  }

  /** Whether a router's pod has every mount that the settings ask for. */
  static boolean restricts(PodSpec pod, TlsSettings settings) {
    return (settings.clientTls() == null || hasClientTls(pod))
        && (!settings.hasAccessFile() || hasAccess(pod));
  }

  static boolean mountsSecret(PodSpec pod, String name) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getProjected() != null)
        .flatMap(volume -> volume.getProjected().getSources().stream())
        .anyMatch(
            source -> source.getSecret() != null && source.getSecret().getName().equals(name));
  }

  /** Returns the name of the Secret with a pod's peer certificate. */
  static Optional<String> peerSecret(PodSpec pod) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getName().equals(PEER) && volume.getProjected() != null)
        .flatMap(volume -> volume.getProjected().getSources().stream())
        .filter(source -> source.getSecret() != null)
        .map(source -> source.getSecret().getName())
        .findFirst();
  }

  static String image(PodSpec pod) {
    return ProcessContainer.of(pod).getImage();
  }

  /** Adds the certificate of a peer to a template. */
  static void addPeer(PodSpec pod, TlsNames names, String identity) {
    VolumeProjection files =
        secret(
            names.secret(identity), Credential.CERTIFICATE, Credential.KEY, AUTHORITIES, Leaf.MODE);
    variable(pod, PeerIdentity.DIRECTORY_VARIABLE, mount(pod, PEER, List.of(files)));
    variable(pod, PeerIdentity.DOMAIN_VARIABLE, names.domain());
  }

  /** Adds the restrictions of the client port to a router's template. */
  static void addClients(PodSpec pod, TlsNames names, TlsSettings settings) {
    ClientTls tls = settings.clientTls();
    if (tls != null) {
      // A ca.crt in the Secret is the server's CA, and must not be taken for that of clients.
      String secret = Objects.requireNonNullElse(tls.secretName(), names.clients());
      List<VolumeProjection> files = new ArrayList<>();
      files.add(secret(secret, Credential.CERTIFICATE, Credential.KEY));
      ClientTls.ClientCa clientCa = tls.clientCa();
      if (clientCa != null) {
        files.add(configMap(clientCa.configMapName(), clientCa.key(), AUTHORITIES));
      }
      variable(pod, CLIENT_VARIABLE, mount(pod, ClientChecks.TLS_VOLUME, files));
    }
    if (settings.hasAccessFile()) {
      List<VolumeProjection> file = List.of(configMap(names.access(), ACCESS_FILE, ACCESS_FILE));
      variable(pod, AccessFile.VARIABLE, mount(pod, ACCESS, file) + "/" + ACCESS_FILE);
    }
    // A process that would ignore the restrictions lacks this path, and never becomes ready.
    ProcessContainer.of(pod).getStartupProbe().getHttpGet().setPath(TlsStatus.PATH);
  }

  private static String mount(PodSpec pod, String name, List<VolumeProjection> sources) {
    String directory = "/etc/dedalus-" + name;
    pod.getVolumes()
        .add(
            new VolumeBuilder()
                .withName(name)
                .withNewProjected()
                .withSources(sources)
                .endProjected()
                .build());
    ProcessContainer.of(pod)
        .getVolumeMounts()
        .add(
            new VolumeMountBuilder()
                .withName(name)
                .withMountPath(directory)
                .withReadOnly(true)
                .build());
    return directory;
  }

  private static VolumeProjection secret(String name, String... keys) {
    return new VolumeProjectionBuilder()
        .withNewSecret()
        .withName(name)
        .withItems(Stream.of(keys).map(key -> new KeyToPath(key, null, key)).toList())
        .endSecret()
        .build();
  }

  private static VolumeProjection configMap(String name, String key, String file) {
    return new VolumeProjectionBuilder()
        .withNewConfigMap()
        .withName(name)
        .withItems(new KeyToPath(key, null, file))
        .endConfigMap()
        .build();
  }

  private static void variable(PodSpec pod, String name, String value) {
    ProcessContainer.of(pod).getEnv().add(new EnvVar(name, value, null));
  }

  private static boolean has(PodSpec pod, String variable) {
    return ProcessContainer.of(pod).getEnv().stream()
        .anyMatch(one -> one.getName().equals(variable));
  }
}
