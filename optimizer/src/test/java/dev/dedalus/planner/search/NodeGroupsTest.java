package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeGroupsTest {
  private static final int LEADER = 1;
  private static final int PARTICIPANT = 2;

  private final PlanningProblem task =
      new PlanningProblem(
          Programs.library("benchmark/voting"),
          Workload.equalShares(Programs.library("benchmark/voting")),
          Goals.NONE,
          CancellationToken.NONE);
  private final Placement placement = Placement.asWritten(task.program());
  private final Loads loads = task.loads(placement);
  private final PartitionLocality unkeyed = PartitionLocality.of(placement, task.workload());
  private final NodeGroups nodes = NodeGroups.of(placement, loads, MachineProfile.SHIPPED, unkeyed);

  private double load(int group, Integer... counts) {
    return nodes.at(List.of(counts)).get(group).load(counts[group]);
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
    Placement phases = Placement.asWritten(twice);
    Loads more =
        new PlanningProblem(twice, Workload.equalShares(twice), Goals.NONE, CancellationToken.NONE)
            .loads(phases);
    List<Integer> one = List.of(1, 1, 1);

    assertEquals(
        nodes.at(one).get(LEADER).eachMicros(),
        NodeGroups.of(phases, more, MachineProfile.SHIPPED, unkeyed)
            .at(one)
            .get(LEADER)
            .eachMicros(),
        1e-9);
  }

  @Test
  void whereSocketsAreFreeOnlyTheWorkIsDivided() {
    MachineProfile free = new MachineProfile(0, 0.5, 0, 0.2, 0, 0, 0.7, 300, 1);
    Loads priced = Loads.of(loads.measured(), free);
    double participant = priced.part("participant").instanceMicros();
    assertEquals(
        participant / 3,
        NodeGroups.of(placement, priced, free, unkeyed)
            .at(List.of(4, 2, 3))
            .get(PARTICIPANT)
            .load(3),
        1e-9);
  }
}
