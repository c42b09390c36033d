package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.cutover.CutoverAttempt.Journal;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.CutoverStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The operator's part of a cutover with fences, on a real API server. The pods' part is simulated
 * here, and real in {@code CutoverE2E}.
 */
@NeedsCluster
class FencedCutoverIT {
  private static final String NAME = "store";
  private static final String OLD_ROUTER = "store-router-0";
  private static final String STORE =
      """
      program: {library: quorum-write}
      access: {routers: {min: 2, max: 2}}
      goals: {maxPods: %d}
      """;

  private final AtomicLong hours = new AtomicLong();
  private final List<String> calls = new CopyOnWriteArrayList<>();

  /** What each attempt does after it has begun. Later attempts commit. */
  private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();

  private OperatorFixture fixture;
  private SimulatedHosts hosts;
  private String old;

  private interface Attempt {
    void run(Journal journal) throws IOException;
  }

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "fenced");
    fixture.clock = () -> Instant.now().plus(Duration.ofHours(hours.get()));
    fixture.stopOperator();
    fixture.transfer = new Transfer();
    hosts = new SimulatedHosts(fixture, NAME, SimulatedHosts.Stage.COPYING);
    hosts.start();
    fixture.startOperator();
    fixture.apply(NAME, STORE.formatted(7));
    hosts.await("the first plan", this::isReady);
    old = String.valueOf(status().activePlan());
  }

  @AfterEach
  void stop() {
    hosts.close();
    fixture.close();
  }

  @Test
  void theOldRoutersRunUntilTheCommitAndTheTimelineIsReported() {
    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();
    assertEquals("attempt 1 with 2 old routers", calls.getFirst());
    assertFalse(calls.contains("lift 1"));
    assertEquals(40, cutover().pauseMillis());
    assertTrue(cutover().stageMillis().containsKey("Copying"), cutover()::toString);
    String event = fixture.events(NAME, "MigrationCommitted").getFirst();
    assertTrue(event.contains("paused requests for 40 ms; preparation: StartingNodes"), event);
    List<String> activations = fixture.events(NAME, "PlanActive");
    assertEquals(2, activations.size(), activations::toString);
  }

  @Test
  void anOperatorThatStopsFinishesItsCutover() {
    CompletableFuture<Boolean> drainedEarly = new CompletableFuture<>();
    attempts.add(journal -> {
      drainedEarly.complete(
          CompletableFuture.supplyAsync(() -> fixture.drainOperator(Duration.ZERO)).join());
      journal.commit();
    });
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await("the cutover", drainedEarly::isDone);
    fixture.stopOperator();
    assertFalse(drainedEarly.join());
    assertTrue(cutover().is(CutoverStatus.State.Committed));
    assertEquals(cutover().targetPlan(), status().activePlan());
    assertTrue(recordedPlans().contains(status().activePlan()));
    assertEquals(List.of("attempt 1 with 2 old routers"), calls);
    fixture.startOperator();
    awaitNewPlan();
  }

  @Test
  @Tag("slow-operator")
  void aRouterOnADeadHostBlocksNothing() {
    hosts.loseHost(OLD_ROUTER);
    fixture.client.pods().inNamespace(fixture.namespace).withName(OLD_ROUTER).delete();
    hours.set(1);
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await("the commit", () -> !old.equals(status().activePlan()));
    assertTrue(hosts.pods().stream().map(SimulatedHosts::name).anyMatch(OLD_ROUTER::equals));
  }

  @Test
  @Tag("slow-operator")
  void anInterruptedAttemptIsAbortedBeforeItsFencesAreLiftedAndCannotCommitLater() {
    AtomicReference<Journal> deposed = new AtomicReference<>();
    attempts.add(journal -> {
      deposed.set(journal);
      throw new IOException("the operator stalls");
    });
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await("the rollback", () -> calls.contains("lift 1"));
    assertThrows(IOException.class, Objects.requireNonNull(deposed.get())::commit);
    assertEquals(old, status().activePlan());
    hosts.await("the event", () -> !fixture.warnings(NAME, "MigrationRolledBack").isEmpty());
    assertTrue(fixture.warnings(NAME, "MigrationRolledBack").getFirst().contains("stalls"));
    hours.set(1);
    awaitNewPlan();
    assertEquals(2, cutover().attempt());
  }

  @Test
  @Tag("slow-operator")
  void aCutoverIsCompletedEvenIfTheSpecIsPausedMeanwhile() {
    attempts.add(journal -> {
      fixture.apply(NAME, STORE.formatted(7) + "paused: true\n");
      journal.commit();
    });
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await(
        "the end of the old routers",
        () -> hosts.pods().stream().map(SimulatedHosts::name).noneMatch(OLD_ROUTER::equals));
    assertNotEquals(old, status().activePlan());
    assertFalse(calls.contains("lift 1"));
  }

  @Test
  @Tag("slow-operator")
  void aFailureAfterTheCommitReleasesTheNewNodesAndLiftsNothing() {
    attempts.add(journal -> {
      journal.commit();
      throw new IOException("a new node is unreachable");
    });
    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();
    assertTrue(calls.containsAll(List.of("forward", "release")), calls::toString);
    assertFalse(calls.contains("lift 1"));
  }

  @Test
  void theNewVolumesAreRetainedAndRecordedBeforeTheirNodesMayStart() {
    List<HasMetadata> claims = new CopyOnWriteArrayList<>();
    List<String> recorded = new CopyOnWriteArrayList<>();
    attempts.add(journal -> {
      journal.commit();
      claims.addAll(
          fixture.client.persistentVolumeClaims().inNamespace(fixture.namespace).list().getItems());
      recorded.addAll(recordedPlans());
      assertThrows(IOException.class, journal::abort);
    });
    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();

    assertTrue(recorded.contains(status().activePlan()), recorded::toString);
    assertFalse(claims.isEmpty());
    claims.forEach(claim -> assertEquals(List.of(), claim.getMetadata().getOwnerReferences()));
  }

  @Test
  @Tag("slow-operator")
  void aProtocolThatIsDeletedWithinTheCutoverReturnsOnItsOldVolumesWithoutFences() {
    attempts.add(journal -> {
      fixture.client.resource(fixture.protocol(NAME)).delete();
      journal.commit();
    });
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await("the deletion", () -> hosts.pods().isEmpty());
    fixture.apply(NAME, STORE.formatted(7));

    hosts.await("the end of the fences", () -> calls.contains("lift 1"));
    assertEquals(List.of(old), recordedPlans());
  }

  @Test
  @Tag("slow-operator")
  void blockedNodesAreReportedAndCanMigrate() {

    List<String> nodes =
        hosts.pods().stream()
            .filter(pod -> !SimulatedHosts.isRouter(pod))
            .map(SimulatedHosts::name)
            .toList();
    for (String node : nodes) {
      fixture.progress.put(
          node,
          new ProgressStatus(
              ProgressStatus.State.BLOCKED,
              "is blocked",
              Optional.of("a view failed").filter(_ -> node.equals(nodes.getLast())),
              Optional.empty()));
      hosts.failReadiness(node);
    }
    String expected = nodes.getLast() + " is blocked. The error was: a view failed";
    hosts.await(
        "the cause",
        () ->
            status()
                .trueCondition(ConditionType.Stalled)
                .filter(one -> one.message().equals(expected))
                .isPresent());
    assertEquals(
        expected, fixture.await(NAME, ConditionType.Degraded, Reason.ServiceBlocked).message());

    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();
  }

  @Test
  @Tag("slow-operator")
  void aStuckStepIsReported() {
    String node = "store-replica-0-0";
    fixture.progress.put(node, ProgressStatus.of(ProgressStatus.State.STUCK, "is in r1"));
    hosts.failReadiness(node);
    assertEquals(
        node + " is in r1",
        fixture.await(NAME, ConditionType.Degraded, Reason.StepStuck).message());
  }

  @Test
  @Tag("slow-operator")
  void anUnrecordedFenceIsReportedAndLiftedByHand() {
    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();
    String node =
        hosts.pods().stream()
            .filter(pod -> !SimulatedHosts.isRouter(pod))
            .map(SimulatedHosts::name)
            .findFirst()
            .orElseThrow();
    fixture.progress.put(node, ProgressStatus.of(ProgressStatus.State.FENCED, "is fenced"));
    hosts.failReadiness(node);
    assertEquals(
        node + " is fenced",
        fixture.await(NAME, ConditionType.Degraded, Reason.NodeFenced).message());
    // The manual of release 4 left the target empty.
    String patch =
        """
        {"status": {"cutover": {"sourcePlan": "%s", "targetPlan": "", "attempt": 7, "state": "Aborted"}}}
        """
            .formatted(status().activePlan());
    fixture
        .client
        .resource(fixture.protocol(NAME))
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    fixture.touch(NAME + "-peers");
    hosts.await("the end of the fence", () -> calls.contains("lift 7"));
  }

  @Test
  @Tag("slow-operator")
  void theOldRoutersOutliveTheirNodesForTheHandover() {
    fixture.apply(
        NAME,
        STORE.formatted(9).replace("access: {", "access: {service: {handoverSeconds: 3000}, "));
    hosts.await(
        "the end of the old nodes", () -> oldPods().stream().allMatch(SimulatedHosts::isRouter));
    assertEquals(2, oldPods().size());
    assertTrue(
        fixture
            .await(NAME, ConditionType.Reconciling, Reason.Moving)
            .message()
            .contains("forward requests until"));

    calls.clear();
    fixture.client.pods().inNamespace(fixture.namespace).withName(OLD_ROUTER).delete();
    hosts.await("the command for the restarted router", () -> calls.contains("forward"));
    hours.set(1);
    awaitNewPlan();
  }

  @Test
  @Tag("slow-operator")
  void morePodsWithLessMemoryRestartNoOldPod() {
    Map<String, String> before = VolumeFixture.uids(oldPods());
    List<Pod> atCutover = new CopyOnWriteArrayList<>();
    attempts.add(journal -> {
      atCutover.addAll(oldPods());
      journal.commit();
    });
    fixture.apply(NAME, STORE.formatted(9) + memory("384Mi"));
    awaitNewPlan();
    assertEquals(before, VolumeFixture.uids(atCutover));
    assertEquals(Set.of("384Mi"), replicaLimits());
  }

  @Test
  @Tag("slow-operator")
  void aMemoryLimitBelowTheDataIsRefusedAlsoAfterAHibernation() {
    StorageStatus intact = new StorageStatus(StorageStatus.State.INTACT, Optional.empty(), "");
    IntStream.range(0, 3)
        .forEach(node ->
            fixture.disks.put("store-replica-" + node + "-0", intact.withMemoryNeeded(392L << 20)));
    fixture.apply(NAME, STORE.formatted(7) + "hibernated: true");
    fixture.await(NAME, ConditionType.Hibernated, Reason.Hibernated);

    fixture.apply(NAME, STORE.formatted(7) + memory("384Mi"));
    assertEquals(
        "the data of replica needs a memory limit of at least 392Mi, but the spec gives it 384Mi;"
            + " raise the limit, or delete data",
        fixture.await(NAME, ConditionType.Stalled, Reason.MemoryTooSmall).message());
    assertEquals(Set.of("512Mi"), replicaLimits());

    fixture.apply(NAME, STORE.formatted(9) + memory("128Mi"));
    fixture.await(NAME, ConditionType.Stalled, Reason.MemoryTooSmall);
    assertEquals(Set.of("512Mi"), replicaLimits());

    // Without a report, the recorded size decides.
    fixture.apply(NAME, STORE.formatted(7) + "hibernated: true");
    fixture.await(NAME, ConditionType.Hibernated, Reason.Hibernated);
    fixture.disks.replaceAll((_, _) -> intact);
    fixture.apply(NAME, STORE.formatted(7) + memory("384Mi"));
    fixture.await(NAME, ConditionType.Stalled, Reason.MemoryTooSmall);

    fixture.apply(NAME, STORE.formatted(7) + memory("392Mi"));
    hosts.await("the lower limit", () -> replicaLimits().equals(Set.of("392Mi")));
  }

  @Test
  @Tag("slow-operator")
  void aChangeThatIsRevertedAndAppliedAgainDoesNotWaitForItsEarlierFailure() {
    attempts.add(_ -> {
      throw new IOException("the new nodes are gone");
    });
    fixture.apply(NAME, STORE.formatted(9));
    hosts.await("the failure", () -> calls.contains("lift 1"));
    // With this clock, the failure never expires.
    hours.set(-1);
    fixture.apply(NAME, STORE.formatted(7));
    hosts.await("the rollback", () -> hosts.pods().size() == 7);
    fixture.apply(NAME, STORE.formatted(9));
    awaitNewPlan();
  }

  private static String memory(String limit) {
    return "components: {replica: {resources: {limits: {memory: " + limit + "}}}}";
  }

  private Set<String> replicaLimits() {
    return hosts.pods().stream()
        .filter(pod -> "replica".equals(pod.getMetadata().getLabels().get(ObjectLabels.COMPONENT)))
        .map(pod ->
            String.valueOf(
                pod.getSpec().getContainers().getFirst().getResources().getLimits().get("memory")))
        .collect(Collectors.toSet());
  }

  private List<Pod> oldPods() {
    return hosts.pods().stream().filter(pod -> SimulatedHosts.move(pod) == null).toList();
  }

  private List<String> recordedPlans() {
    return fixture
        .client
        .configMaps()
        .inNamespace(fixture.namespace)
        .withLabel(ObjectLabels.VOLUMES)
        .list()
        .getItems()
        .stream()
        .map(record -> String.valueOf(record.getData().get("plan")))
        .toList();
  }

  private void awaitNewPlan() {
    hosts.await(
        "the new plan",
        () ->
            !old.equals(status().activePlan())
                && isReady()
                && hosts.pods().stream().allMatch(pod -> SimulatedHosts.move(pod) != null));
    assertTrue(cutover().is(CutoverStatus.State.Committed));
    assertEquals(old, cutover().sourcePlan());
  }

  private boolean isReady() {
    return status().trueCondition(ConditionType.Ready).isPresent();
  }

  private ProtocolStatus status() {
    return fixture.protocol(NAME).getStatus();
  }

  private CutoverStatus cutover() {
    return Objects.requireNonNull(status().cutover());
  }

  private final class Transfer implements StateTransfer, Fencing {
    private volatile String prepared = "";

    @Override
    public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes) {
      prepared = processes;
    }

    @Override
    public boolean isPrepared(Blueprint to, String processes) {
      return prepared.equals(processes);
    }

    @Override
    public void release(KubernetesClient client, Blueprint to) {
      assertNotEquals(old, status().activePlan());
      calls.add("release");
      hosts.release(to);
    }

    @Override
    public void abandon(ResourceID protocol) {
      prepared = "";
    }

    @Override
    public Fencing fencing() {
      return this;
    }

    @Override
    public void connect(KubernetesClient client, Blueprint from, Blueprint to) {}

    @Override
    public void cutOver(Blueprint to, long lastAttempt, Journal journal, Timeline timeline)
        throws IOException {
      journal.begin(lastAttempt + 1);
      long routers =
          hosts.pods().stream()
              .filter(pod -> SimulatedHosts.isRouter(pod) && SimulatedHosts.move(pod) == null)
              .filter(pod -> !pod.isMarkedForDeletion())
              .count();
      calls.add("attempt " + cutover().attempt() + " with " + routers + " old routers");
      timeline.add(Timeline.Stage.Fencing, Duration.ofMillis(40));
      Objects.requireNonNullElse(attempts.poll(), Journal::commit).run(journal);
    }

    @Override
    public void lift(KubernetesClient client, Blueprint from, long attempt) {
      assertTrue(cutover().is(CutoverStatus.State.Aborted));
      calls.add("lift " + attempt);
    }

    @Override
    public void forward(KubernetesClient client, Blueprint to) {
      calls.add("forward");
    }
  }
}
