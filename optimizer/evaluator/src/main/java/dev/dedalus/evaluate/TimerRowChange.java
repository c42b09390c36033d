package dev.dedalus.evaluate;

import dev.dedalus.value.Row;

/**
 * The insertion or removal of a row that a keyed timer waits for.
 *
 * @param key the columns of the timer's arrival
 * @param row all of the row's columns
 */
public record TimerRowChange(String timer, Row key, Row row, boolean stands) {
  /** Creates a change from a row that consists of the key followed by the row's columns. */
  public static TimerRowChange of(String timer, int keySize, Row both, boolean stands) {
    Row key = both.slice(0, keySize);
    Row row = both.slice(keySize, both.arity());
    return new TimerRowChange(timer, key, row, stands);
  }
}
