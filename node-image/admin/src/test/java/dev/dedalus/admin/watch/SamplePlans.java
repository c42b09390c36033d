package dev.dedalus.admin.watch;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;

/** Plans of library programs for the tests of outlines and pages. */
final class SamplePlans {
  /** The WAL costs nothing here, so that the planner gains from splitting components. */
  private static final MachineProfile QUICK_DISKS =
      new MachineProfile(18, 0.2, 0.003, 0.15, 0, 0, 0.33, 300, 1);

  private SamplePlans() {}

  /** The unoptimized plan. */
  static Plan written(String name) {
    CheckedProgram program = program(name);
    return Planner.base(program, Workload.equalShares(program), goals(OptionalInt.empty()));
  }

  /** The optimized plan for a number of pods. */
  static Plan planned(String name, int pods) {
    CheckedProgram program = program(name);
    PlanResult result =
        Planner.plan(
            program,
            new Workload(
                Workload.equalShares(program).requests(),
                name.equals("twopc") ? OptionalInt.of(48) : OptionalInt.empty()),
            goals(OptionalInt.of(pods)),
            QUICK_DISKS,
            CancellationToken.NONE);
    return ((PlanResult.Planned) result).plan();
  }

  private static CheckedProgram program(String name) {
    String text = ProgramLibrary.text(name).orElseThrow();
    return Checker.check(
            Parser.parse(name, text).program().orElseThrow(), Map.of(), new LibraryFiles())
        .program()
        .orElseThrow();
  }

  private static Goals goals(OptionalInt pods) {
    return new Goals(
        OptionalDouble.empty(),
        pods,
        OptionalDouble.empty(),
        OptionalInt.empty(),
        Goals.Entry.ROUTERS,
        1,
        1,
        new TreeSet<>());
  }
}
