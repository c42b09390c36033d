package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.SimulatedHosts.Stage;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every stage of a migration against every event: each case must end with exactly one plan serving.
 * The operator, the API server and its controllers are real; {@link SimulatedHosts} runs the pods.
 */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class MigrationInterruptionsIT {
  private static final String NAME = "store";
  private static final String STORE =
      """
      program: {library: quorum-write}
      access: {routers: {min: 2, max: 2}}
      goals: {maxPods: %d}
      """;
  private static final int OLD_PODS = 7;
  private static final int NEW_PODS = 9;

  /** A third plan. It has fewer routers than the other two, so neither can be resized to it. */
  private static final String OTHER = "program: {library: quorum-write}\ngoals: {maxPods: 8}\n";

  enum Event {
    CHANGED,
    REVERTED,
    PAUSED,
    INVALID,
    RESTARTED,
    OLD_NODE_LOST,
    NEW_NODE_LOST
  }

  /** The clock starts an hour late, so that no pod is overdue until the test advances it. */
  private final AtomicLong hours = new AtomicLong(-1);

  private OperatorFixture fixture;

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "interrupted");
    fixture.clock = () -> Instant.now().plus(Duration.ofHours(hours.get()));
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  static Stream<Arguments> cases() {
    return Stream.of(Stage.values())
        .flatMap(stage -> Stream.of(Event.values()).map(event -> Arguments.of(stage, event)));
  }

  @Test
  void aRevertJustAfterTheCommitMigratesBack() {
    onePlanServes(Stage.COMMITTED, Event.REVERTED);
  }

  @Tag("slow-operator")
  @ParameterizedTest
  @MethodSource("cases")
  void onePlanServes(Stage stage, Event event) {
    try (SimulatedHosts hosts = new SimulatedHosts(fixture, NAME, stage)) {
      hosts.start();
      restart(hosts);
      fixture.apply(NAME, STORE.formatted(OLD_PODS));
      hosts.await("the first plan", () -> isSettled(hosts));
      String old = active();
      fixture.apply(NAME, STORE.formatted(NEW_PODS));
      hosts.await(stage.name(), () -> hasReached(hosts, stage));
      String target = migration().map(MigrationStatus::targetPlan).orElseGet(this::active);
      boolean isCommitted = stage.compareTo(Stage.COMMITTED) >= 0;
      assertEquals(isCommitted ? target : old, active());

      interrupt(hosts, event);
      hosts.await("the operator to see the spec", this::isObserved);
      hosts.proceed();
      if (event.name().endsWith("_LOST")) {
        if (!isCommitted) {
          hosts.await("a blocked migration", this::advanceUntilBlocked);
          assertFalse(fixture.warnings(NAME, "MigrationBlocked").isEmpty());
        }
        hosts.await("one plan to serve without the host", () -> isServing(hosts));
        assertEquals(isCommitted ? target : old, active());
      }
      hosts.recover();
      awaitEnd(hosts, event);

      switch (event) {
        case PAUSED, INVALID -> assertEquals(isCommitted ? target : old, active());
        case REVERTED -> {
          assertEquals("7/7", status().pods());
          assertEquals(!isCommitted, old.equals(active()));
          assertEquals(isCommitted ? 0 : 1, fixture.events(NAME, "MigrationRolledBack").size());
        }
        case CHANGED -> {
          assertNotEquals(old, active());
          assertNotEquals(target, active());
          assertEquals("8 pods", status().goal());
        }
        default -> assertEquals(target, active());
      }
      assertFalse(fixture.events(NAME, "MigrationStarted").isEmpty());
      assertEquals(List.of(), hosts.violations);
    }
  }

  private boolean hasReached(SimulatedHosts hosts, Stage stage) {
    List<Pod> pods = hosts.pods();
    return switch (stage) {
      case STARTING_NODES -> migration().isPresent() && !replicas(hosts, true).isEmpty();
      case STARTING_ROUTERS ->
          pods.stream()
              .anyMatch(pod -> SimulatedHosts.isRouter(pod) && SimulatedHosts.move(pod) != null);
      case COPYING -> hosts.hasReached(stage) && isAt(MigrationStatus.Stage.Copying);
      case COMMITTED, RESUMING -> hosts.hasReached(stage);
    };
  }

  private void interrupt(SimulatedHosts hosts, Event event) {
    switch (event) {
      case CHANGED -> fixture.apply(NAME, OTHER);
      case REVERTED -> fixture.apply(NAME, STORE.formatted(OLD_PODS));
      case PAUSED -> fixture.apply(NAME, STORE.formatted(NEW_PODS) + "paused: true\n");
      case INVALID -> fixture.apply(NAME, "program: {library: no-such-program}\n");
      case RESTARTED -> restart(hosts);
      case OLD_NODE_LOST -> hosts.loseHost(replicas(hosts, false).getFirst());
      case NEW_NODE_LOST -> hosts.loseHost(replicas(hosts, true).getFirst());
    }
  }

  private void awaitEnd(SimulatedHosts hosts, Event event) {
    if (event == Event.PAUSED || event == Event.INVALID) {
      hosts.await("one plan to serve", () -> isServing(hosts));
      return;
    }
    hosts.await(
        "a single plan that is ready",
        () -> {
          if (isAt(MigrationStatus.Stage.WaitingToRetry)) {
            hours.incrementAndGet();
          }
          return isSettled(hosts);
        });
  }

  private boolean advanceUntilBlocked() {
    boolean isBlocked = migration().filter(MigrationStatus::blocked).isPresent();
    // A copy fails by itself, and advancing the clock could expire that failure before it is seen.
    if (!isBlocked && !isAt(MigrationStatus.Stage.Copying)) {
      hours.addAndGet(2);
    }
    return isBlocked;
  }

  /** Whether the active plan's nodes run, and all live routers are its own and in the Service. */
  private boolean isServing(SimulatedHosts hosts) {
    String move = fixture.plan(active()).getSpec().move();
    Map<String, String> selector =
        fixture
            .client
            .services()
            .inNamespace(fixture.namespace)
            .withName(NAME)
            .require()
            .getSpec()
            .getSelector();
    List<Pod> routers =
        hosts.pods().stream()
            .filter(pod -> SimulatedHosts.isRouter(pod) && !pod.isMarkedForDeletion())
            .toList();
    return hosts.isRunning(move)
        && routers.stream().anyMatch(SimulatedHosts::isReady)
        && routers.stream()
            .allMatch(pod ->
                Objects.equals(move, SimulatedHosts.move(pod))
                    && pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()));
  }

  /** Whether the protocol is ready and serving, and no other plan has a StatefulSet. */
  private boolean isSettled(SimulatedHosts hosts) {
    ProtocolResource protocol = fixture.protocol(NAME);
    ProtocolStatus status = protocol.getStatus();
    return status.observedGeneration() == protocol.getMetadata().getGeneration()
        && status.trueCondition(ConditionType.Ready).isPresent()
        && isServing(hosts)
        && fixture.objects(NAME).stream()
            .filter(StatefulSet.class::isInstance)
            .allMatch(set ->
                Objects.equals(
                    status.activePlan(), set.getMetadata().getLabels().get(ObjectLabels.PLAN)));
  }

  private static List<String> replicas(SimulatedHosts hosts, boolean isNew) {
    return hosts.pods().stream()
        .filter(pod -> "replica".equals(pod.getMetadata().getLabels().get(ObjectLabels.COMPONENT)))
        .filter(pod -> isNew == (SimulatedHosts.move(pod) != null))
        .map(SimulatedHosts::name)
        .toList();
  }

  private void restart(SimulatedHosts hosts) {
    fixture.stopOperator();
    fixture.transfer = hosts.transfer();
    fixture.startOperator();
  }

  private boolean isObserved() {
    ProtocolResource protocol = fixture.protocol(NAME);
    return protocol.getStatus().observedGeneration() == protocol.getMetadata().getGeneration();
  }

  private boolean isAt(MigrationStatus.Stage stage) {
    return migration().filter(migration -> migration.hasStage(stage)).isPresent();
  }

  private Optional<MigrationStatus> migration() {
    return Optional.ofNullable(status().migration());
  }

  private String active() {
    return String.valueOf(status().activePlan());
  }

  private ProtocolStatus status() {
    return fixture.protocol(NAME).getStatus();
  }
}
