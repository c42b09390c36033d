package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.InMemoryProtocol;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which {@link ReconcileAction} follows from which spec and running plan. */
class PlanSelectorTest {
  /** Keeps votes in memory only, so they are lost with the pods. */
  private static final String VOTING =
      "program: {library: benchmark/voting}, durability: {mode: Ephemeral}";

  private static final String LARGER_VOTING = VOTING + ", goals: {maxPods: 8}";

  /** Keeps its state on volumes, so it can be migrated. */
  private static final String STORE = "program: {library: quorum-write}";

  private static final String LARGER_STORE = STORE + ", goals: {maxPods: 8}";
  private static final String INVALID = "program: {library: no-such-program}";
  private static final String RECREATE = ", plan: {switch: Recreate}";
  private static final String MANUAL = ", plan: {approval: Manual}";

  @Test
  void aNewProtocolWaitsForItsPlanAndThenAppliesIt() {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(VOTING));
    assertEquals(
        new ReconcileAction.Wait(
            new Verdict.Waiting(Reason.Planning, "the planner is computing a plan")),
        protocol.decideOnce());
    ReconcileAction.Apply apply = protocol.deploy();
    assertEquals(new Verdict.Running(""), apply.verdict());
    assertEquals(apply, protocol.decideOnce());
  }

  @Test
  void aNewProtocolWithAnInvalidSpecWaits() {
    ReconcileAction action = new InMemoryProtocol(manifest(INVALID)).decide();
    assertInstanceOf(ReconcileAction.Wait.class, action);
    assertInstanceOf(Verdict.Stalled.class, action.verdict());
  }

  @Test
  void aNewPlanWaitsForApproval() {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(VOTING + MANUAL));
    ReconcileAction action = assertInstanceOf(ReconcileAction.Wait.class, protocol.decide());
    String proposed = assertInstanceOf(Verdict.AwaitingApproval.class, action.verdict()).plan();
    assertEquals(proposed, protocol.status(action).proposedPlan());
    protocol.approve(proposed);
    assertEquals(proposed, active(protocol.deploy()));
  }

  @ParameterizedTest
  @ValueSource(strings = {VOTING + ", paused: true", INVALID, LARGER_VOTING})
  void aPausedInvalidOrUnplannedSpecHoldsTheRunningPlan(String spec) {
    InMemoryProtocol protocol = edited(VOTING, spec);
    ReconcileAction action = assertInstanceOf(ReconcileAction.Hold.class, protocol.decideOnce());
    assertEquals(running(protocol), active(action));
  }

  @Test
  void anUnreachableGoalKeepsTheRunningPlan() {
    InMemoryProtocol protocol = edited(VOTING, VOTING + ", goals: {maxPods: 2}");
    assertEquals(
        Reason.GoalUnreachable, keepsRunningPlan(protocol, Verdict.Stalled.class).reason());
  }

  @Test
  void onlyAPlanForBinaryClientsReplacesTheDefaultTransport() {
    String unstated = LARGER_STORE + ", workload: {}";
    InMemoryProtocol fresh = new InMemoryProtocol(manifest(unstated));
    PlanContent http = fresh.deploy().plan().getSpec().plan();
    InMemoryProtocol running = edited(LARGER_STORE + ", workload: {transport: Binary}", unstated);

    assertEquals("Http", http.transport());
    assertEquals(List.of(), http.steps());
    keepsRunningPlan(fresh, Verdict.Running.class);
    keepsRunningPlan(running, Verdict.Running.class);
    running.edit(manifest(LARGER_STORE + ", workload: {transport: Http}"));
    assertInstanceOf(ReconcileAction.Migrate.class, running.decide());
  }

  @Test
  void aPlanThatIsSizedForAnotherTransportRecordsIt() {
    InMemoryProtocol protocol =
        edited(
            VOTING + ", workload: {transport: Binary}", VOTING + ", workload: {transport: Http}");
    keepsRunningPlan(protocol, Verdict.Running.class);
    assertEquals("Http", protocol.deploy().plan().getSpec().current().transport());
    protocol.edit(manifest(VOTING + ", workload: {}"));
    assertEquals("Http", protocol.deploy().plan().getSpec().current().transport());
  }

  @Test
  void moreRoutersAreAppliedInPlace() {
    InMemoryProtocol protocol = edited(VOTING, VOTING + ", access: {routers: {min: 2}}");
    keepsRunningPlan(protocol, Verdict.Running.class);
    assertEquals(2, protocol.deploy().plan().getSpec().current().routers());
  }

  @Test
  void aPlanThatWouldLoseStateIsRefused() {
    InMemoryProtocol protocol = edited(VOTING, LARGER_VOTING);
    Verdict.Refused refused = keepsRunningPlan(protocol, Verdict.Refused.class);
    assertNotEquals(running(protocol), refused.plan());
    assertEquals(
        Reason.StateWouldBeLost.name(),
        protocol
            .status(protocol.decide())
            .trueCondition(ConditionType.Stalled)
            .orElseThrow()
            .reason());
  }

  @Test
  void podsAreRecreatedWhenTheSpecAllowsTheLoss() {
    InMemoryProtocol protocol = edited(VOTING, LARGER_VOTING + ", plan: {switch: Recreate}");
    ReconcileAction.Recreate action =
        assertInstanceOf(ReconcileAction.Recreate.class, protocol.decide());
    assertNotEquals(running(protocol), action.to().getMetadata().getName());
    assertEquals(running(protocol), active(action), "the old plan is active until the commit");
    assertTrue(action.loss().orElseThrow().contains("leader (votes)"), action.loss().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{maxPods: 8}", "{autoscale: {minPods: 8, maxPods: 8}}"})
  void recreateLeftInTheManifestStillMigrates(String goals) {
    InMemoryProtocol protocol = edited(STORE + RECREATE, STORE + RECREATE + ", goals: " + goals);
    ReconcileAction.Migrate migrate =
        assertInstanceOf(ReconcileAction.Migrate.class, protocol.decide());
    assertEquals(Optional.empty(), migrate.loss());
  }

  @Test
  void aRecreatedPlanNeverGetsTheVolumesOfAnEarlierOne() {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(STORE + RECREATE));
    protocol.deploy();
    Set<String> used = new HashSet<>(volumes(protocol));
    for (int f : new int[] {2, 1, 2, 1}) {
      protocol.edit(manifest(STORE + RECREATE + ", parameters: {f: " + f + "}"));
      assertFalse(protocol.recreate().plan().getSpec().wasMigrated());
      assertTrue(used.add(volumes(protocol).getFirst()), used.toString());
      assertFalse(protocol.fetch().ownSets().toString().contains("--restore"));
    }
  }

  /** Without a durable relation there is no WAL to migrate, and the peers' memory is the state. */
  @Test
  void theAutoscalerNeverCausesALoss() {
    String program =
        """
        program: {inline: "program p; request put(id: int, k: int) to all s -> done; reply done(id: int);
          component s[3] survives 1 keeps nothing { table seen(k: int); seen(k) :- put(_, _, k).
          done@c(id) :~ put(c, id, _). }"}, plan: {switch: Recreate},
          goals: {autoscale: {minPods: 5, maxPods: 5}}, access: {routers: {min: %d, max: %d}}\
        """
            .replace("\n", " ");
    InMemoryProtocol protocol = edited(program.formatted(2, 2), program.formatted(1, 1));
    String message = keepsRunningPlan(protocol, Verdict.Refused.class).message();
    assertTrue(message.contains("the autoscaler never discards state"), message);
  }

  private static List<String> volumes(InMemoryProtocol protocol) {
    return protocol.fetch().ownSets().stream()
        .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
        .map(claim -> claim.getMetadata().getName())
        .distinct()
        .toList();
  }

  @Test
  void durableStateIsMigratedOnceThePlanIsApproved() {
    InMemoryProtocol protocol = edited(STORE, LARGER_STORE + MANUAL);
    protocol.approve(keepsRunningPlan(protocol, Verdict.AwaitingApproval.class).plan());
    ReconcileAction.Migrate migrate =
        assertInstanceOf(ReconcileAction.Migrate.class, protocol.decide());
    assertEquals(running(protocol), active(migrate));
    assertNotNull(migrate.to().getSpec().move());
    assertTrue(protocol.fetch().hasConfigMap(migrate.to()));
    assertEquals(migrate, protocol.decide(), "the same migration continues");
  }

  @Test
  void aStoredPlanWithoutItsConfigMapDoesNotBecomeActiveWhileItIsPlannedAgain() {
    InMemoryProtocol protocol = edited(STORE, LARGER_STORE + MANUAL);
    String proposed = keepsRunningPlan(protocol, Verdict.AwaitingApproval.class).plan();
    protocol.deleteConfigMap(proposed);

    assertEquals(running(protocol), active(protocol.decideOnce()));
    assertEquals(proposed, keepsRunningPlan(protocol, Verdict.AwaitingApproval.class).plan());
  }

  /** A protocol that runs with one spec and has just been given another. */
  private static InMemoryProtocol edited(String before, String after) {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(before));
    protocol.deploy();
    protocol.edit(manifest(after));
    return protocol;
  }

  private static <T extends Verdict> T keepsRunningPlan(InMemoryProtocol protocol, Class<T> type) {
    ReconcileAction action = assertInstanceOf(ReconcileAction.Apply.class, protocol.decide());
    assertEquals(running(protocol), active(action));
    return assertInstanceOf(type, action.verdict());
  }

  private static String running(InMemoryProtocol protocol) {
    return Objects.requireNonNull(protocol.fetch().protocol().getStatus().activePlan());
  }

  private static String active(ReconcileAction action) {
    return action.activePlan().orElseThrow().getMetadata().getName();
  }

  private static String manifest(String spec) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: a}
    spec: {%s}
    """
        .formatted(spec);
  }
}
