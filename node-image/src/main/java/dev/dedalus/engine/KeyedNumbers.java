package dev.dedalus.engine;

/** Numbers rows from 0 for each key: {@code index(; g)}. */
final class KeyedNumbers {
  private final int[] leaves;
  private final Table keys;

  /** For each key, the number that its last row has among all, and among those of the key. */
  private final Numbers lastOfAll = new Numbers();

  private final Numbers last = new Numbers();

  /** Of keys in these leaves. */
  KeyedNumbers(int[] leaves) {
    this.leaves = leaves;
    this.keys = new Table(leaves.length);
  }

  /**
   * The number of a row among those of its key.
   *
   * @param ofAll its number among all rows; not less than that of the row before
   */
  int of(long[] cells, int from, int ofAll) {
    for (int i = 0; i < leaves.length; i++) {
      keys.key[i] = cells[from + leaves[i]];
    }
    int key = keys.add();
    if (key >= 0) {
      lastOfAll.add(ofAll);
      last.add(0);
      return 0;
    }
    if (lastOfAll.items[~key] != ofAll) {
      lastOfAll.items[~key] = ofAll;
      last.items[~key]++;
    }
    return last.items[~key];
  }

  /** Begins anew. */
  void clear() {
    keys.clear();
    lastOfAll.clear();
    last.clear();
  }
}
