package dev.dedalus.cli.bulk;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** Reads the rows of a file in order. */
interface RowReader extends Closeable {
  /**
   * Returns the next row, or empty at the end.
   *
   * @throws IOException if the rest of the file cannot be divided into rows
   */
  Optional<InputRow> next() throws IOException;
}
