package dev.dedalus.planner.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.replicated.ShardKeySearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The sentences with which every explanation of a plan describes its shards. */
public final class ShardNotes {
  private static final String PROVED =
      "The sharding is proved: every request uses only the rows of its own key.";

  private static final String DECLARATION =
      "Sharding rests on the program's `sharded by` declaration, which the planner cannot prove.";

  /** The consequence of applying a sharded plan. */
  public static final String NEVER_FALLS =
      "The number of shards never falls: a later plan with fewer pods has more shards in each.";

  private ShardNotes() {}

  /** Returns the notes about a placement; none for an ordinary program without shard keys. */
  public static List<String> of(Placement placement) {
    if (placement.shards() > 1) {
      return List.of(
          "The program runs as " + placement.shards() + " independent shards.",
          basis(placement.program()),
          NEVER_FALLS);
    }
    List<String> notes = new ArrayList<>(ofService(placement.program()).stream().toList());
    if (placement.program().sharding().isDeclared()) {
      notes.add("The program declares `sharded by`, but this plan has a single shard.");
      notes.add("The planner adds shards when the goals allow enough pods to gain from them.");
      if (!ServiceContract.isService(placement.program())) {
        notes.add(
            "Outside the library, an unproved declaration also needs spec.plan.assumeIndependentKeys.");
      }
    }
    return Collections.unmodifiableList(notes);
  }

  /** Returns why a program with {@code sharded by} may run as several shards. */
  public static String basis(CheckedProgram program) {
    return ServiceContract.isService(program) ? PROVED : DECLARATION;
  }

  /** Says whether a replicated component can be sharded; empty for any other program. */
  static Optional<String> ofService(CheckedProgram program) {
    return program
        .service()
        .map(service ->
            program.sharding().isDeclared() ? PROVED : describe(ShardKeySearch.of(service)));
  }

  private static String describe(ShardKeySearch.Result search) {
    return switch (search) {
      case ShardKeySearch.Found found ->
          "The keys are provably independent, so you can declare " + found.clauses() + ".";
      case ShardKeySearch.NotFound(String reason) ->
          "No `sharded by` could be proved: " + reason + ".";
    };
  }

  /** Returns how many shards a node of a part hosts, such as {@code 6 or 7 shards}. */
  public static String perNode(Placement placement, Part part) {
    int fewest = placement.shards() / part.partitions();
    int most = Math.ceilDiv(placement.shards(), part.partitions());
    return (fewest == most ? "" : fewest + " or ") + most + (most == 1 ? " shard" : " shards");
  }
}
