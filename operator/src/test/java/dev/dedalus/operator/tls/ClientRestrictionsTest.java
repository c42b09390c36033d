package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.REPLICA;
import static dev.dedalus.operator.tls.SimulatedProtocol.ROUTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ClientIngress;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.fetch.AccessFormat;
import dev.dedalus.operator.fetch.ClientExposure;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restrictions of the client port fail closed. */
class ClientRestrictionsTest {
  private static final String ANONYMOUS = "access: {anonymous: true}";
  private static final String RULES =
      "access: {rules: [{serviceAccounts: [shop/web], requests: [get]}]}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # fields | tokens | anonymous | plaintext
          paused: false | 1 | false | false
          tls: {peers: Disabled} | 1 | false | false
          access: {tls: {}} | 1 | false | false
          access: {plaintext: true} | 1 | false | true
          mesh: {namespace: m} | 1 | false | true
          mesh: {namespace: m}, access: {plaintext: false} | 1 | false | false
          access: {anonymous: true} | 1 | true | true
          access: {anonymous: true, tls: {}} | 1 | true | false
          access: {rules: []} | 0 | false | false
          access: {rules: []}, mesh: {namespace: m} | 0 | false | true
          """)
  void noRouterEverStartsWithoutItsRestrictions(
      String fields, int tokens, boolean anonymous, boolean plaintext) {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.spec(fields);
    protocol.tick();

    PodSpec router = Fleet.template(Objects.requireNonNull(protocol.sets.get(ROUTERS)));
    assertTrue(TlsMounts.hasAccess(router) && TlsMounts.hasClientTls(router));
    assertEquals(
        TlsStatus.PATH, router.getContainers().getFirst().getStartupProbe().getHttpGet().getPath());
    AccessFile file = AccessFile.parse(protocol.store.get("durable-access", "access.json"));
    assertEquals(
        List.of(tokens, anonymous, plaintext),
        List.of(file.tokenHashes().size(), file.anonymous(), file.plaintext()));
    assertEquals(tokens == 1, protocol.store.get("durable-app").containsKey("token"));
  }

  @Test
  void routersOfTheLastReleaseGetOnlyWhatTheyCanRead() {
    SimulatedProtocol protocol = SimulatedProtocol.released();
    protocol.awaitsImage = true;
    protocol.spec("tls: {peers: Disabled}, access: {anonymous: true}");
    Map<String, StatefulSet> before = Map.copyOf(protocol.sets);
    protocol.rounds();
    assertEquals(before, protocol.sets);
    assertTrue(AccessFormat.predatesBindings(List.copyOf(protocol.sets.values())));

    protocol.spec("tls: {peers: Disabled}, access: {plaintext: true, rules: []}");
    protocol.rounds();
    assertEquals("{\"rules\":[]}", protocol.store.get("durable-access", "access.json"));

    protocol.awaitsImage = false;
    protocol.rounds();
    assertTrue(protocol.pod(ROUTERS).access().orElseThrow().plaintext());
    assertFalse(AccessFormat.predatesBindings(List.copyOf(protocol.sets.values())));
  }

  @Test
  void onlyTheRoutersMountTheRules() {
    SimulatedProtocol protocol = SimulatedProtocol.running(RULES);
    assertEquals(List.of(true, true), reachability(protocol));
    assertTrue(TlsMounts.hasAccess(protocol.pod(ROUTERS).pod.getSpec()));
    assertFalse(TlsMounts.hasAccess(protocol.pod(REPLICA).pod.getSpec()));
  }

  @Test
  void closingRestartsNoRouterAndPrecedesWiderSources() {
    SimulatedProtocol protocol = SimulatedProtocol.running(ANONYMOUS);
    Map<String, StatefulSet> before = Map.copyOf(protocol.sets);
    protocol.spec("access: {from: [{namespaceSelector: {}}]}");
    protocol.reconcile();
    assertEquals(ClientExposure.RESTRICTED, exposure(protocol));
    assertFalse(admitsEverySource(protocol));
    assertEquals(List.of(true, true), reachability(protocol));

    protocol.rounds();
    assertEquals(ClientExposure.AUTHENTICATED, exposure(protocol));
    assertTrue(admitsEverySource(protocol));
    assertEquals(before, protocol.sets);
  }

  private static boolean admitsEverySource(SimulatedProtocol protocol) {
    return protocol.others.stream()
        .anyMatch(
            one -> one instanceof NetworkPolicy policy && ClientIngress.admitsEverySource(policy));
  }

  private static ClientExposure exposure(SimulatedProtocol protocol) {
    return ClientExposure.of(
        "durable",
        Stream.concat(protocol.others.stream(), protocol.sets.values().stream()).toList(),
        protocol.report.summary().orElse(null));
  }

  @Test
  void theAccessFileFollowsTheIssuerAndKeepsItsLastKeys() {
    SimulatedProtocol protocol = SimulatedProtocol.running(RULES);
    Map<String, StatefulSet> before = Map.copyOf(protocol.sets);
    assertEquals(Optional.of(TlsReport.FOLLOWING), protocol.report.nextCheck());
    protocol.isPaused = true;
    protocol.keys = Optional.of(SimulatedProtocol.keys("two"));
    protocol.tick();
    protocol.isPaused = false;
    protocol.keys = Optional.empty();
    protocol.spec(RULES.replace("get", "put"));
    protocol.tick();
    AccessFile file = AccessFile.parse(protocol.store.get("durable-access", "access.json"));
    String jwks = SimulatedProtocol.keys("two").jwks();
    assertEquals(
        Optional.of(new AccessFile.Tokens("https://issuer", "dedalus:test/durable", jwks)),
        file.tokens());
    assertEquals(List.of("put"), file.rules().getFirst().requests());
    assertEquals(Reason.CertificateProblem, protocol.report.reason());
    assertEquals(before, protocol.sets);
  }

  @Test
  void aRefusedAccessFileBlocksClientsButNoRenewal() {
    SimulatedProtocol protocol = SimulatedProtocol.running(ANONYMOUS);
    protocol.store.forbidden.add("durable-access");
    protocol.spec(RULES);
    protocol.now = protocol.now.plus(Duration.ofDays(61));
    protocol.tick();
    assertEquals(List.of(false, false), reachability(protocol));
    assertEquals(List.of("CertificatesIssued"), protocol.events);
  }

  @Test
  void theCaOfTheUsersSecretIsNotTakenForThatOfClients() {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.spec("access: {rules: [], tls: {secretName: mine, clientCa: {configMapName: cas}}}");
    protocol.reconcile();
    List<VolumeProjection> sources =
        Fleet.template(Objects.requireNonNull(protocol.sets.get(ROUTERS))).getVolumes().stream()
            .filter(volume -> volume.getName().equals("client-tls"))
            .flatMap(volume -> volume.getProjected().getSources().stream())
            .toList();
    assertEquals(
        List.of("tls.crt", "tls.key"),
        sources.getFirst().getSecret().getItems().stream().map(KeyToPath::getPath).toList());
    assertEquals("cas", sources.getLast().getConfigMap().getName());
    assertFalse(protocol.store.objects.containsKey("durable-ca"));
  }

  /** Whether the Service has endpoints, and whether a NetworkPolicy admits the client port. */
  private static List<Boolean> reachability(SimulatedProtocol protocol) {
    boolean selects = false;
    boolean admits = false;
    for (HasMetadata object : protocol.others) {
      if (object instanceof Service service && service.getMetadata().getName().equals("durable")) {
        Map<String, String> labels = protocol.pod(ROUTERS).pod.getMetadata().getLabels();
        selects = labels.entrySet().containsAll(service.getSpec().getSelector().entrySet());
      } else if (object instanceof NetworkPolicy policy) {
        admits |=
            policy.getSpec().getIngress().stream()
                .flatMap(rule -> rule.getPorts().stream())
                .anyMatch(port -> port.getPort().getIntVal() == Ports.CLIENTS);
      }
    }
    return List.of(selects, admits);
  }
}
