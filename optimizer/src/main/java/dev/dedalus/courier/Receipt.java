package dev.dedalus.courier;

import java.util.Optional;

/**
 * The outcome of a delivery or a round.
 *
 * @param isApplied false if its entries were refused or cancelled, or may still be in the log
 * @param tasks the number of a round's timers or messages
 * @param index an index up to which the leader has applied its log; 0 in revision 5
 */
record Receipt(boolean isApplied, long tasks, long index) {
  private static final Receipt LOST = new Receipt(false, 0, 0);

  static Receipt of(Optional<Columns> reply) {
    return reply
        .map(row ->
            row.values().size() == 2
                ? new Receipt(row.flag(1), 0, 0)
                : new Receipt(row.flag(1), row.number(2), row.number(3)))
        .orElse(LOST);
  }
}
