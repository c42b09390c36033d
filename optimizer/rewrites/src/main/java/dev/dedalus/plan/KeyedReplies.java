package dev.dedalus.plan;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;

/**
 * A service finds the stored reply to a retry by the request's key. When a key changes, the stored
 * replies therefore move to the table of those without a key, which every shard gets.
 */
final class KeyedReplies {
  private static final String KEYED = RaftSchema.REPLIES.qualified();
  private static final String UNKEYED = RaftSchema.UNKEYED_REPLIES.qualified();

  private KeyedReplies() {}

  /** Returns {@link DurableDeclaration#requestKeys} for a relation. */
  static List<String> requestKeys(CheckedProgram program, String relation) {
    return relation.equals(KEYED)
        ? program.sharding().requests().entrySet().stream()
            .map(key ->
                key.getKey()
                    + " by "
                    + program.global(key.getKey()).columns().get(key.getValue()).name())
            .sorted()
            .toList()
        : List.of();
  }

  /**
   * Returns the conversion of an old relation, if it has such replies and their keys may no longer
   * hold. The keys of several shards cannot change.
   */
  static Optional<Conversion.Table> rekeyed(
      String name, DurableSchema before, DurableSchema after) {
    String unkeyed = DurableSchema.sibling(name, UNKEYED);
    if (!name.equals(DurableSchema.sibling(name, KEYED))
        || before.sharding().isSharded()
        || !after.relations().keySet().containsAll(List.of(name, unkeyed))) {
      return Optional.empty();
    }
    DurableDeclaration old = before.declaration(name);
    DurableDeclaration now = after.declaration(name);
    boolean keysHold =
        old.equals(now)
            || (old.shape().equals(now.shape())
                && !old.requestKeys().isEmpty()
                && now.requestKeys().containsAll(old.requestKeys()));
    List<Integer> columns = after.declaration(unkeyed).positionsIn(old);
    return keysHold || columns.contains(-1)
        ? Optional.empty()
        : Optional.of(new Conversion.Table(UNKEYED, Optional.of(columns)));
  }
}
