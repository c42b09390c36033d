package dev.dedalus.placement;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.OptionalInt;

/**
 * One of the independent copies of a sharded program (docs/operate/scaling.md#shards). A shard owns
 * a contiguous range of key slots. The count is a power of two, so a split divides each range
 * evenly, and a key that a shard does not own is owned by none of its descendants.
 *
 * @param index from 0 to {@code count - 1}
 * @param count the number of shards of the program
 */
public record Shard(int index, int count) {
  /** The largest number of shards. */
  public static final int COUNT_MAX = 64;

  /** The only shard of an unsharded run. */
  public static final Shard WHOLE = new Shard(0, 1);

  public Shard {
    if (!isCount(count) || index < 0 || index >= count) {
      throw new IllegalArgumentException("there is no shard " + index + " of " + count);
    }
  }

  /** Whether a program can have this many shards. */
  public static boolean isCount(int count) {
    return count >= 1 && count <= COUNT_MAX && Integer.bitCount(count) == 1;
  }

  /** Returns the shard that owns a {@linkplain CanonicalBytes#slot key slot}. */
  public static Shard ofSlot(int slot, int count) {
    return new Shard(CanonicalBytes.partition(slot, count), count);
  }

  /** Returns the shard that owns a key. */
  public static Shard ofKey(Value key, int count) {
    return ofSlot(CanonicalBytes.slot(List.of(key)), count);
  }

  /** Whether requests with this key go to this shard. */
  public boolean owns(Value key) {
    return ofKey(key, count).index == index;
  }

  /** Whether this shard is the other one, or results from splitting it. */
  public boolean descendsFrom(Shard ancestor) {
    return count >= ancestor.count && index / (count / ancestor.count) == ancestor.index;
  }

  /** Returns the partition that hosts this shard, among at most {@code count} partitions. */
  public int partition(int partitions) {
    return index * partitions / count;
  }

  /** Whether a fact is a row of a {@code sharded by} table whose key belongs to another shard. */
  public boolean isForeign(CheckedProgram program, String component, Fact fact) {
    OptionalInt column =
        program.sharding().tableKey(component, GeneratedNames.shown(fact.relation()));
    return column.isPresent() && !owns(fact.row().get(column.getAsInt()));
  }
}
