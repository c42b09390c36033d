package dev.dedalus.operator.decide;

import static dev.dedalus.operator.ShardedStore.LARGE;
import static dev.dedalus.operator.ShardedStore.PROGRAM;
import static dev.dedalus.operator.ShardedStore.SMALL;
import static dev.dedalus.operator.ShardedStore.manifest;
import static dev.dedalus.operator.ShardedStore.manifestWithoutAssumption;
import static dev.dedalus.operator.ShardedStore.withPods;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.InMemoryProtocol;
import org.junit.jupiter.api.Test;

/** The number of shards of stored data never falls, whichever way a spec changes. */
class ShardFloorTest {
  private static final String RECREATE = ", plan: {switch: Recreate}";
  private static final String MANUAL = ", plan: {approval: Manual}";
  private static final String UNSHARDED = withPods(SMALL).replace(" sharded by key", "");

  private final InMemoryProtocol protocol = new InMemoryProtocol(manifest(withPods(SMALL)));

  /** Starts with one shard, migrates to the larger budget, and returns the number of shards. */
  private int split() {
    assertEquals(1, shards(protocol.deploy().plan()));
    protocol.edit(manifest(withPods(LARGE)));
    int shards = shards(protocol.migrate().plan());
    assertTrue(shards > 1);
    return shards;
  }

  @Test
  void aRevertKeepsTheShardsOnTheOriginalPods() {
    int shards = split();
    assertSettled();

    protocol.edit(manifest(withPods(SMALL)));
    ReconcileAction.Apply reverted = protocol.migrate();

    assertEquals(shards, shards(reverted.plan()));
    assertEquals(SMALL, reverted.plan().getSpec().current().predicted().pods());
    assertEquals(shards, protocol.status(reverted).shards());
    assertSettled();
  }

  /** The active plan is found again without a search, so there is no loop. */
  private void assertSettled() {
    ReconcileAction action = protocol.decideOnce();
    assertInstanceOf(ReconcileAction.Apply.class, action, action.verdict()::toString);
    assertInstanceOf(Verdict.Running.class, action.verdict());
  }

  @Test
  void anUnprovedDeclarationAddsNoShardsAndExistingOnesStay() {
    protocol.edit(manifestWithoutAssumption(withPods(LARGE)));
    assertEquals(1, shards(protocol.deploy().plan()));

    protocol.edit(manifest(withPods(LARGE)));
    int shards = shards(protocol.migrate().plan());
    assertTrue(shards > 1);

    protocol.edit(manifestWithoutAssumption(withPods(20 * LARGE)));
    ReconcileAction larger = protocol.decide();
    assertInstanceOf(Verdict.Running.class, larger.verdict());
    PlanResource next =
        larger instanceof ReconcileAction.Migrate migrate
            ? migrate.to()
            : larger.activePlan().orElseThrow();
    assertEquals(shards, shards(next));
  }

  @Test
  void aRevertBeforeTheCommitKeepsOneShard() {
    PlanResource first = protocol.deploy().plan();
    protocol.edit(manifest(withPods(LARGE)));
    assertInstanceOf(ReconcileAction.Migrate.class, protocol.decide());

    protocol.edit(manifest(withPods(SMALL)));

    assertEquals(
        first, assertInstanceOf(ReconcileAction.Apply.class, protocol.decideOnce()).plan());
  }

  @Test
  void aSpecWithoutGoalsKeepsTheShards() {
    int shards = split();
    protocol.edit(manifest(PROGRAM));
    assertEquals(shards, shards(protocol.migrate().plan()));
  }

  @Test
  void anApprovalFromBeforeTheSplitDoesNotLowerTheShards() {
    protocol.approve(protocol.deploy().plan().getMetadata().getName());
    protocol.edit(manifest(withPods(LARGE) + MANUAL));
    var proposal = assertInstanceOf(Verdict.AwaitingApproval.class, protocol.decide().verdict());
    assertTrue(
        proposal.message().contains("raises the number of shards from 1"), proposal.message());
    protocol.approve(proposal.plan());
    int shards = shards(protocol.migrate().plan());

    protocol.edit(manifest(withPods(SMALL) + MANUAL));

    var revert = assertInstanceOf(Verdict.AwaitingApproval.class, protocol.decide().verdict());
    assertEquals(shards, shards(protocol.fetch().plan(revert.plan()).orElseThrow()));
  }

  @Test
  void removingOrChangingTheKeyIsRefused() {
    int shards = split();
    for (String spec : new String[] {UNSHARDED, withPods(SMALL).replace("by key", "by tag")}) {
      protocol.edit(manifest(spec));
      String message =
          assertInstanceOf(Verdict.Refused.class, protocol.decide().verdict()).message();
      assertTrue(
          message.contains("has " + shards + " shards") && message.contains("sharded by"), message);
    }
  }

  @Test
  void recreateKeepsTheShardsIfTheDataCanMigrate() {
    int shards = split();
    protocol.edit(manifest(withPods(SMALL) + RECREATE));
    assertEquals(shards, shards(protocol.migrate().plan()));
  }

  @Test
  void aPlanOnNewVolumesStartsWithOneShard() {
    split();
    protocol.edit(manifest(withPods(SMALL).replace("by key", "by tag") + RECREATE));
    assertEquals(1, shards(protocol.recreate().plan()));
    assertSettled();
  }

  @Test
  void anEphemeralPlanSetsNoBound() {
    String ephemeral = RECREATE + ", durability: {mode: Ephemeral}";
    protocol.edit(manifest(withPods(LARGE) + ephemeral));
    assertTrue(shards(protocol.deploy().plan()) > 1);
    protocol.edit(manifest(withPods(SMALL) + ephemeral));
    assertEquals(1, shards(protocol.recreate().plan()));
  }

  @Test
  void theAutoscalerStopsAtItsCapAndNeverMerges() {
    String autoscale = PROGRAM + ", goals: {autoscale: {minPods: 4, maxPods: 20, maxShards: %d}}";
    protocol.edit(manifest(autoscale.formatted(2)));
    assertFalse(remark(protocol.deploy()).contains("maxShards"));

    protocol.scaleTo(1e9);
    ReconcileAction.Apply capped = protocol.migrate();
    assertEquals(2, shards(capped.plan()));
    assertTrue(remark(capped).contains("maxShards limits the throughput"), remark(capped));

    protocol.edit(manifest(autoscale.formatted(1)));
    protocol.scaleTo(1);
    ReconcileAction.Apply idle = protocol.migrate();
    assertEquals(2, shards(idle.plan()));
    assertFalse(remark(idle).contains("maxShards"), remark(idle));
  }

  private static String remark(ReconcileAction action) {
    return assertInstanceOf(Verdict.Running.class, action.verdict()).remark();
  }

  private static int shards(PlanResource plan) {
    return RecordedState.shards(plan.getSpec().plan());
  }
}
