package dev.dedalus.engine.codegen;

import dev.dedalus.engine.plan.JoinPlans;
import java.util.ArrayList;
import java.util.List;

/**
 * The join orders that go into one generated class, without those of transient rules. Most nodes
 * have one chunk. A large node needs several, because a class has a limited constant pool, and the
 * methods that dispatch to its rules must stay short enough for the JIT compiler.
 */
record RuleChunk(JoinPlans joins) {

  /** The number of join orders of each kind in a chunk. Dispatch takes up to 17 bytes for each. */
  static final int JOINS_MAX = 400;

  /** Divides the join orders of a node, keeping their order. The first chunk has all cogroups. */
  static List<RuleChunk> of(JoinPlans all) {
    List<RuleChunk> chunks = new ArrayList<>();

    while (true) {
      int from = chunks.size() * JOINS_MAX;

      JoinPlans joins =
          new JoinPlans(
              List.of(),
              slice(all.incremental(), from),
              slice(all.constant(), from),
              chunks.isEmpty() ? all.cogrouped() : List.of(),
              slice(all.recursive(), from));
      if (!chunks.isEmpty() && isEmpty(joins)) {
        return chunks;
      }
      chunks.add(new RuleChunk(joins));
    }
  }

  /** Whether one of its incremental rules reads a store. */
  boolean reads(int store) {
    return joins.incremental().stream().anyMatch(start -> start.store() == store);
  }

  private static <T> List<T> slice(List<T> all, int from) {
    return all.subList(Math.min(from, all.size()), Math.min(from + JOINS_MAX, all.size()));
  }

  private static boolean isEmpty(JoinPlans joins) {
    return joins.incremental().isEmpty()
        && joins.constant().isEmpty()
        && joins.recursive().isEmpty();
  }
}
