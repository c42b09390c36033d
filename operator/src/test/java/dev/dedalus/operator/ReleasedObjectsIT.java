package dev.dedalus.operator;

import static dev.dedalus.operator.VolumeFixture.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.ReleasedObjects.State;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * This operator finds the objects of each release, and no running pod. It starts the stored plan on
 * its own image and on the same volumes, and then migrates it if the protocol allows that.
 */
@NeedsCluster
class ReleasedObjectsIT {
  private static final String IMAGE = "dedalus/node:test";

  /** What becomes of a stored plan once it runs. */
  private enum Outcome {
    MIGRATES,
    /** The plan migrates after {@code maxPods} was raised to the number that the status names. */
    NEEDS_PODS,
    /** The program has {@code component NAME replicated}. */
    NEEDS_EDIT,
    EPHEMERAL
  }

  private record Case(String name, Outcome outcome) {}

  private static final List<Case> CASES =
      List.of(
          new Case("1/ephemeral", Outcome.EPHEMERAL),
          new Case("2/kv", Outcome.MIGRATES),
          new Case("2/quorum-write", Outcome.MIGRATES),
          new Case("3/kv", Outcome.MIGRATES),
          new Case("3/raft", Outcome.MIGRATES),
          new Case("4/replicated", Outcome.NEEDS_EDIT),
          new Case("4/store", Outcome.MIGRATES),
          new Case("5/bank", Outcome.MIGRATES),
          new Case("5/ephemeral", Outcome.EPHEMERAL),
          new Case("5/unsafe", Outcome.MIGRATES),
          new Case("6/ephemeral", Outcome.EPHEMERAL),
          new Case("6/kv", Outcome.MIGRATES),
          new Case("6/lock", Outcome.NEEDS_PODS),
          new Case("6/store", Outcome.MIGRATES));

  private final TestCluster cluster;

  ReleasedObjectsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Release 2 wrote no volume record, so the operator must compute that release's plan again. */
  @Test
  void theVolumesOfRelease2AreAdopted() throws Exception {
    upgrade(ReleasedObjects.read("2/quorum-write"), State.RETAINED, Outcome.MIGRATES);
  }

  @TestFactory
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("slow-operator")
  List<DynamicTest> everyRecordStartsAndFollows() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Case one : CASES) {
      ReleasedObjects released = ReleasedObjects.read(one.name());
      for (State state : State.values()) {
        if (released.has(state)) {
          tests.add(
              dynamicTest(one.name() + " " + state, () -> upgrade(released, state, one.outcome())));
        }
      }
    }
    return tests;
  }

  private void upgrade(ReleasedObjects released, State state, Outcome outcome) throws Exception {
    try (VolumeFixture fixture = new VolumeFixture(cluster, "released")) {
      OperatorFixture operator = fixture.operator;
      operator.stopOperator();
      released.load(state, operator);
      fixture.bindAll();
      Map<String, String> claims = VolumeFixture.uids(fixture.claims());
      Set<PodSpec> pods = podSpecs(fixture.list(StatefulSet.class));
      operator.startOperator(IMAGE);
      if (state == State.HIBERNATED) {
        awaitUpToDate(operator, Reason.UpgradeQueued, Reason.UpgradeBlocked, Reason.Current);
        assertEquals(List.of(), fixture.list(Pod.class), "a hibernated protocol stays down");
        patch(operator, "{\"hibernated\":false}");
      } else if (state == State.RETAINED) {
        operator.client.resource(released.manifest()).inNamespace(operator.namespace).create();
      } else {
        decideAccess(pods, fixture);
      }

      PlanResource stored = requireStoredPlan(released, state, fixture);
      assertEquals(claims, VolumeFixture.uids(fixture.claims()));
      try (var _ = FakeKubelet.of(operator, NAME)) {
        requireOutcome(stored, operator, outcome);
      }
      assertEquals(shards(released.protocol()), shards(operator.protocol(NAME)));
      assertTrue(fixture.list(StatefulSet.class).stream().allMatch(ReleasedObjectsIT::isStarted));
    }
  }

  /** Pods that could start at any time stay as they are, because they have clients. */
  private static void decideAccess(Set<PodSpec> pods, VolumeFixture fixture) {
    OperatorFixture operator = fixture.operator;
    operator.await(NAME, ConditionType.Stalled, Reason.AccessUndecided);
    awaitUpToDate(operator, Reason.UpgradeBlocked);
    assertEquals(pods, podSpecs(fixture.list(StatefulSet.class)));
    patch(operator, "{\"access\":{\"anonymous\":true,\"from\":[{\"podSelector\":{}}]}}");
  }

  private static Set<PodSpec> podSpecs(List<StatefulSet> sets) {
    return sets.stream()
        .map(set -> set.getSpec().getTemplate().getSpec())
        .collect(Collectors.toSet());
  }

  /** No pod is ready yet, so no migration can have begun. */
  private static PlanResource requireStoredPlan(
      ReleasedObjects released, State state, VolumeFixture fixture) {
    OperatorFixture operator = fixture.operator;
    Set<String> sets = names(released.running(StatefulSet.class));
    try {
      fixture.await(
          StatefulSet.class,
          all -> names(all).equals(sets) && all.stream().allMatch(ReleasedObjectsIT::isStarted));
    } catch (CompletionException late) {
      throw new AssertionError(operator.protocol(NAME).getStatus().toString(), late);
    }
    // A StatefulSet gets its further pods one by one, so its template tells which claims it uses.
    assertEquals(
        claimTemplates(released.running(StatefulSet.class)),
        claimTemplates(fixture.list(StatefulSet.class)));
    String name =
        String.valueOf(
            operator
                .await(NAME, protocol -> protocol.getStatus().activePlan() != null)
                .getStatus()
                .activePlan());
    List<ConfigMap> stored = released.running(ConfigMap.class);
    // Volumes without a record have the hash of their nodes in their names, but not the routers.
    if (state != State.RETAINED || stored.stream().anyMatch(VolumeFixture::isRecord)) {
      assertEquals(VolumeFixture.name(released.plan()), name);
      assertEquals(hash(released.plan()), hash(operator.plan(name)));
      assertEquals(fullPlan(stored, name), fullPlan(fixture.list(ConfigMap.class), name));
    }
    return operator.plan(name);
  }

  private static void requireOutcome(PlanResource plan, OperatorFixture operator, Outcome outcome) {
    String stored = VolumeFixture.name(plan);
    if (outcome == Outcome.NEEDS_PODS) {
      String message = awaitUpToDate(operator, Reason.UpgradeBlocked).message();
      assertEquals(stored, ready(operator).activePlan());
      String needed = message.replaceFirst("(?s).*maxPods to (\\d+).*", "$1");
      assertNotEquals(message, needed, "the message names the number of pods");
      patch(operator, "{\"goals\":{\"maxPods\":" + needed + "}}");
    }
    switch (outcome) {
      case MIGRATES, NEEDS_PODS -> {
        PlanResource next = operator.plan(current(operator).activePlan());
        assertNotEquals(hash(plan), hash(next));
        assertTrue(next.getSpec().wasMigrated());
      }
      case NEEDS_EDIT -> {
        VolumeFixture.assertContains(
            awaitUpToDate(operator, Reason.UpgradeBlocked).message(), "service");
        assertEquals(stored, ready(operator).activePlan());
      }
      case EPHEMERAL -> {
        awaitUpToDate(operator, Reason.StateInMemory);
        assertEquals(stored, ready(operator).activePlan());
      }
    }
    assertNull(operator.protocol(NAME).getStatus().lastDataLoss());
  }

  private static ProtocolStatus current(OperatorFixture operator) {
    awaitUpToDate(operator, Reason.Current);
    ProtocolStatus status = ready(operator);
    assertEquals(
        LibraryRevision.LATEST.number(),
        Objects.requireNonNull(status.effective()).libraryRevision());
    return status;
  }

  private static ProtocolStatus ready(OperatorFixture operator) {
    operator.await(NAME, ConditionType.Ready, Reason.AllReady);
    return operator.protocol(NAME).getStatus();
  }

  /** No release wrote this condition, so it is never a part of the recorded status. */
  private static Condition awaitUpToDate(OperatorFixture operator, Reason... reasons) {
    ProtocolResource found =
        operator.await(
            NAME,
            protocol ->
                protocol.getStatus().observedGeneration() == protocol.getMetadata().getGeneration()
                    && protocol
                        .getStatus()
                        .condition(ConditionType.UpToDate)
                        .filter(one -> List.of(reasons).contains(Reason.valueOf(one.reason())))
                        .isPresent());
    return OperatorFixture.condition(found, ConditionType.UpToDate);
  }

  private static void patch(OperatorFixture operator, String spec) {
    operator
        .client
        .resources(ProtocolResource.class)
        .inNamespace(operator.namespace)
        .withName(NAME)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":" + spec + "}");
  }

  private static boolean isStarted(StatefulSet set) {
    return set.getSpec().getReplicas() > 0
        && set.getSpec().getTemplate().getSpec().getContainers().stream()
            .allMatch(container -> container.getImage().equals(IMAGE));
  }

  private static Set<String> claimTemplates(List<StatefulSet> sets) {
    return sets.stream()
        .flatMap(set ->
            set.getSpec().getVolumeClaimTemplates().stream()
                .map(claim -> VolumeFixture.name(claim) + "-" + VolumeFixture.name(set)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String fullPlan(List<ConfigMap> maps, String plan) {
    ConfigMap map =
        maps.stream().filter(one -> VolumeFixture.name(one).equals(plan)).findFirst().orElseThrow();
    return Objects.requireNonNull(map.getBinaryData().get(PlanResource.WHOLE_PLAN));
  }

  private static Set<String> names(List<? extends HasMetadata> objects) {
    return objects.stream().map(VolumeFixture::name).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String hash(PlanResource plan) {
    return plan.getSpec().plan().hash();
  }

  /** Releases 1 and 2 had no shards. */
  private static int shards(ProtocolResource protocol) {
    return Objects.requireNonNullElse(protocol.getStatus().shards(), 1);
  }
}
