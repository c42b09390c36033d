package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.Batching;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.NumberedVotes;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GateTrafficTest {
  private static final int LEADER = 1;
  private static final int SEQUENCER = 2;
  private static final MachineProfile FREE_SOCKETS =
      new MachineProfile(0, 0.26, 0, 0.27, 0.4, 0, 0.3, 300, 1);
  private static final double ROW_MICROS = 1.26;

  @Test
  void aLoggedRowCostsTheUpstreamNodeAboutTwoMicroseconds() {
    String text =
        Tested.resource("numbered-votes.ded")
            .replace("component leader {", "component leader keeps counter {");
    double unlogged =
        load(gated(Programs.checked(text).logged(), NumberedVotes.gate()), SEQUENCER, 1);
    double logged = load(gated(NumberedVotes.program(), NumberedVotes.gate()), SEQUENCER, 1);
    assertEquals(1.94, logged - unlogged, 0.01);
  }

  @Test
  void keyedRowsAreDivided() {
    Placement placement = gated(NumberedVotes.program(), NumberedVotes.gate());
    assertEquals(load(placement, SEQUENCER, 1), load(placement, SEQUENCER, 4), 1e-9);
    assertEquals(load(placement, LEADER, 1) / 4, load(placement, LEADER, 4), 1e-9);
  }

  @Test
  void broadcastRowsAreNotDivided() {
    Step broadcasting = NumberedVotes.gate().withKeys(new TreeMap<>(Map.of("begin", List.of())));
    Placement placement = gated(NumberedVotes.program(), broadcasting);
    assertEquals(
        3 * ROW_MICROS, load(placement, SEQUENCER, 4) - load(placement, SEQUENCER, 1), 1e-6);
    assertTrue(load(placement, LEADER, 4) > load(placement, LEADER, 1) / 4 + 0.75 * ROW_MICROS);
  }

  @Test
  void theUpstreamNodeWritesToAndReadsFromEachPartition() {
    Placement placement = gated(NumberedVotes.program(), NumberedVotes.gate());
    Loads loads = problem(placement, MachineProfile.SHIPPED).loads(placement);
    Connections connections =
        new Connections(
            placement,
            loads,
            GateTraffic.of(placement, loads, MachineProfile.SHIPPED),
            _ -> false,
            OptionalInt.empty());
    Batching large = new Batching(10_000, 10_000);
    assertEquals(
        2 * 5,
        connections.operations(SEQUENCER, List.of(1, 6, 1, 1), large)
            - connections.operations(SEQUENCER, List.of(1, 1, 1, 1), large),
        1e-9);
  }

  private static Placement gated(CheckedProgram program, Step step) {
    return ((Replay.Followed) Replay.of(program, List.of(step))).replay().placement();
  }

  private static double load(Placement placement, int group, int partitions) {
    List<Integer> counts = List.of(1, partitions, 1, 1);
    PlanningProblem task = problem(placement, FREE_SOCKETS);
    return NodeGroups.of(
            placement,
            task.loads(placement),
            PartitionLocality.of(placement, task.workload()),
            task)
        .size(counts, GoalBounds.of(Goals.NONE))
        .micros(group);
  }

  private static PlanningProblem problem(Placement placement, MachineProfile profile) {
    CheckedProgram program = placement.program();
    return new PlanningProblem(
        program, Workload.equalShares(program), Goals.NONE, profile, CancellationToken.NONE);
  }
}
