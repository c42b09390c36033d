package dev.dedalus.operator.decide;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.migrate.MigrationProgress;
import java.util.Optional;

/** What one reconcile does with a protocol's workload: its StatefulSets, Services and policies. */
public sealed interface ReconcileAction {
  /** What the status will say about the spec. */
  Verdict verdict();

  /** The plan that the status will name as active. It may stem from an earlier spec. */
  Optional<PlanResource> activePlan();

  /** No plan is active and none may start yet, so no workload is written. */
  record Wait(Verdict verdict) implements ReconcileAction {
    @Override
    public Optional<PlanResource> activePlan() {
      return Optional.empty();
    }
  }

  /**
   * Leaves the workload as it is, because the spec is paused, invalid or still being planned. An
   * interrupted migration is still completed or rolled back, so that clients get answers.
   */
  record Hold(Verdict verdict, PlanResource plan) implements ReconcileAction {
    @Override
    public Optional<PlanResource> activePlan() {
      return Optional.of(plan);
    }
  }

  /**
   * Creates the objects of a plan or updates them in place. If the spec's own plan failed, was
   * refused or awaits approval, {@code plan} is the one that was already active.
   */
  record Apply(Verdict verdict, PlanResource plan, ProtocolSpec spec) implements ReconcileAction {
    @Override
    public Optional<PlanResource> activePlan() {
      return Optional.of(plan);
    }
  }

  /**
   * Announces a new plan that starts without the current state. A {@link Commit} follows the notice
   * period, and then an {@link Apply} replaces the pods.
   *
   * @param from the active plan; empty if its DedalusPlan was deleted
   * @param loss the state that the change discards, as a noun phrase
   */
  record Recreate(Optional<PlanResource> from, PlanResource to, Optional<String> loss)
      implements ReconcileAction {
    @Override
    public Verdict verdict() {
      return new Verdict.Running("");
    }

    @Override
    public Optional<PlanResource> activePlan() {
      return from;
    }
  }

  /**
   * Advances the live migration from the active plan to another by one step.
   *
   * @param loss the state that the migration discards, as a noun phrase
   */
  record Migrate(
      PlanResource from,
      PlanResource to,
      ProtocolSpec spec,
      Optional<String> loss,
      MigrationProgress progress)
      implements ReconcileAction {
    /** Creates a migration that has not begun. */
    public Migrate(PlanResource from, PlanResource to, ProtocolSpec spec, Optional<String> loss) {
      this(from, to, spec, loss, new MigrationProgress.Queued());
    }

    /** Returns this migration at another point. */
    public Migrate at(MigrationProgress other) {
      return new Migrate(from, to, spec, loss, other);
    }

    /** Describes how the migration raises the number of shards; empty if it does not. */
    public Optional<String> split() {
      return RecordedState.split(from.getSpec().plan(), to.getSpec().plan());
    }

    /** Returns a warning if rules change in replicas whose positions are unknown. */
    public Optional<String> ruleWarning() {
      return RecordedState.ruleWarning(from.getSpec().plan(), to.getSpec().plan());
    }

    @Override
    public Verdict verdict() {
      return new Verdict.Running(ruleWarning().map(warning -> "warning: " + warning).orElse(""));
    }

    @Override
    public Optional<PlanResource> activePlan() {
      return Optional.of(from);
    }
  }

  /**
   * Makes the target of a {@link Recreate} or a {@link Migrate} the active plan. It cannot be
   * undone.
   *
   * @param loss the state that the change discards, as a noun phrase
   */
  record Commit(Optional<PlanResource> from, PlanResource to, Optional<String> loss, Kind kind)
      implements ReconcileAction {
    /** How the old plan is kept from serving clients. */
    public enum Kind {
      /** Its pods are replaced afterwards. */
      RECREATE,
      /** Its nodes are fenced, and the last changes are copied, just before the commit. */
      FENCE
    }

    @Override
    public Verdict verdict() {
      return new Verdict.Running("");
    }

    @Override
    public Optional<PlanResource> activePlan() {
      return from;
    }
  }
}
