package dev.dedalus.evaluate;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Shard;
import java.util.Optional;

/**
 * What a node's steps depend on besides its program.
 *
 * @param functions the Java functions that declared functions name
 * @param incarnation what {@code incarnation(n)} holds; grows at each start of the node
 * @param recovering whether the node has lost its disk and has not been ready since
 * @param failed the shard whose failed step has caused this incarnation, if any
 * @param shard what {@code shard(g)} and {@code shards(n)} hold
 */
public record StepSettings(
    FunctionRegistry functions,
    StepLimits limits,
    long incarnation,
    boolean recovering,
    Optional<Shard> failed,
    Shard shard) {
  /** The language's functions and limits, incarnation 1. */
  public static final StepSettings STANDARD =
      new StepSettings(
          FunctionRegistry.INSTALLED, StepLimits.STANDARD, 1, false, Optional.empty(), Shard.WHOLE);

  /** The same at another start of the node. */
  public StepSettings withIncarnation(long other) {
    return new StepSettings(functions, limits, other, recovering, failed, shard);
  }

  /** The same for a node that does, or does not, recover from a lost disk. */
  public StepSettings withRecovering(boolean other) {
    return new StepSettings(functions, limits, incarnation, other, failed, shard);
  }

  /** Whether {@code self::failed()} holds. */
  public boolean followsFailedStep() {
    return failed.equals(Optional.of(shard));
  }

  /** The same for an incarnation that follows a failed step of this shard, or of none. */
  public StepSettings withFailed(Optional<Shard> other) {
    return new StepSettings(functions, limits, incarnation, recovering, other, shard);
  }

  /** The same with other limits. */
  public StepSettings withLimits(StepLimits other) {
    return new StepSettings(functions, other, incarnation, recovering, failed, shard);
  }

  /** Returns these settings for another shard. */
  public StepSettings withShard(Shard other) {
    return new StepSettings(functions, limits, incarnation, recovering, failed, other);
  }

  /** Returns the same settings with other functions. */
  public StepSettings withFunctions(FunctionRegistry other) {
    return new StepSettings(other, limits, incarnation, recovering, failed, shard);
  }
}
