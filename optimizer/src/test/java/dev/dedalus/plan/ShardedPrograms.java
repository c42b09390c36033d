package dev.dedalus.plan;

import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;

/** Small programs that declare {@code sharded by}, and their plans. */
public final class ShardedPrograms {
  /** A store whose rules read {@code self::failed}, so that no other rewrite partitions it. */
  public static final String STORE_TEXT =
      """
      program store;
      request put(id: int, key: string, value: string) sharded by key -> stored;
      reply stored(id: int);
      channel write(c: client, id: int, key: string, value: string, life: int);
      component front {
        write@r(c, id, k, v, n + g) :~ put(c, id, k, v), replica(r), incarnation(n), shard(g), !self::failed().
      }
      component replica[2] {
        table data(key: string, value: string, life: int) key (key) keep max(life) sharded by key;
        data(k, v, n) :+ write(_, _, k, v, _), incarnation(n).
        stored@c(id) :~ write(c, id, _, _, _), !self::failed().
      }
      """;

  public static final CheckedProgram STORE = Programs.checked(STORE_TEXT);

  /** Eight shards, with three partitions of the replicas. */
  public static final List<Step> STEPS =
      List.of(Step.sharding(8), Step.shardPartitioning("replica", 3));

  private ShardedPrograms() {}

  /** Returns the plan of {@link #STORE} with {@link #STEPS}. */
  public static Plan plan() {
    return ((PlanResult.Planned)
            Planner.follow(STORE, Workload.equalShares(STORE), Goals.NONE, STEPS))
        .plan();
  }
}
