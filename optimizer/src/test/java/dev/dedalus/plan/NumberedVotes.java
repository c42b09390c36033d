package dev.dedalus.plan;

import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.TreeMap;

/** A leader whose counter can move before a keyed gate. */
public final class NumberedVotes {
  private NumberedVotes() {}

  /** Returns the program with WALs, and with further declarations and rules of the leader. */
  public static CheckedProgram program(String declarations, String rules) {
    String text = Tested.resource("numbered-votes.ded");
    return Programs.checked(
            text.replace("component leader {", declarations + "component leader {" + rules))
        .logged();
  }

  /** Returns the unchanged program with WALs. */
  public static CheckedProgram program() {
    return program("", "");
  }

  /** Returns the step that moves the counter into the part {@code sequencer}. */
  public static Step gate() {
    return Step.moving("keyed-decoupling", "leader", List.of("r1", "r2", "r3"), "sequencer");
  }

  /** Returns the plan with a sequencer and three proxy leaders. */
  public static Plan plan(CheckedProgram program) {
    List<Step> steps =
        List.of(gate(), Step.partitioning("co-hash-partitioning", "leader", new TreeMap<>(), 3));
    return ((PlanResult.Planned)
            Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
        .plan();
  }
}
