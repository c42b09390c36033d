package dev.dedalus.progress;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** One shard of a running node, between two steps. Used by the node's thread. */
public interface ShardState {
  /** Returns selected rows of a relation whose first column is an integer. */
  List<Row> rowsOf(String relation, LongPredicate firstColumn);

  /** Returns whether a relation without columns holds. */
  boolean holds(String relation);

  /** Returns the error of the latest request that was abandoned since the previous call. */
  Optional<String> takeAbandonment();

  /** Queues an arrival for the next step. */
  void arrived(Fact fact);
}
