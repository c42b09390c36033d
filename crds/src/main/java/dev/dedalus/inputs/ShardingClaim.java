package dev.dedalus.inputs;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.semantics.CheckedProgram;
import java.util.Optional;

/**
 * Keeps the planner from adding shards on a {@code sharded by} that nobody has proved or accepted.
 * If keys interact, shards give wrong results, and a test can miss that.
 */
public final class ShardingClaim {
  /** The bounds of such a program. Stored shards raise them. */
  public static final ShardBounds BOUNDS = new ShardBounds(1, 1);

  /** What lifts the bounds. */
  public static final String REMEDY =
      "write the program as a service, whose sharding is proved, or set"
          + " spec.plan.assumeIndependentKeys to true if no request uses the state of another key";

  private ShardingClaim() {}

  /** Whether a program declares keys whose independence the checker has not proved. */
  public static boolean isUnproved(CheckedProgram program) {
    return program.sharding().isDeclared() && program.service().isEmpty();
  }

  /** Whether a manifest's program must not get more shards. */
  public static boolean isUnaccepted(Manifest manifest, CheckedProgram program) {
    ProtocolSpec spec = manifest.protocol().spec();
    return isUnproved(program)
        && spec.program().library() == null
        && !spec.plan().assumeIndependentKeys();
  }

  static Optional<ManifestProblem> warning(Manifest manifest, CheckedProgram program) {
    return isUnaccepted(manifest, program)
        ? Optional.of(
            manifest.problem(
                ManifestCode.UNPROVED_SHARDING,
                "spec.program",
                "the planner adds no shards, because it cannot prove the program's `sharded by`",
                REMEDY))
        : Optional.empty();
  }
}
