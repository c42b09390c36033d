package dev.dedalus.query;

import dev.dedalus.value.Row;
import java.io.IOException;

/** The rows that a query reads. */
public interface TableSource {
  /** Passes each row of a table to a sink, once. */
  void read(QueryTable table, Sink rows) throws IOException;

  /** Receives rows. */
  interface Sink {
    void add(Row row) throws IOException;
  }
}
