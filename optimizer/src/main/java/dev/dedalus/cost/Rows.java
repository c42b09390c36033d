package dev.dedalus.cost;

/**
 * A number for each kind of row: how many there are, or what one costs.
 *
 * @param passing facts that follow from what arrives, and go with their tick
 * @param standing facts that follow from rows of tables alone
 * @param stored rows that a table gets, and loses later
 * @param timed rows that a timer with a key waits for
 */
public record Rows(double passing, double standing, double stored, double timed) {
  /** None of any kind. */
  public static final Rows NONE = passing(0);

  /** Facts that go with their tick, and no others. */
  public static Rows passing(double facts) {
    return new Rows(facts, 0, 0, 0);
  }

  /** The sum, kind by kind. */
  public Rows plus(Rows other) {
    return new Rows(
        passing + other.passing,
        standing + other.standing,
        stored + other.stored,
        timed + other.timed);
  }

  /** So many times as much of each kind. */
  public Rows times(double factor) {
    return new Rows(factor * passing, factor * standing, factor * stored, factor * timed);
  }
}
