package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Certificates and access rules in a real API server, with the permissions that the chart grants.
 */
@NeedsCluster
@Tag("slow-operator")
class TlsIT {
  private static final String CLOSED =
      OperatorFixture.ECHO
          + "access: {tls: {caNotice: 0s}, rules: [{serviceAccounts: [shop/web], requests: [ask]}]}\n";

  @Test
  void aClosedProtocolGetsItsFilesAndRecoversFromALongAbsence(TestCluster cluster)
      throws Exception {
    try (VolumeFixture limited = new VolumeFixture(cluster, "tls-closed")) {
      OperatorFixture fixture = limited.operator;
      fixture.tlsProbe = pod -> reloaded(fixture, pod);
      fixture.apply("echo", CLOSED);
      ProtocolResource ready = fixture.makeReady("echo");
      assertEquals("MutualTls", OperatorFixture.condition(ready, ConditionType.TlsReady).reason());
      assertEquals(
          "CallersAuthenticated", OperatorFixture.condition(ready, ConditionType.Open).reason());
      TlsSummary first = Objects.requireNonNull(ready.getStatus().tls());
      assertEquals("echo-ca", first.caBundle());
      AccessFile.Tokens tokens =
          AccessFile.parse(entry(fixture, "echo-access", "access.json")).tokens().orElseThrow();
      assertEquals("https://kubernetes.default.svc.cluster.local", tokens.issuer());
      assertEquals(first.audience(), tokens.audience());
      assertTrue(tokens.jwks().contains("\"kid\""), tokens.jwks());

      int before = fixture.writes().size();
      fixture.awaitReconcile(() -> fixture.touch("echo-peers"));
      assertEquals(List.of(), fixture.writes().subList(before, fixture.writes().size()));

      String bundle = entry(fixture, "echo-ca", "ca.crt");
      Map<String, String> pods = podUids(fixture);
      fixture.stopOperator();
      fixture.certificateTimeShift = Duration.ofDays(2000);
      fixture.apply("echo", CLOSED + "paused: true");
      fixture.startOperator();
      fixture.awaitEvent("CaSigning", "the new CA signs");
      assertFalse(entry(fixture, "echo-ca", "ca.crt").contains(bundle));
      fixture.apply("echo", CLOSED + "tls: {caRevision: 1}");
      fixture.awaitEvent("CaReplaced", "no longer trusted");
      assertEquals(pods, podUids(fixture));

      String account = "--as=" + fixture.user;
      for (String verb : List.of("list", "watch")) {
        assertThrows(
            TestClusterException.class,
            () ->
                cluster.kubectl(
                    "auth", "can-i", verb, "secrets", account, "-n", fixture.namespace));
      }
    }
  }

  @Test
  void aSecretOfAnotherOwnerIsNeitherUsedNorOverwritten(TestCluster cluster) {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "tls-taken")) {
      String namespace = "--namespace=" + fixture.namespace;
      cluster.kubectl(
          namespace, "create", "secret", "generic", "echo-tls-ca", "--from-literal=a=b");
      fixture.apply("echo", OperatorFixture.ECHO);
      Condition waiting =
          fixture.await("echo", ConditionType.Reconciling, Reason.WaitingForCertificates);
      assertTrue(waiting.message().contains("echo-tls-ca already exists"), waiting.message());
      assertEquals(0, fixture.pods("echo"));
      assertEquals(Set.of("a"), secret(fixture, "echo-tls-ca").keySet());

      cluster.kubectl(
          namespace, "create", "secret", "generic", "echo-app", "--from-literal=token=a");
      cluster.kubectl(namespace, "delete", "secret", "echo-tls-ca");
      fixture.await(
          "echo",
          protocol ->
              String.valueOf(protocol.getStatus().waitingFor()).contains("the Secret echo-app"));
      assertEquals(Map.of("token", "a"), secret(fixture, "echo-app"));
      assertFalse(entry(fixture, "echo-access", "access.json").contains(AccessFile.hash("a")));

      cluster.kubectl(namespace, "delete", "secret", "echo-app");
      assertNotNull(fixture.makeReady("echo").getStatus().binding());
    }
  }

  /** The answer of a pod whose kubelet delivers at once. */
  private static TlsStatus.Answer reloaded(OperatorFixture fixture, Pod pod) {
    boolean isRouter = pod.getMetadata().getName().contains("router");
    Map<String, String> peer = secret(fixture, isRouter ? "echo-tls-router" : "echo-tls-server-0");
    TlsStatus.Peers peers =
        new TlsStatus.Peers(
            PeerTlsMode.of(peer.getOrDefault("mode", "")).orElseThrow(),
            certificates(peer, "tls.crt").getFirst(),
            certificates(peer, "ca.crt"),
            0,
            Optional.empty());
    TlsStatus.Clients clients =
        new TlsStatus.Clients(
            certificates(secret(fixture, "echo-tls-clients"), "tls.crt").stream().findFirst(),
            List.of(),
            Optional.of(AccessFile.hash(entry(fixture, "echo-access", "access.json"))),
            false,
            Optional.empty());
    return new TlsStatus.Reported(
        new TlsStatus(Optional.of(peers), Optional.of(clients).filter(_ -> isRouter)));
  }

  private static List<TlsStatus.Certificate> certificates(Map<String, String> data, String key) {
    byte[] text = data.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8);
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(text))
          .stream()
          .map(one -> TlsStatus.Certificate.of((X509Certificate) one))
          .toList();
    } catch (CertificateException e) {
      throw new AssertionError(e);
    }
  }

  private static Map<String, String> secret(OperatorFixture fixture, String name) {
    Map<String, String> data =
        new TreeMap<>(
            fixture
                .client
                .secrets()
                .inNamespace(fixture.namespace)
                .withName(name)
                .require()
                .getData());
    data.replaceAll(
        (_, text) -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    return data;
  }

  private static String entry(OperatorFixture fixture, String name, String key) {
    ConfigMap map =
        fixture.client.configMaps().inNamespace(fixture.namespace).withName(name).require();
    return Objects.requireNonNull(map.getData().get(key));
  }

  private static Map<String, String> podUids(OperatorFixture fixture) {
    return VolumeFixture.uids(
        fixture.client.pods().inNamespace(fixture.namespace).list().getItems());
  }
}
