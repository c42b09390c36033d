package dev.dedalus.node;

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
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;

/** Plans of programs of the library. */
public final class LibraryPlans {
  /** Logs are free: where they cost most, nothing is gained by taking other parts apart. */
  private static final MachineProfile QUICK_DISKS =
      new MachineProfile(18, 0.2, 0.003, 0.15, 0, 0, 0.33, 300, 1);

  private LibraryPlans() {}

  /** The program as written. */
  public static Plan written(String name) {
    return written(program(name));
  }

  /** Returns the unoptimized plan of any program. */
  static Plan written(CheckedProgram program) {
    return Planner.base(program, Workload.equalShares(program), goals(OptionalInt.empty()));
  }

  /** Returns the plan for a number of pods, without shards. */
  public static Plan planned(String name, int pods) {
    // The coordinator of twopc has no other key than the client.
    return planned(
        program(name), pods, name.equals("twopc") ? OptionalInt.of(128) : OptionalInt.empty());
  }

  static Plan planned(CheckedProgram program, int pods) {
    return planned(program, pods, OptionalInt.empty());
  }

  private static Plan planned(CheckedProgram program, int pods, OptionalInt clients) {
    PlanResult result =
        Planner.plan(
            program,
            new Workload(Workload.equalShares(program).requests(), clients),
            goals(OptionalInt.of(pods)),
            QUICK_DISKS,
            CancellationToken.NONE);
    return ((PlanResult.Planned) result).plan();
  }

  /** The program. */
  static CheckedProgram program(String name) {
    return program(name, ProgramLibrary.text(name).orElseThrow());
  }

  /** A program that a test has written. */
  static CheckedProgram program(String name, String text) {
    return check(name, text, Map.of());
  }

  /** Returns a program of the library with some parameters. */
  static CheckedProgram program(String name, Map<String, Value> parameters) {
    return check(name, ProgramLibrary.text(name).orElseThrow(), parameters);
  }

  private static CheckedProgram check(String name, String text, Map<String, Value> parameters) {
    return Checker.check(
            Parser.parse(name, text).program().orElseThrow(), parameters, new LibraryFiles())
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
        new TreeSet<>(List.of("sharding")));
  }
}
