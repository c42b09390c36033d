package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.REPLICA;
import static dev.dedalus.operator.tls.SimulatedProtocol.ROUTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.Ports;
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
import org.junit.jupiter.params.provider.ValueSource;

/** {@code spec.access.tls} and {@code spec.access.rules} fail closed. */
class ClientRestrictionsTest {
  private static final String RULES =
      "access: {rules: [{serviceAccounts: [shop/web], requests: [get]}]}";

  @ParameterizedTest
  @ValueSource(
      strings = {RULES, "access: {tls: {}}", "access: {rules: []}, tls: {peers: Disabled}"})
  void noRouterEverStartsWithoutItsRestrictions(String fields) {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.spec(fields);
    protocol.tick();
    PodSpec router = Fleet.template(Objects.requireNonNull(protocol.sets.get(ROUTERS)));
    assertEquals(fields.contains("rules"), TlsMounts.hasAccess(router));
    assertEquals(fields.contains("tls: {}"), TlsMounts.hasClientTls(router));
    assertEquals(
        TlsStatus.PATH, router.getContainers().getFirst().getStartupProbe().getHttpGet().getPath());
  }

  @Test
  void onlyTheRoutersMountTheRules() {
    SimulatedProtocol protocol = SimulatedProtocol.running(RULES);
    assertEquals(List.of(true, true), reachability(protocol));
    assertTrue(TlsMounts.hasAccess(protocol.pod(ROUTERS).pod.getSpec()));
    assertFalse(TlsMounts.hasAccess(protocol.pod(REPLICA).pod.getSpec()));
  }

  @Test
  void rulesThatReplaceFromApplyBeforeTheSourcesWiden() {
    SimulatedProtocol protocol = SimulatedProtocol.running("access: {from: [{podSelector: {}}]}");
    protocol.spec(RULES);
    protocol.down.add(ROUTERS);
    protocol.rounds();
    assertEquals(ClientExposure.RESTRICTED, exposure(protocol));
    assertEquals(List.of(true, true), reachability(protocol));
    protocol.down.clear();
    protocol.rounds();
    assertEquals(ClientExposure.AUTHENTICATED_AFTER_UPDATE, exposure(protocol));
  }

  private static ClientExposure exposure(SimulatedProtocol protocol) {
    return ClientExposure.of(
        "durable",
        Stream.concat(protocol.others.stream(), protocol.sets.values().stream()).toList());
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
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    protocol.store.forbidden.add("durable-access");
    protocol.spec(RULES);
    protocol.now = protocol.now.plus(Duration.ofDays(61));
    protocol.tick();
    assertEquals(List.of(false, false), reachability(protocol));
    assertEquals(List.of("CertificatesIssued"), protocol.events);
  }

  @Test
  void theCaOfTheUsersSecretIsNotTakenForThatOfClients() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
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
