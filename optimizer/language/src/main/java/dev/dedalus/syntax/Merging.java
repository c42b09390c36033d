package dev.dedalus.syntax;

import java.util.List;
import java.util.OptionalInt;

/**
 * The clauses by which a router merges the replies of all shards.
 *
 * @param sums the columns that are marked {@code sum}
 * @param limit the greatest number of rows
 */
public record Merging(List<String> sums, OptionalInt limit) {
  /** A reply without such clauses. */
  public static final Merging NONE = new Merging(List.of(), OptionalInt.empty());

  public Merging {
    sums = List.copyOf(sums);
  }
}
