package dev.dedalus.engine;

/**
 * The messages of a step, in the order in which they were derived: rows of the stores they are in.
 */
final class Outgoing {
  final Numbers stores = new Numbers();

  /** Rows that follow one another in a store are a run: the first, and the one after the last. */
  final Numbers firsts = new Numbers();

  final Numbers ends = new Numbers();

  /** A message leaves with the step. */
  void add(int store, int row) {
    int last = stores.size - 1;
    if (last >= 0 && ends.items[last] == row && stores.items[last] == store) {
      ends.items[last] = row + 1;
    } else {
      stores.add(store);
      firsts.add(row);
      ends.add(row + 1);
    }
  }

  /** The step is over. */
  void clear() {
    stores.clear();
    firsts.clear();
    ends.clear();
  }

  /** Whether the location that a row begins with is {@code nobody}. */
  static boolean vanishes(long[] row, int from, boolean toClient) {
    return row[from] == 0 && (!toClient || row[from + 1] == 0);
  }
}
