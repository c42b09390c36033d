package dev.dedalus.operator.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.operator.FrozenPlans;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The production TLS logic and object builders, with a fake clock and simulated pods. Each tick
 * reconciles once, updates only one pod, and checks that all pods can still talk to each other.
 */
final class SimulatedProtocol {
  static final String ROUTERS = "durable-router";
  static final String REPLICA = "durable-replica-1";
  static final String STATE = "durable-tls-ca";
  static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private static final Blueprint FROZEN = FrozenPlans.blueprint("durable");
  private static final int TICKS_MAX = 200;

  static final TlsNames NAMES = new TlsNames("test", "durable", List.of(FROZEN.plan()));

  final MemoryStore store = new MemoryStore();
  final Map<String, StatefulSet> sets = new TreeMap<>();
  final Map<String, SimulatedPod> pods = new TreeMap<>();

  /** The sets whose pod neither answers nor receives anything. */
  final Set<String> down = new TreeSet<>();

  final List<String> events = new ArrayList<>();
  final List<Applied.Held> obstacles = new ArrayList<>();
  final List<HasMetadata> others = new ArrayList<>();
  TlsNames names = NAMES;
  Instant now = START;
  boolean isPaused;

  /** Whether the pods have the image of 0.6.0. */
  boolean awaitsImage;

  boolean reportsAreFresh = true;
  int plaintextConnections;
  int writesPerLife = Integer.MAX_VALUE;
  Optional<IssuerKeys.Keys> keys = Optional.of(keys("one"));
  TlsReport report = TlsReport.OFF;
  Optional<Applied.Held> blockade = Optional.empty();

  private Blueprint blueprint = FROZEN;
  private int turn;

  static IssuerKeys.Keys keys(String id) {
    return new IssuerKeys.Keys("https://issuer", "{\"keys\":[{\"kid\":\"" + id + "\"}]}");
  }

  /** A protocol that this operator has created, with more fields of a spec in flow style. */
  static SimulatedProtocol running(String fields) {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.spec(fields);
    protocol.until(() -> protocol.pods.size() == 3 && protocol.isSettled());
    return protocol;
  }

  /** A protocol as an operator without TLS has left it. */
  static SimulatedProtocol released() {
    SimulatedProtocol protocol = new SimulatedProtocol();
    protocol.removeMounts();
    return protocol;
  }

  void removeMounts() {
    for (HasMetadata object : desired()) {
      if (object instanceof StatefulSet set) {
        sets.put(set.getMetadata().getName(), set);
        pods.put(set.getMetadata().getName(), new SimulatedPod(set));
      }
    }
  }

  void spec(String fields) {
    String text =
        "{apiVersion: dedalus.dev/v1alpha1, kind: DedalusProtocol, metadata: {name: durable},"
            + " spec: {program: {library: kv}, %s}}".formatted(fields);
    var result = ManifestReader.read("test", text);
    assertEquals(List.of(), result.problems());
    ProtocolSpec spec = result.manifest().orElseThrow().protocol().spec();
    blueprint =
        new Blueprint(
            "test", "durable", FROZEN.owner(), FROZEN.plan(), spec, FROZEN.platform(), null);
  }

  TlsState state() {
    return TlsState.parse(store.get(STATE));
  }

  SimulatedPod pod(String set) {
    return Objects.requireNonNull(pods.get(set), set);
  }

  boolean isSettled() {
    return (report.reason() == Reason.MutualTls || report.reason() == Reason.TlsDisabled)
        && report.summary().map(TlsSummary::caReplacement).isEmpty()
        && sets.keySet().stream().allMatch(this::isCurrent);
  }

  void until(BooleanSupplier condition) {
    for (int i = 0; i == 0 || !condition.getAsBoolean(); i++) {
      assertTrue(i < TICKS_MAX, () -> "no progress: " + report + " " + obstacles);
      tick();
    }
  }

  /** Gives every pod two turns. */
  void rounds() {
    IntStream.range(0, 2 * sets.size()).forEach(_ -> tick());
  }

  void tick() {
    now = now.plusSeconds(1);
    reconcile();
    if (!sets.isEmpty()) {
      update(List.copyOf(sets.keySet()).get(turn++ % sets.size()));
    }
    assertConnected();
  }

  /** Restarts a set's pod if it is outdated, and delivers its files. */
  void update(String set) {
    if (!down.contains(set)) {
      if (!isCurrent(set)) {
        pods.put(set, new SimulatedPod(Objects.requireNonNull(sets.get(set))));
      }
      pod(set).deliver(store);
    }
  }

  void reconcile() {
    List<StatefulSet> existing = List.copyOf(sets.values());
    List<PodReport> reports = new ArrayList<>();
    pods.forEach((set, pod) ->
        reports.add(
            new PodReport(
                pod.pod,
                down.contains(set) ? new TlsStatus.Silent() : pod.answer(plaintextConnections),
                reportsAreFresh)));
    TlsSettings settings =
        awaitsImage
            ? TlsSettings.beforeUpgrade(blueprint.spec())
            : TlsSettings.of(blueprint.spec());
    store.writesUntilKill = writesPerLife;
    try {
      TlsOutcome outcome =
          new TlsReconciler(store, names, existing, reports, now)
              .run(Optional.of(settings).filter(_ -> !isPaused), () -> keys);
      report = TlsReport.of(names, outcome, now);
      TlsEvents.of(outcome)
          .forEach(event -> events.add(event.reason() + (event.warning() ? "!" : "")));
      apply(TlsWorkload.of(NAMES, outcome));
    } catch (TlsStore.RefusedException refused) {
      String problem = String.valueOf(refused.getMessage());
      report = TlsReport.refused(Optional.empty(), problem);
      Fleet fleet = new Fleet(existing, reports);
      apply(TlsWorkload.withoutState(NAMES, settings, fleet, problem));
    } catch (MemoryStore.KilledException killed) {
      report = TlsReport.refused(Optional.empty(), "the operator was killed");
    }
  }

  private void apply(TlsWorkload workload) {
    obstacles.clear();
    List<HasMetadata> existing = List.copyOf(others);
    others.clear();
    blockade = workload.blockade();
    for (HasMetadata object : isPaused ? List.<HasMetadata>of() : desired()) {
      Optional<Applied.Held> obstacle = workload.obstacle(object);
      if (obstacle.isPresent()) {
        obstacles.add(obstacle.get());
      } else if (workload.complete(object, existing) instanceof StatefulSet set) {
        sets.put(set.getMetadata().getName(), set);
      } else {
        others.add(workload.complete(object, existing));
      }
    }
  }

  private List<HasMetadata> desired() {
    List<HasMetadata> objects = DesiredObjects.of(blueprint);
    for (HasMetadata object : objects) {
      if (object instanceof StatefulSet set) {
        set.getSpec().setReplicas(1);
      }
    }
    return objects;
  }

  private boolean isCurrent(String set) {
    return pods.containsKey(set)
        && pod(set).pod.getSpec().equals(Fleet.template(Objects.requireNonNull(sets.get(set))));
  }

  void assertConnected() {
    List<String> up = pods.keySet().stream().filter(set -> !down.contains(set)).toList();
    for (String from : up) {
      for (String to : up) {
        SimulatedPod client = pod(from);
        SimulatedPod server = pod(to);
        String pair = from + " to " + to + " at " + now;
        if (client.dialsTls()) {
          assertTrue(server.mode().isPresent(), pair);
          assertTrue(verifies(server.certificate(), client.trusted()), pair);
          assertTrue(verifies(client.certificate(), server.trusted()), pair);
        } else {
          assertNotEquals(Optional.of(PeerTlsMode.REQUIRE), server.mode(), pair);
        }
      }
    }
  }

  /** CAs have unique names, so a comparison of names stands for the check of the signature. */
  boolean verifies(X509Certificate certificate, List<X509Certificate> trusted) {
    return isValid(certificate)
        && trusted.stream()
            .filter(this::isValid)
            .anyMatch(
                ca -> ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()));
  }

  private boolean isValid(X509Certificate certificate) {
    return now.isBefore(certificate.getNotAfter().toInstant());
  }
}
