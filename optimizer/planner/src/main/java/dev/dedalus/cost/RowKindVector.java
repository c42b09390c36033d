package dev.dedalus.cost;

/**
 * One number for each kind of row, either a count or a cost per row.
 *
 * @param passing transient facts, which are derived from arrivals and last for one tick
 * @param standing facts that are derived only from the rows of tables
 * @param stored rows that are inserted into a table and later removed
 * @param timed rows that a keyed timer waits for
 */
public record RowKindVector(double passing, double standing, double stored, double timed) {
  /** Zero for every kind. */
  public static final RowKindVector NONE = passing(0);

  /** A vector with only transient facts. */
  public static RowKindVector passing(double facts) {
    return new RowKindVector(facts, 0, 0, 0);
  }

  /** The sum, kind by kind. */
  public RowKindVector plus(RowKindVector other) {
    return new RowKindVector(
        passing + other.passing,
        standing + other.standing,
        stored + other.stored,
        timed + other.timed);
  }

  /** Multiplies the number of each kind by a factor. */
  public RowKindVector times(double factor) {
    return new RowKindVector(factor * passing, factor * standing, factor * stored, factor * timed);
  }
}
