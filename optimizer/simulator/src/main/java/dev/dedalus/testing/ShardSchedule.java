package dev.dedalus.testing;

import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The shards of one run of a test: how many there are, when they split, and which of them crash.
 *
 * @param initialCount the number of shards at the start
 * @param splitPoints for each split, the index of the first script phase before which it may
 *     happen; the number of phases stands for the end of the script
 * @param splitFactor the number of children of each shard; 1 only restarts all nodes
 */
record ShardSchedule(
    int initialCount, List<Integer> splitPoints, int splitFactor, CrashScope crashes) {
  /** One shard that never splits: a run of the unsharded program. */
  static final ShardSchedule UNSHARDED = withoutSplits(1);

  private static final int USUAL_COUNT_MAX = 4;

  ShardSchedule {
    splitPoints = List.copyOf(splitPoints);
  }

  /** The shards in which a {@code crash} statement takes effect. */
  sealed interface CrashScope {
    boolean includes(Shard shard);
  }

  /** A node crashes in every shard. */
  record AllShards() implements CrashScope {
    @Override
    public boolean includes(Shard shard) {
      return true;
    }
  }

  /** A node crashes only in the shard of a key. */
  record ShardOfKey(Value key) implements CrashScope {
    @Override
    public boolean includes(Shard shard) {
      return shard.owns(key);
    }
  }

  /** No node crashes, as in the other shards of a run with {@link ShardOfKey}. */
  record NoShard() implements CrashScope {
    @Override
    public boolean includes(Shard shard) {
      return false;
    }
  }

  private static ShardSchedule withoutSplits(int count) {
    return new ShardSchedule(count, List.of(), 2, new AllShards());
  }

  /**
   * Chooses the schedule of a seed. Any four consecutive seeds give an unsharded run, and sharded
   * runs with one split, with none and with two.
   *
   * @param keys the distinct keys of the script's requests
   */
  static ShardSchedule of(long seed, List<ScriptPhase> phases, List<Value> keys) {
    int kind = Math.floorMod(seed, 4);
    if (kind == 0) {
      return UNSHARDED;
    }
    SplittableRandom random = new SplittableRandom(~seed);
    int splits = kind == 2 ? 0 : (kind + 1) / 2;
    int finalCount = countMax(keys) >> (splits == 2 ? 0 : random.nextInt(2));
    int[] quiet =
        IntStream.rangeClosed(Math.min(1, phases.size()), phases.size())
            .filter(phase -> phase == phases.size() || phases.get(phase).afterQuiet())
            .toArray();
    List<Integer> points = new ArrayList<>();
    for (int split = 0; split < splits; split++) {
      points.add(quiet[random.nextInt(quiet.length)]);
    }
    points.sort(null);
    CrashScope crashes =
        hasCrash(phases) && !keys.isEmpty() && random.nextBoolean()
            ? new ShardOfKey(keys.get(random.nextInt(keys.size())))
            : new AllShards();
    return new ShardSchedule(finalCount >> splits, points, 2, crashes);
  }

  /** Returns 4, or the smallest larger count at which the keys are not all in one shard. */
  private static int countMax(List<Value> keys) {
    return IntStream.iterate(USUAL_COUNT_MAX, count -> count <= Shard.COUNT_MAX, count -> count * 2)
        .filter(count -> keys.stream().map(key -> Shard.ofKey(key, count)).distinct().count() > 1)
        .findFirst()
        .orElse(USUAL_COUNT_MAX);
  }

  private static boolean hasCrash(List<ScriptPhase> phases) {
    return phases.stream()
        .flatMap(phase -> phase.events().stream())
        .anyMatch(event -> event.action() instanceof ScriptEvent.Crash);
  }

  /**
   * Returns unsharded schedules with the faults that the shards of this schedule experience, where
   * those differ from the script: a restart of all nodes for each split, and omitted crashes.
   */
  List<ShardSchedule> controls() {
    List<ShardSchedule> controls = new ArrayList<>();
    if (!splitPoints.isEmpty()) {
      controls.add(new ShardSchedule(1, splitPoints, 1, new AllShards()));
    }
    if (crashes instanceof ShardOfKey) {
      controls.add(new ShardSchedule(1, splitPoints, 1, new NoShard()));
    }
    return controls;
  }

  /** Returns the schedule with the final number of shards and exactly the script's faults. */
  ShardSchedule withScriptedFaultsOnly() {
    return withoutSplits(initialCount << splitPoints.size());
  }
}
