package dev.dedalus.operator.validate;

import dev.dedalus.crds.Goals.Autoscale;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.ShardBounds;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** The result of validating a spec. Later stages read this instead of the resource. */
public sealed interface Validated {
  /** Whether the spec is valid and leaves the throughput to the autoscaler. */
  default boolean isAutoscaled() {
    return this instanceof Valid valid && valid.spec().goals().autoscale() != null;
  }

  /** The spec, if objects may be built from it. */
  default Optional<ProtocolSpec> usableSpec() {
    return switch (this) {
      case Valid valid -> Optional.of(valid.spec());
      case Uncompilable uncompilable -> Optional.of(uncompilable.spec());
      case Paused _, Hibernated _, Incomplete _, Invalid _ -> Optional.empty();
    };
  }

  /**
   * It can be planned.
   *
   * @param inputsHash of all that the plan is made from
   * @param predecessor the packed running plan, in a search for its successor
   */
  record Valid(
      ProtocolSpec spec,
      CheckRequest source,
      ProgramSummary program,
      Goals goals,
      String inputsHash,
      Optional<String> predecessor)
      implements Validated {

    /** Creates a spec that is planned for its goals. */
    public Valid(
        ProtocolSpec spec,
        CheckRequest source,
        ProgramSummary program,
        Goals goals,
        String inputsHash) {
      this(spec, source, program, goals, inputsHash, Optional.empty());
    }

    /** Returns the spec for a plan that only needs to be as fast as a packed plan. */
    public Valid succeeding(String packed) {
      return new Valid(spec, source, program, goals, inputsHash, Optional.of(packed));
    }

    /** The same with other goals, for a question that the spec does not ask. */
    public Valid withGoals(Goals others) {
      return new Valid(spec, source, program, others, inputsHash);
    }

    /** Returns the spec for stored data with this many shards. One shard changes nothing. */
    public Valid withShardsMin(int shards) {
      if (shards == 1) {
        return this;
      }
      Goals bounded = goals.withShards(new ShardBounds(shards, goals.shards().max()));
      return new Valid(spec, source, program, bounded, inputsHash + "/shards-" + shards);
    }

    /** Returns the spec with the autoscaler's target, as far as the spec's own bounds allow it. */
    public Valid withTarget(ScalingTarget target) {
      Autoscale range = spec.goals().autoscale();
      if (range == null || (target.throughput() == 0 && target.homes() == 0)) {
        return this;
      }
      String hash = inputsHash + target.suffix(costsHash());
      if (target.throughput() == 0) {
        return new Valid(spec, source, program, goals, hash);
      }
      ShardBounds shards = goals.shards();
      Goals chosen =
          new Goals(
              OptionalDouble.of(target.throughput()),
              OptionalInt.of(range.maxPods()),
              goals.maxCpu(),
              goals.maxAddedHops(),
              goals.entry(),
              Math.clamp(target.routersMin(), goals.routersMin(), goals.routersMax()),
              goals.routersMax(),
              goals.disabled(),
              target.shardsMax() == 0
                  ? shards
                  : new ShardBounds(shards.min(), Math.min(shards.max(), target.shardsMax())));
      return new Valid(spec, source, program, chosen, hash);
    }

    /** Returns the target that {@link #withTarget} has added. */
    public ScalingTarget target() {
      return ScalingTarget.ofInputs(inputsHash);
    }

    /** Whether other inputs have cost factors that were measured for this program and workload. */
    public boolean fitsFactorsOf(String otherInputsHash) {
      return otherInputsHash.contains("/c" + costsHash());
    }

    private String costsHash() {
      return InputsHash.ofCosts(spec, source, InputsHash.revision(inputsHash));
    }

    /** Whether a stored plan was made from this spec, with any revision of the library. */
    public boolean isSpecOf(PlanResource plan) {
      return InputsHash.ofSpec(inputsHash).equals(InputsHash.ofSpec(PlanObject.inputs(plan)));
    }

    /**
     * Whether a stored plan runs exactly this program, whichever revision and arithmetic it has.
     */
    public boolean isProgramOf(PlanResource plan) {
      String stored = plan.getSpec().plan().program();
      return program.hash().equals(stored) || program.wrappingHash().equals(stored);
    }

    /** Returns the spec with the revision of a plan in its hash, so that the plan stays in use. */
    public Valid withRevisionOf(PlanResource plan) {
      String hash =
          InputsHash.withRevision(
              InputsHash.ofSpec(inputsHash), InputsHash.revision(plan), source.wraps());
      return new Valid(spec, source, program, goals, hash);
    }

    /** Whether other inputs differ from these at most in the target and the bound on shards. */
    public boolean isSameSpec(String otherInputsHash) {
      return inputsHash.split("/", 2)[0].equals(otherInputsHash.split("/", 2)[0]);
    }
  }

  /**
   * The spec is that of a plan which an earlier release stored, but this release refuses its
   * program. The stored plan keeps running, and nothing new is planned.
   */
  record Uncompilable(ProtocolSpec spec, String message) implements Validated {}

  /** Nothing may change. */
  record Paused() implements Validated {}

  /** No pod may run. The rest of the spec is ignored, and need not be valid. */
  record Hibernated() implements Validated {}

  /** Something that the decision needs, such as the program, is not there yet. */
  record Incomplete(Reason reason, String message) implements Validated {}

  /** A person has to change it. */
  record Invalid(Reason reason, String message) implements Validated {}
}
