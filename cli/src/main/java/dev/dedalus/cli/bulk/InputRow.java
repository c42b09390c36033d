package dev.dedalus.cli.bulk;

import dev.dedalus.value.Row;
import java.util.function.Supplier;

/**
 * A row of the file that is not empty.
 *
 * @param line where it starts, from 1
 * @param fields throws an {@link IllegalArgumentException} if the row does not fit the request
 */
record InputRow(long line, long chars, Supplier<Row> fields) {}
