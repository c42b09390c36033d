package dev.dedalus.evaluate;

import dev.dedalus.value.Row;

/**
 * A carried row, or a row at a gate, comes or goes.
 *
 * @param sign 1 if it comes, -1 if it goes
 */
public record RowChange(String relation, Row row, int sign) {}
