package dev.dedalus.engine;

/** Where the rows of a rule's head go. The row is written to {@link #key} first. */
interface Head {
  /** The columns of the row. */
  long[] key();

  /** The row follows from something that this tick alone has. */
  void derive();

  /** The same for a row that lies elsewhere. */
  default void derive(long[] cells, int from) {
    System.arraycopy(cells, from, key(), 0, key().length);
    derive();
  }

  /** A derivation comes (1) or goes (-1) that stands until then. */
  void support(int sign);
}
