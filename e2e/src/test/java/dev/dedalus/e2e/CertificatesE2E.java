package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renewals and a CA replacement under load, with certificates that are valid for two minutes. */
@Tag("slow-cluster-security")
@NeedsCluster(nodes = 3)
class CertificatesE2E {
  private static final String NAMESPACE = "certificates";
  private static final String NAME = "store";
  private static final String SPEC =
      """
      program: {library: quorum-write}
        access: {routers: {min: 2, max: 2}, tls: {caNotice: 20s}}
        tls: {certificateLifetime: 2m}\
      """;

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  @TempDir private Path folder = Path.of("");

  CertificatesE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    store = KeyValues.ofItems(cluster, NAMESPACE);
    protocol = new SecuredProtocol(store, NAME);
  }

  @BeforeEach
  void start() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run(NAME, SPEC);
    protocol.awaitTlsReason("MutualTls");
  }

  @AfterEach
  void deleteAll() {
    new Charts(cluster).scaleOperator(1);
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void noRequestFailsInRenewalsAndACaReplacementAndAnExpiryHeals() throws Exception {
    Path bundle = folder.resolve("ca.crt");
    String first = protocol.copyBundle(bundle);
    String pods = protocol.incarnations();
    try (ItemWriters clients = startClients(bundle)) {
      clients.await(20);
      // Each wait ends when every pod serves a certificate that was issued during the wait.
      for (int renewal = 0; renewal < 2; renewal++) {
        Instant latest = Instant.now().plus(Duration.ofMinutes(2));
        protocol.await("a renewal", () -> servedUntil().isAfter(latest));
      }
      replaceCa(bundle);
      clients.await(20);
      assertEquals(List.of(), clients.failures());
    }
    String last = protocol.copyBundle(bundle);
    assertFalse(last.contains(first));
    assertEquals(1, last.split("BEGIN CERTIFICATE", -1).length - 1);

    new Charts(cluster).scaleOperator(0);
    Instant expired = Instant.now().plus(Duration.ofMinutes(2));
    protocol.await("all certificates to expire", () -> Instant.now().isAfter(expired));
    new Charts(cluster).scaleOperator(1);
    protocol.await("new certificates", () -> servedUntil().isAfter(Instant.now()));
    protocol.awaitTlsReason("MutualTls");
    try (ItemWriters clients = startClients(bundle)) {
      clients.await(20);
    }
    assertEquals(pods, protocol.incarnations());
  }

  /**
   * Kills the operator in the first phase. The certificates must outlast the time until another
   * operator has the lease, so they get a longer life first.
   */
  private void replaceCa(Path bundle) throws Exception {
    Instant longer = Instant.now().plus(Duration.ofMinutes(30));
    protocol.patch("{\"tls\":{\"certificateLifetime\":\"1h\"}}");
    protocol.await("longer certificates", () -> servedUntil().isAfter(longer));
    protocol.patch("{\"tls\":{\"caRevision\":1}}");
    for (String phase : List.of("Trust", "Sign", "")) {
      protocol.await(
          "the phase \"" + phase + "\"",
          () -> {
            boolean isReached = protocol.status("tls.caReplacement").equals(phase);
            var _ = protocol.copyBundle(bundle);
            return isReached;
          });
      if (phase.equals("Trust")) {
        killOperator();
      }
    }
    protocol.patch("{\"tls\":{\"certificateLifetime\":\"2m\"}}");
    protocol.await("short certificates in all pods", () -> !anyPodServesBeyond(longer));
  }

  private boolean anyPodServesBeyond(Instant time) throws Exception {
    String pods =
        store.kubectl(
            "get",
            "pods",
            "--selector=dedalus.dev/protocol=" + NAME,
            "--output=jsonpath={.items[*].metadata.name}");
    for (String pod : pods.split(" ", -1)) {
      List<String> curl = protocol.besidePod(pod);
      curl.addAll(
          List.of("curl", "--silent", "--noproxy", "*", protocol.address(pod) + ":9400/tls"));
      JsonNode status = new ObjectMapper().readTree(Plugin.run(curl));
      if (Instant.parse(status.at("/peers/certificate/notAfter").asText()).isAfter(time)) {
        return true;
      }
    }
    return false;
  }

  /** Every request opens a connection, and so verifies the certificate that is served now. */
  private ItemWriters startClients(Path bundle) {
    return ItemWriters.ofService(
        cluster,
        "https://" + protocol.host() + ":8080",
        1,
        60,
        "--cacert",
        bundle.toString(),
        "--connect-to",
        "::" + protocol.serviceAddress());
  }

  private Instant servedUntil() {
    return Instant.parse(protocol.status("tls.certificateExpiry"));
  }

  private void killOperator() {
    cluster.kubectl(
        "--namespace=" + Charts.NAMESPACE,
        "delete",
        "pods",
        "--selector=dedalus.dev/role=operator",
        "--force",
        "--grace-period=0");
  }
}
