package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.ComponentCosts;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeGroupsTest {
  private static final int LEADER = 1;
  private static final int PARTICIPANT = 2;
  private static final CheckedProgram VOTING = Programs.library("benchmark/voting");
  private static final Workload COMMANDS = Workload.equalShares(VOTING);

  private final NodeGroups nodes = nodes(VOTING.ephemeral(), COMMANDS, MachineProfile.SHIPPED);

  private static NodeGroups nodes(
      CheckedProgram program, Workload workload, MachineProfile profile) {
    var task = new PlanningProblem(program, workload, Goals.NONE, profile, CancellationToken.NONE);
    Placement placement = Placement.asWritten(program);
    return NodeGroups.of(
        placement, task.loads(placement), PartitionLocality.of(placement, workload), task);
  }

  private static Sizing size(NodeGroups groups, Integer... counts) {
    return groups.size(List.of(counts), GoalBounds.of(Goals.NONE));
  }

  private double load(int group, Integer... counts) {
    return size(nodes, counts).micros(group);
  }

  @Test
  void moreNodesOnTheOtherSideAreMoreSockets() {
    assertTrue(load(LEADER, 1, 4, 2) > load(LEADER, 1, 4, 1));
    assertTrue(load(LEADER, 3, 1, 1) > load(LEADER, 1, 1, 1));
  }

  @Test
  void aQuarterOfTheMessagesIsMoreThanAQuarterOfTheWork() {
    double whole = load(LEADER, 1, 1, 1);
    assertTrue(load(LEADER, 1, 4, 1) > whole / 4);
    assertTrue(load(LEADER, 1, 4, 1) < whole / 2);
  }

  @Test
  void nodesThatAreNotNeededHelpNobody() {
    assertTrue(load(LEADER, 1, 2, 50) > load(LEADER, 1, 2, 1));
    assertEquals(load(0, 1, 2, 1), load(0, 1, 2, 50), 1e-9);
  }

  @Test
  void channelsBetweenTheSameNodesShareTheirSockets() {
    CheckedProgram twice = Programs.library("benchmark/twopc");
    NodeGroups phases = nodes(twice, Workload.equalShares(twice), MachineProfile.SHIPPED);
    assertEquals(
        size(nodes, 1, 1, 1).loads().get(LEADER).operations(),
        size(phases, 1, 1, 1).loads().get(LEADER).operations(),
        1e-9);
  }

  @Test
  void whereSocketsAreFreeOnlyTheWorkIsDivided() {
    NodeGroups free =
        nodes(VOTING, COMMANDS, new MachineProfile(0, 0.5, 0, 0.2, 0, 0, 0.7, 300, 1));
    assertEquals(
        size(free, 1, 1, 1).micros(PARTICIPANT) / 3, size(free, 4, 2, 3).micros(PARTICIPANT), 1e-9);
  }

  @Test
  void skewIsPaidFromTwoPartitionsOn() {
    NodeGroups skewed =
        nodes(VOTING.ephemeral(), COMMANDS, MachineProfile.SHIPPED.times(1, 1, 1.5));
    assertEquals(nodes.work(LEADER, 1), skewed.work(LEADER, 1), 1e-9);
    assertEquals(nodes.work(LEADER, 1) / 2, skewed.work(LEADER, 3), 1e-9);
  }

  @Test
  void everyPartitionFsyncsItsOwnWal() {
    NodeGroups logged =
        nodes(VOTING.logged(), COMMANDS.withConcurrency(300), MachineProfile.SHIPPED);
    double whole = size(logged, 1, 1, 1).loads().get(LEADER).fsyncs();
    assertTrue(whole > 0);
    assertTrue(size(logged, 1, 4, 1).loads().get(LEADER).fsyncs() > 0.99 * whole);
    assertEquals(0, size(nodes, 1, 1, 1).loads().get(LEADER).fsyncs());
  }

  @Test
  void moreRequestsInFlightLetPartitionsGainMore() {
    double before = 0;
    for (int inFlight : List.of(64, 300, 2_000)) {
      NodeGroups logged =
          nodes(VOTING.logged(), COMMANDS.withConcurrency(inFlight), MachineProfile.SHIPPED);
      double gain = size(logged, 1, 1, 1).micros(LEADER) / size(logged, 1, 9, 1).micros(LEADER);
      assertTrue(inFlight == 64 || gain > before, inFlight + " requests gain " + gain);
      assertTrue(gain > 1.25, inFlight + " requests gain " + gain);
      before = gain;
    }
  }

  @Test
  void aLoneRequestPaysForAWholeBatchOnlyAtItsOwnPartition() {
    NodeGroups lone = nodes(VOTING.logged(), COMMANDS.withConcurrency(1), MachineProfile.SHIPPED);
    assertEquals(1, size(lone, 1, 1, 1).loads().get(LEADER).fsyncs(), 1e-9);
    assertEquals(0.25, size(lone, 1, 4, 1).loads().get(LEADER).fsyncs(), 1e-9);
    assertTrue(size(lone, 1, 4, 1).isLatencyBound());
    assertFalse(size(nodes, 1, 4, 1).isLatencyBound());
  }

  @Test
  void theStatedNeedGivesTheSameCostsAsNoStatement() {
    Sizing saturated = size(nodes, 2, 4, 1);
    Workload stated = COMMANDS.withConcurrency((int) Math.round(saturated.inFlight()));
    Sizing same = size(nodes(VOTING.ephemeral(), stated, MachineProfile.SHIPPED), 2, 4, 1);
    assertEquals(saturated.busiestMicros(), same.busiestMicros(), 0.001);
  }

  @Test
  void calibratedCostsScaleBatchesAndWorkSeparately() {
    ComponentCosts costs =
        new ComponentCosts(
            "voting",
            CostFactors.from(Map.of("leader", 2.0)),
            CostFactors.from(Map.of("leader", 3.0)));
    Sizing plain = size(nodes, 1, 2, 1);
    Sizing scaled =
        size(
            nodes(VOTING.ephemeral(), COMMANDS, MachineProfile.SHIPPED.withComponents(costs)),
            1,
            2,
            1);
    assertEquals(
        2 * plain.loads().get(LEADER).batchMicros(),
        scaled.loads().get(LEADER).batchMicros(),
        1e-9);
    assertEquals(
        3 * plain.loads().get(LEADER).workMicros(), scaled.loads().get(LEADER).workMicros(), 1e-9);
    assertEquals(plain.micros(PARTICIPANT), scaled.micros(PARTICIPANT));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 8, 11, 14, 20, 26, 40})
  void theAllocatorIsCloseToTheBestOfAllCounts(int pods) {
    double best = Double.POSITIVE_INFINITY;
    for (int routers = 1; routers < pods; routers++) {
      for (int participants = 1; routers + 3 * participants < pods; participants++) {
        for (int leaders = 1; routers + 3 * participants + leaders <= pods; leaders++) {
          best = Math.min(best, size(nodes, routers, leaders, participants).micros());
        }
      }
    }
    Sizing chosen = new Allocator(nodes, GoalBounds.of(Aims.pods(pods))).best().orElseThrow();
    assertTrue(chosen.pods() <= pods);
    assertTrue(chosen.micros() <= Sizing.LOAD_TOLERANCE * best, chosen + " against " + best);
  }

  @Test
  void theAllocatorNeedsPodsForTheFewestNodes() {
    assertEquals(Optional.empty(), new Allocator(nodes, GoalBounds.of(Aims.pods(4))).best());
  }
}
