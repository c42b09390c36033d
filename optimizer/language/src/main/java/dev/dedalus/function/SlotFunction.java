package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * {@code self::slot(key)}: an integer that is in the same shard as the key, for any number of
 * shards. Modulo 64, it is the key's shard among 64. It stands for keys of any type in a {@code
 * sharded by} column, and is stored data.
 */
public record SlotFunction() implements ProgramFunction {
  /** The name under which rules call it, with a key of any type. */
  public static final String NAME = "self::slot";

  /** The number of results, which is the greatest number of shards. */
  public static final int SLOTS = 64;

  private static final List<Value> RESULTS =
      IntStream.range(0, SLOTS).mapToObj(SlotFunction::representative).toList();

  private static Value representative(int slot) {
    return LongStream.iterate(slot, number -> number + SLOTS)
        .<Value>mapToObj(Value::of)
        .filter(number -> slot(number) == slot)
        .findFirst()
        .orElseThrow();
  }

  private static int slot(Value key) {
    return CanonicalBytes.partition(CanonicalBytes.slot(List.of(key)), SLOTS);
  }

  /** Returns the largest share of the results that one of some partitions gets as its keys. */
  public static double largestShare(int partitions) {
    int[] counts = new int[partitions];
    RESULTS.forEach(result ->
        counts[CanonicalBytes.partition(CanonicalBytes.slot(List.of(result)), partitions)]++);
    return (double) IntStream.of(counts).max().orElseThrow() / SLOTS;
  }

  @Override
  public String name() {
    return "slot";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.empty());
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.INT);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return Optional.of(List.of(RESULTS.get(slot(arguments.getFirst()))));
  }
}
