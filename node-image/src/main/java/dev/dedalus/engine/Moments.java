package dev.dedalus.engine;

/**
 * The rows of a relation that holds in single ticks only: arrivals, and what follows from them.
 * They go all at once, with the tick; then those come that it has derived for the next one.
 */
final class Moments implements Heads.Later {
  final Table table;
  private final Index[] indexes;
  private final Turns turns;
  private final int number;
  private final boolean distinct;
  private final Table later;
  private int[] readers = {};
  private boolean ends;

  /**
   * Without rows.
   *
   * @param turns where rows are announced
   * @param number by which
   * @param distinct whether equal rows are to be one; else whoever reads them does not mind
   */
  Moments(Table table, Index[] indexes, Turns turns, int number, boolean distinct) {
    this.distinct = distinct;
    this.table = table;
    this.indexes = indexes;
    this.turns = turns;
    this.number = number;
    this.later = new Table(table.width);
  }

  /** Says which stages have something to do when there are rows. */
  void readBy(int[] stages) {
    readers = stages;
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    derive(table.key, 0);
  }

  @Override
  public void derive(long[] cells, int from) {
    turns.count(number);
    add(cells, from);
  }

  @Override
  public void deriveNext() {
    turns.count(number);
    var _ = later.add(table.key, 0);
    end();
  }

  private void end() {
    if (!ends) {
      ends = true;
      turns.end(number);
    }
  }

  private void add(long[] cells, int from) {
    int row = distinct ? table.add(cells, from) : table.append(cells, from);
    if (row < 0) {
      return;
    }
    if (row == 0) {
      end();
      for (int stage : readers) {
        turns.add(stage);
      }
    }
    for (Index index : indexes) {
      index.add(row);
    }
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("a standing rule derives what stands for a tick only");
  }

  @Override
  public void supportNext(int sign) {
    support(sign);
  }

  /**
   * The tick is over.
   *
   * @return whether there are rows of the next one
   */
  boolean clear() {
    ends = false;
    for (Index index : indexes) {
      index.clear();
    }
    table.clear();
    if (later.size() == 0) {
      return false;
    }
    for (int row = 0; row < later.top; row++) {
      add(later.cells, row * later.width);
    }
    later.clear();
    return true;
  }
}
