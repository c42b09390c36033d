package dev.dedalus.engine;

import java.util.Arrays;
import java.util.List;

/**
 * The rows that a standing aggregate looks at, and nobody else: each while a derivation supports
 * it. Changes are followed at once, as groups are folded later.
 */
final class Members implements Head {
  final Table table;
  private final Index[] indexes;
  private final TextColumns texts;
  private final Turns turns;
  private final int number;
  private Consequences follower = new Consequences(null, 0, List.of());
  private int[] support = new int[8];

  Members(Table table, Index[] indexes, TextColumns texts, Turns turns, int number) {
    this.table = table;
    this.indexes = indexes;
    this.texts = texts;
    this.turns = turns;
    this.number = number;
  }

  /** Says what follows from changes. */
  void follow(Consequences by) {
    follower = by;
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    throw new IllegalStateException("a momentary rule derives what stands");
  }

  @Override
  public void support(int sign) {
    int row = table.add();
    if (row < 0) {
      row = ~row;
    } else {
      add(row);
    }
    int before = support[row];
    support[row] = before + sign;
    if (sign > 0) {
      turns.count(number);
      if (before == 0) {
        come(row);
      }
    } else if (before == 1) {
      follower.follow(row, -1);
      for (Index index : indexes) {
        index.remove(row);
      }
    }
    if (support[row] == 0) {
      texts.leave(table, row);
      table.remove(row);
    }
  }

  private void add(int row) {
    if (row >= support.length) {
      support = Arrays.copyOf(support, Math.max(row + 1, 2 * support.length));
    }
    support[row] = 0;
    texts.use(table, row);
  }

  private void come(int row) {
    for (Index index : indexes) {
      index.add(row);
    }
    follower.follow(row, 1);
  }
}
