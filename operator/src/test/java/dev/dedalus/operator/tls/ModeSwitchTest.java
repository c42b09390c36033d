package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.REPLICA;
import static dev.dedalus.operator.tls.SimulatedProtocol.STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.pki.Validity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The switch between plaintext and TLS. Every tick checks that all pods can connect. */
class ModeSwitchTest {
  private static final String DISABLED = "tls: {peers: Disabled}";

  @Tag("slow-simulation")
  @ParameterizedTest
  @ValueSource(ints = {1, Integer.MAX_VALUE})
  void plaintextPodsSwitchToTlsAndTheSpecSwitchesBack(int writesPerLife) {
    SimulatedProtocol protocol = SimulatedProtocol.released();
    protocol.writesPerLife = writesPerLife;
    protocol.until(() -> protocol.report.reason() == Reason.MutualTls);
    assertEquals(Optional.of(PeerTlsMode.REQUIRE), protocol.pod(REPLICA).mode());
    protocol.spec(DISABLED);
    protocol.until(() -> protocol.report.reason() == Reason.TlsDisabled && protocol.isSettled());
    assertFalse(TlsMounts.hasAny(protocol.pod(REPLICA).pod.getSpec()));
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @ValueSource(ints = {2, 4, 6, 8, 10})
  void theSpecMayTurnAroundAtAnyTime(int ticks) {
    SimulatedProtocol protocol = SimulatedProtocol.running(DISABLED);
    for (String fields : List.of("", DISABLED)) {
      protocol.spec(fields);
      IntStream.range(0, ticks).forEach(_ -> protocol.tick());
    }
    protocol.spec("");
    protocol.until(() -> protocol.report.reason() == Reason.MutualTls);
  }

  @Test
  void eachRoundWaitsForEveryPodAndForPlaintextConnections() {
    SimulatedProtocol protocol = SimulatedProtocol.running(DISABLED);
    protocol.spec("");
    protocol.plaintextConnections = 1;
    protocol.down.add(REPLICA);
    protocol.rounds();
    assertEquals("accept", protocol.state().peers().text());
    protocol.down.clear();
    protocol.rounds();
    protocol.rounds();
    assertEquals("speak", protocol.state().peers().text());
    protocol.plaintextConnections = 0;
    protocol.isPaused = true;
    protocol.tick();
    assertEquals("speak", protocol.state().peers().text());
    protocol.isPaused = false;
    protocol.tick();
    assertEquals("require", protocol.state().peers().text());
  }

  @Test
  void tlsCanBeDisabledAlthoughNoPodAnswers() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    protocol.down.addAll(protocol.sets.keySet());
    protocol.spec(DISABLED);
    for (String mode : List.of("require", "speak", "accept")) {
      protocol.tick();
      protocol.now = protocol.now.plus(Validity.DELIVERY).minusSeconds(2);
      protocol.tick();
      assertEquals(mode, protocol.state().peers().text());
      protocol.tick();
    }
    assertEquals(Reason.TlsDisabled, protocol.report.reason());
  }

  @Tag("slow-simulation")
  @Test
  void theSwitchStartsOverAfterAnOlderOperatorHasRemovedTheMounts() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    protocol.removeMounts();
    protocol.until(protocol::isSettled);
  }

  @Test
  void withoutItsStateTheOperatorChangesNoMountAndCreatesNoPlaintextPod() {
    SimulatedProtocol open = SimulatedProtocol.released();
    open.spec("access: {anonymous: true}");
    for (SimulatedProtocol protocol :
        List.of(
            open,
            SimulatedProtocol.running("access: {tls: {}, rules: []}"),
            new SimulatedProtocol())) {
      Map<String, StatefulSet> before = Map.copyOf(protocol.sets);
      protocol.store.objects.put(STATE, Map.of("state.json", "{"));
      protocol.tick();
      assertEquals(Reason.CertificateProblem, protocol.report.reason());
      assertEquals(before, protocol.sets);
      assertEquals(before.isEmpty(), !protocol.obstacles.isEmpty());
      assertEquals(Optional.empty(), protocol.blockade);
    }
  }
}
