package dev.dedalus.cli.running;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.transfer.BackupFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the planning of a local command must know about a data directory or a backup. An unreadable
 * file sets no bound: the command reports it when it uses the data, and checks the shards again.
 *
 * @param location the directory or the backup, for messages
 * @param plan the plan that wrote the data; empty if there is none, or it cannot be read
 * @param lostNode a node that has lost its durable state and has not recovered
 */
public record StoredData(
    String location, int shards, Optional<Plan> plan, Optional<String> lostNode) {
  /** The absence of data. */
  public static final StoredData NONE = new StoredData("", 1, Optional.empty(), Optional.empty());

  /** Describes the data of a running protocol, from its plan file. */
  public static StoredData of(Path planFile) {
    try {
      return of(planFile.toString(), PlanFile.read(planFile), Optional.empty());
    } catch (IOException unreadable) {
      return NONE;
    }
  }

  /** Describes a directory, which need not exist. */
  public static StoredData of(DataDirectory directory) {
    Optional<Plan> plan = of(directory.planFile()).plan();
    if (plan.isEmpty()) {
      return NONE;
    }
    try {
      return of(directory.toString(), plan.get(), directory.lostNode(plan.get()));
    } catch (IOException unreadable) {
      return of(directory.toString(), plan.get(), Optional.empty());
    }
  }

  /** Describes a backup, which can be restored even if its plan is no longer admissible. */
  public static StoredData of(BackupSource source) {
    int shards = 1;
    try (BackupFile backup = source.open()) {
      shards = backup.contents().sharding().count();
      return of(source.toString(), backup.archive().plan(), Optional.empty());
    } catch (IOException unreadable) {
      return new StoredData(source.toString(), shards, Optional.empty(), Optional.empty());
    }
  }

  private static StoredData of(String location, Plan plan, Optional<String> lostNode) {
    return new StoredData(location, plan.placement().shards(), Optional.of(plan), lostNode);
  }

  /** Whether the program of these inputs wrote the data, with any revision of the library. */
  public boolean isOf(Inputs inputs) {
    return plan.filter(stored ->
            stored.programText().equals(ProgramText.of(inputs.program()))
                || LibraryChange.explains(stored, inputs))
        .isPresent();
  }

  /**
   * Returns the inputs for the next plan of this data, which has WALs and no fewer shards. An
   * unchanged program keeps its arithmetic.
   */
  public Inputs adapt(Inputs inputs) {
    Inputs logged = (keepsWrapping(inputs) ? inputs.wrapping() : inputs).logged();
    if (!inputs.program().sharding().isDeclared()) {
      return logged;
    }
    int max = keepsShards(inputs) ? shards : inputs.goals().shards().max();
    return logged.withShards(new ShardBounds(shards, max));
  }

  /**
   * Whether the data's plan wraps, and the user has changed neither the program nor its parameters.
   * The library's own programs do not depend on wrapping, so a new revision of one is checked.
   */
  private boolean keepsWrapping(Inputs inputs) {
    if (plan.isEmpty() || plan.get().program().arithmetic() == ArithmeticMode.CHECKED) {
      return false;
    }
    Plan stored = plan.get();
    return stored.programText().equals(ProgramText.of(inputs.program()))
        ? stored.program().parameters().equals(inputs.program().parameters())
        : !LibraryChange.isLibraryProgram(inputs) && LibraryChange.explains(stored, inputs);
  }

  /**
   * Whether the next plan must not add shards. Shards never merge, so only a change by the user may
   * add some, and never a new library or planner. This also holds at every start after an upgrade,
   * where nothing has changed at all.
   */
  private boolean keepsShards(Inputs inputs) {
    if (plan.isEmpty() || !hasTargets(inputs.goals())) {
      return false;
    }
    Plan stored = plan.get();
    if (!stored.programText().equals(ProgramText.of(inputs.program()))) {
      return stored.program().sharding().isDeclared() || LibraryChange.isLibraryProgram(inputs);
    }
    // The plan of `--base` records a fixed number of routers, so dropping that option is a change.
    return stored.warning().isPresent()
        || (stored.goals().equals(inputs.goals().withShards(stored.goals().shards()))
            && isSameWorkload(stored.workload(), inputs.workload())
            && stored.program().parameters().equals(inputs.program().parameters()));
  }

  /** Ignores the data that the program's tests supply, which earlier releases did not store. */
  private static boolean isSameWorkload(Workload stored, Workload now) {
    return stored.equals(now) || stored.equals(now.with(WorkloadData.NONE));
  }

  /** Whether the stored plan is for binary clients. */
  public boolean hasBinaryClients() {
    return plan.filter(stored -> stored.workload().calls().equals(ClientCalls.BINARY)).isPresent();
  }

  /**
   * Returns the {@link PlanningOutcome#successor} of the stored plan, unless a goal has changed.
   */
  public Optional<Plan> successor(ReadResult reading, Inputs inputs) {
    return plan.filter(_ -> hasTargets(inputs.goals()))
        .flatMap(
            stored -> PlanningOutcome.successor(reading, inputs, stored, CancellationToken.NONE));
  }

  /** Whether the stored plan was made for the same throughput and the same limits. */
  boolean hasTargets(Goals goals) {
    return plan.map(Plan::goals)
        .filter(stored ->
            stored.throughputPerSecond().equals(goals.throughputPerSecond())
                && stored.maxPods().equals(goals.maxPods())
                && stored.maxCpu().equals(goals.maxCpu())
                && stored.maxAddedHops().equals(goals.maxAddedHops()))
        .isPresent();
  }
}
