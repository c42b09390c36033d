package dev.dedalus.plan.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import java.util.List;

/** The sentences with which every explanation of a plan describes its shards. */
public final class ShardNotes {
  /** The basis of the sharding step. */
  public static final String DECLARATION =
      "Sharding rests on the program's `sharded by` declaration, which the planner cannot prove.";

  /** The consequence of applying a sharded plan. */
  public static final String NEVER_FALLS =
      "The number of shards never falls: a later plan with fewer pods has more shards in each.";

  private ShardNotes() {}

  /** Returns the notes about a placement; none unless its program declares {@code sharded by}. */
  public static List<String> of(Placement placement) {
    if (placement.shards() > 1) {
      return List.of(
          "The program runs as " + placement.shards() + " independent shards.",
          DECLARATION,
          NEVER_FALLS);
    }
    return placement.program().sharding().isDeclared()
        ? List.of(
            "The program declares `sharded by`, but this plan has a single shard.",
            "The planner adds shards when the goals allow enough pods to gain from them.")
        : List.of();
  }

  /** Returns how many shards a node of a part hosts, such as {@code 6 or 7 shards}. */
  public static String perNode(Placement placement, Part part) {
    int fewest = placement.shards() / part.partitions();
    int most = Math.ceilDiv(placement.shards(), part.partitions());
    return (fewest == most ? "" : fewest + " or ") + most + (most == 1 ? " shard" : " shards");
  }
}
