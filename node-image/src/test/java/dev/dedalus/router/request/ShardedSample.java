package dev.dedalus.router.request;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.util.Map;
import java.util.stream.LongStream;

/** A sharded program with two instances, for tests that play its nodes. */
public final class ShardedSample {
  private static final String TEXT =
      """
      program sample;
      request put(id: int, low: int, value: bytes, key: KEY) sharded by key to any store -> stored;
      request get(id: int, key: KEY) sharded by key to all store -> found exempt from quota;
      reply stored(id: int, value: bytes);
      reply found(id: int);
      component store[2] {
        table seen(key: KEY) sharded by key;
        seen(k) :+ put(_, _, _, _, k).
        stored@c(id, v) :~ put(c, id, _, v, _).
        found@c(id) :~ get(c, id, k), seen(k).
        reject@c(id, "invalid", "unknown key") :~ get(c, id, k), !seen(k).
      }
      """;

  private ShardedSample() {}

  /** Returns the program with keys of a type, and with the shards dealt to partitions. */
  public static Placement placement(String keyType, int shards, int partitions) {
    return of(TEXT.replace("KEY", keyType), shards, partitions);
  }

  /** The same for another program with a component {@code store}. */
  static Placement of(String text, int shards, int partitions) {
    return unsharded(text).withShards(shards).withShardPartitions("store", partitions);
  }

  static Placement unsharded(String text) {
    ParsedProgram parsed = Parser.parse("sample.ded", text).program().orElseThrow();
    CheckResult checked = Checker.check(parsed, Map.of(), new LibraryFiles());
    return Placement.asWritten(
        checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics())));
  }

  /** Returns an integer key that a shard owns. */
  public static Value keyOf(Shard shard) {
    return LongStream.iterate(0, key -> key + 1)
        .<Value>mapToObj(Value::of)
        .filter(shard::owns)
        .findFirst()
        .orElseThrow();
  }
}
