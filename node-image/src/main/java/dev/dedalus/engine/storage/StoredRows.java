package dev.dedalus.engine.storage;

/** Locates the leaves of numbered rows. */
public interface StoredRows {
  /** Returns the array that holds a row. It may be replaced when another row is added. */
  long[] page(int row);

  /** Returns the offset of a row's first leaf in its page. */
  int offset(int row);
}
