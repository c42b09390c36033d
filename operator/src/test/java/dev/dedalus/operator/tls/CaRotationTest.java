package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.NAMES;
import static dev.dedalus.operator.tls.SimulatedProtocol.REPLICA;
import static dev.dedalus.operator.tls.SimulatedProtocol.ROUTERS;
import static dev.dedalus.operator.tls.SimulatedProtocol.START;
import static dev.dedalus.operator.tls.SimulatedProtocol.STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renewals and CA replacements. Every tick of the simulation checks that pods can connect. */
class CaRotationTest {
  private static final String ROUTER_SECRET = "durable-tls-router";

  /** The stage of a replacement that an event interrupts. */
  enum Phase {
    STABLE,
    TRUST,
    SIGN
  }

  private static final String NO_NOTICE = "access: {tls: {caNotice: 0s}}";

  /** What happens in a phase. */
  enum Event {
    AWAY_PAST_CERTIFICATE_EXPIRY,
    AWAY_PAST_CA_EXPIRY,
    STATE_DELETED,
    CERTIFICATE_DELETED,
    ANOTHER_REVISION,
    PAUSED
  }

  @Test
  void eachPodMountsOnlyItsOwnKey() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    assertEquals(
        Set.of(
            STATE,
            ROUTER_SECRET,
            "durable-tls-replica-0",
            "durable-tls-replica-1",
            "durable-tls-clients",
            "durable-app",
            "durable-ca",
            "durable-access"),
        protocol.store.objects.keySet());
    protocol.pods.forEach((set, pod) -> {
      String own = set.replace("durable-", "");
      assertEquals(
          set.equals(ROUTERS)
              ? List.of("durable-tls-clients", ROUTER_SECRET)
              : List.of("durable-tls-" + own),
          protocol.store.objects.keySet().stream()
              .filter(secret -> TlsMounts.mountsSecret(pod.pod.getSpec(), secret))
              .toList());
      assertTrue(
          Certificates.hasNames(
              pod.certificate(), List.of(own + ".durable.test.dedalus.internal")));
      assertEquals(Optional.of(PeerTlsMode.REQUIRE), pod.mode());
    });
    int writes = protocol.store.writes;
    protocol.tick();
    assertEquals(writes, protocol.store.writes);
    assertEquals(List.of(), protocol.events);
    assertEquals(Optional.of(TlsReport.IDLE), protocol.report.nextCheck());
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, Integer.MAX_VALUE})
  void aReplacementSurvivesAKillAfterEveryWrite(int writesPerLife) {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    List<X509Certificate> old = protocol.pod(ROUTERS).trusted();
    protocol.writesPerLife = writesPerLife;
    protocol.spec("tls: {caRevision: 1}");
    settleAfterNotice(protocol);
    protocol.rounds();
    assertReplaced(protocol, old);
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @EnumSource
  void everyEventInTheSignPhaseEndsWithOneCa(Event event) {
    interrupt(Phase.SIGN, event);
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @EnumSource
  void everyEventInTheTrustPhaseEndsWithOneCa(Event event) {
    interrupt(Phase.TRUST, event);
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @EnumSource(names = {"AWAY_PAST_CA_EXPIRY", "STATE_DELETED"})
  void theLossOfAStableCaEndsWithANewOne(Event event) {
    interrupt(Phase.STABLE, event);
  }

  private static void interrupt(Phase phase, Event event) {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    List<X509Certificate> old = protocol.pod(ROUTERS).trusted();
    enter(protocol, phase, phase == Phase.SIGN ? NO_NOTICE : "");
    switch (event) {
      case AWAY_PAST_CERTIFICATE_EXPIRY -> returnAfter(protocol, Duration.ofDays(91));
      case AWAY_PAST_CA_EXPIRY -> returnAfter(protocol, Duration.ofDays(4000));
      case STATE_DELETED -> protocol.store.objects.remove(STATE);
      case CERTIFICATE_DELETED -> protocol.store.objects.remove(ROUTER_SECRET);
      case ANOTHER_REVISION -> protocol.spec("tls: {caRevision: 2}");
      case PAUSED -> protocol.isPaused = true;
    }
    settleAfterNotice(protocol);
    protocol.sets.keySet().forEach(protocol::update);
    assertReplaced(protocol, old);
    assertFalse(protocol.events.contains("CaSigning!") && event != Event.AWAY_PAST_CA_EXPIRY);
  }

  /** Lets days pass while the clients get their default notice of a new CA. */
  private static void settleAfterNotice(SimulatedProtocol protocol) {
    protocol.until(() -> {
      protocol.rounds();
      if (protocol
          .report
          .summary()
          .filter(tls -> "Trust".equals(tls.caReplacement()))
          .isPresent()) {
        protocol.now = protocol.now.plus(Duration.ofDays(5));
      }
      return protocol.isSettled();
    });
  }

  /** One reconcile and one delivery must suffice, because the protocol is down until then. */
  private static void returnAfter(SimulatedProtocol protocol, Duration absence) {
    protocol.now = protocol.now.plus(absence);
    protocol.reconcile();
    assertEquals(Reason.CertificateProblem, protocol.report.reason());
    protocol.sets.keySet().forEach(protocol::update);
    protocol.assertConnected();
  }

  @Tag("slow-simulation")
  @ParameterizedTest
  @EnumSource(names = {"TRUST", "SIGN"})
  void aSilentPodHoldsUpThePhase(Phase phase) {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    enter(protocol, phase, NO_NOTICE);
    protocol.down.add(REPLICA);
    CaRotation before = protocol.state().rotation();
    protocol.now = protocol.now.plus(Duration.ofDays(70));
    protocol.rounds();
    assertEquals(before.bundle(), protocol.state().rotation().bundle());
    assertEquals(before.active(), protocol.state().rotation().active());
    assertTrue(protocol.report.message().endsWith(REPLICA + "-0"), protocol.report.message());
    assertTrue(protocol.events.contains("CertificatesIssued"), "renewals wait for no pod");
  }

  @Tag("slow-simulation")
  @Test
  void aPodThatStaysDownDoesNotLetTheCaExpire() {
    SimulatedProtocol protocol =
        SimulatedProtocol.running("tls: {caLifetime: 120d, certificateLifetime: 120d}");
    protocol.down.add(REPLICA);
    protocol.now = START.plus(Duration.ofDays(81));
    protocol.rounds();
    assertEquals("Trust", protocol.report.summary().orElseThrow().caReplacement());
    protocol.now = START.plus(Duration.ofDays(111));
    protocol.rounds();
    assertTrue(protocol.events.contains("CaSigning!"), protocol.events::toString);
    protocol.now = START.plus(Duration.ofDays(121));
    protocol.tick();
    assertEquals(1, protocol.state().rotation().bundle().size());
  }

  @Test
  void theStatusFollowsARenewalUntilEveryPodServesIt() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    protocol.now = START.plus(Duration.ofDays(61));
    Instant renewedUntil = protocol.now.plus(Duration.ofDays(90));
    protocol.reconcile();
    assertEquals(Optional.of(TlsReport.WAITING), protocol.report.nextCheck());
    protocol.rounds();
    assertEquals(Optional.of(TlsReport.IDLE), protocol.report.nextCheck());
    assertEquals(
        renewedUntil.toString(), protocol.report.summary().orElseThrow().certificateExpiry());
  }

  @Test
  void aCaThatIsLostWhileTheSpecIsPausedIsReported() {
    SimulatedProtocol protocol = SimulatedProtocol.running(NO_NOTICE);
    List<X509Certificate> old = protocol.pod(ROUTERS).trusted();
    protocol.isPaused = true;
    protocol.store.objects.remove(STATE);
    protocol.tick();
    assertEquals(Reason.CertificateProblem, protocol.report.reason());
    assertTrue(protocol.report.message().contains(STATE + " is missing"));
    protocol.isPaused = false;
    protocol.until(protocol::isSettled);
    protocol.sets.keySet().forEach(protocol::update);
    assertReplaced(protocol, old);
  }

  /** The active plan has been deleted, or the pods belong to the target of a paused migration. */
  @Tag("slow-simulation")
  @Test
  void podsThatNoPlanDescribesAreRenewedAndFollowTheCa() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    List<X509Certificate> old = protocol.pod(ROUTERS).trusted();
    enter(protocol, Phase.TRUST, NO_NOTICE);
    protocol.isPaused = true;
    protocol.names = new TlsNames(NAMES.namespace(), NAMES.protocol(), List.of());
    protocol.until(protocol::isSettled);
    for (int renewal = 0; renewal < 2; renewal++) {
      protocol.now = protocol.now.plus(Duration.ofDays(61));
      protocol.reconcile();
      protocol.sets.keySet().forEach(protocol::update);
    }
    assertReplaced(protocol, old);
    assertTrue(
        Certificates.hasNames(
            protocol.pod(REPLICA).certificate(),
            List.of("replica-1.durable.test.dedalus.internal")));
  }

  @Test
  void clientsLearnOfANewCaBeforeItSigns() {
    SimulatedProtocol protocol = SimulatedProtocol.running("access: {tls: {caNotice: 7d}}");
    List<X509Certificate> old = published(protocol);
    protocol.writesPerLife = 1;
    protocol.spec("access: {tls: {caNotice: 7d}}, tls: {caRevision: 1}");
    protocol.tick();
    // The notice does not run while the killed operator has not published the CA.
    protocol.now = protocol.now.plus(Duration.ofDays(8));
    protocol.writesPerLife = Integer.MAX_VALUE;
    protocol.rounds();
    List<X509Certificate> both = published(protocol);
    protocol.now = protocol.now.plus(Duration.ofDays(6));
    protocol.rounds();
    assertTrue(protocol.verifies(protocol.pod(ROUTERS).clientCertificate().orElseThrow(), old));
    protocol.now = protocol.now.plus(Duration.ofDays(1));
    protocol.until(() -> {
      X509Certificate served = protocol.pod(ROUTERS).clientCertificate().orElseThrow();
      assertTrue(protocol.verifies(served, both) && protocol.verifies(served, published(protocol)));
      return protocol.isSettled();
    });
    assertEquals(List.of(both.getLast()), published(protocol));
  }

  /** The kubelet delivers every 90 seconds at worst, so pods never have the newest certificate. */
  @Tag("slow-simulation")
  @Test
  void theShortestLifetimeOutlastsTheSlowestKubelet() {
    SimulatedProtocol protocol = SimulatedProtocol.running("tls: {certificateLifetime: 2m}");
    List<X509Certificate> old = protocol.pod(ROUTERS).trusted();
    protocol.spec("tls: {certificateLifetime: 2m, caRevision: 1}, " + NO_NOTICE);
    for (int round = 0; round < 4; round++) {
      Instant delivery = protocol.now.plusSeconds(90);
      while (protocol.now.isBefore(delivery)) {
        protocol.reconcile();
        Instant next = protocol.now.plus(protocol.report.nextCheck().orElseThrow());
        protocol.now = Collections.min(List.of(next, delivery));
        protocol.assertConnected();
      }
      protocol.sets.keySet().forEach(protocol::update);
      protocol.now = protocol.now.plusSeconds(5);
    }
    assertReplaced(protocol, old);
  }

  @Tag("slow-simulation")
  @Test
  void theUsersSecretsTakeOverAndFollowTheirCa() {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    protocol.spec("tls: {secretPrefix: mine}");
    protocol.tick();
    assertEquals(Reason.CertificateProblem, protocol.report.reason());
    for (int generation = 0; generation < 2; generation++) {
      Credential authority = authority();
      for (String identity : NAMES.identities()) {
        supply(protocol, identity, authority, identity, Certificates.Purpose.PEER);
        protocol.tick();
      }
      protocol.until(protocol::isSettled);
      protocol.sets.keySet().forEach(protocol::update);
      assertEquals(authority.chain(), protocol.pod(REPLICA).trusted());
    }
    assertFalse(protocol.store.get(STATE).containsKey("ca.key"));
  }

  @Test
  void anUnusableSecretNeverReachesAPod() {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.spec("tls: {secretPrefix: mine}");
    Credential authority = authority();
    List<String> all = NAMES.identities();
    supply(protocol, all.get(0), authority, all.get(1), Certificates.Purpose.PEER);
    supply(protocol, all.get(1), authority, all.get(1), Certificates.Purpose.SERVER);
    supply(protocol, all.get(2), authority, all.get(2), Certificates.Purpose.PEER);
    Map<String, String> mismatched = new TreeMap<>(protocol.store.get("mine-replica-1"));
    mismatched.put("tls.key", protocol.store.get("mine-router", "tls.key"));
    protocol.store.objects.put("mine-replica-1", mismatched);
    protocol.tick();
    assertEquals(Map.of(), protocol.sets);
    assertEquals(Reason.WaitingForCertificates, protocol.obstacles.getFirst().reason());
    for (String cause : List.of("lacks this DNS name", "client auth", "does not belong")) {
      assertTrue(protocol.report.message().contains(cause), protocol.report.message());
    }
  }

  private static Credential authority() {
    return Certificates.authority("users", Validity.from(START, Duration.ofDays(365)));
  }

  private static void supply(
      SimulatedProtocol protocol,
      String identity,
      Credential authority,
      String name,
      Certificates.Purpose purpose) {
    Credential credential =
        Certificates.issue(
            authority, List.of(name), purpose, Validity.from(START, Duration.ofDays(30)));
    Map<String, String> data = new Leaf(credential, List.of()).data();
    data.put("ca.crt", PemText.of(authority.chain()));
    protocol.store.objects.put(TlsNames.secret("mine", identity), data);
  }

  private static List<X509Certificate> published(SimulatedProtocol protocol) {
    return PemText.certificates(protocol.store.get("durable-ca", "ca.crt"));
  }

  /** Enters a phase, and lets exactly one pod receive its files. */
  private static void enter(SimulatedProtocol protocol, Phase phase, String access) {
    if (phase != Phase.STABLE) {
      protocol.spec("tls: {caRevision: 1}, " + access);
      protocol.reconcile();
    }
    if (phase == Phase.SIGN) {
      protocol.sets.keySet().forEach(protocol::update);
      protocol.reconcile();
      assertEquals("Sign", protocol.report.summary().orElseThrow().caReplacement());
    }
    protocol.update(ROUTERS);
  }

  private static void assertReplaced(SimulatedProtocol protocol, List<X509Certificate> old) {
    for (SimulatedPod pod : protocol.pods.values()) {
      assertEquals(protocol.state().rotation().active().authorities(), pod.trusted());
      assertNotEquals(old, pod.trusted());
      assertEquals(Optional.of(PeerTlsMode.REQUIRE), pod.mode());
    }
    protocol.assertConnected();
  }

  @Test
  void oldReportsConfirmNoStep() {
    SimulatedProtocol polled = SimulatedProtocol.running(NO_NOTICE);
    Issuer first = polled.state().rotation().active();
    polled.reportsAreFresh = false;
    polled.spec("tls: {caRevision: 1}, " + NO_NOTICE);

    polled.rounds();
    polled.rounds();

    assertEquals(first, polled.state().rotation().active());
    polled.reportsAreFresh = true;
    polled.until(polled::isSettled);
    assertNotEquals(first, polled.state().rotation().active());
  }
}
