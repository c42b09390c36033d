package dev.dedalus.engine;

/** Messages that may not leave yet, oldest first: for each the store that it is of, its row. */
final class Unsent {
  /** Sends a message. */
  interface Sender {
    /** Sends what is in these cells, from one on: {@link Mail#send}. */
    void send(int store, long[] cells, int from, boolean follows);
  }

  private final Stores stores;
  private final Texts texts;
  private final int[][] handles;
  private final RowQueue queue = new RowQueue();
  private int count;

  /** Without messages. */
  Unsent(Stores stores, Texts texts) {
    this.stores = stores;
    this.texts = texts;
    this.handles = new int[stores.size()][];
    for (int store = 0; store < handles.length; store++) {
      handles[store] = stores.columns(store).handles();
    }
  }

  /** How many wait. */
  int size() {
    return count;
  }

  /** Keeps a copy of a row. */
  void add(int store, int row) {
    Table table = stores.table(store);
    queue.reserve(table.width + 1);
    queue.cells[queue.tail] = store;
    System.arraycopy(table.cells, row * table.width, queue.cells, queue.tail + 1, table.width);
    for (int column : handles[store]) {
      texts.use((int) queue.cells[queue.tail + 1 + column]);
    }
    queue.tail += table.width + 1;
    count++;
  }

  /** Lets the first messages go. */
  void send(int most, Sender sender) {
    int before = Table.NONE;
    for (int sent = 0; sent < most && count > 0; sent++) {
      int store = (int) queue.cells[queue.head];
      int from = queue.head + 1;
      sender.send(store, queue.cells, from, store == before);
      before = store;
      for (int column : handles[store]) {
        texts.leave((int) queue.cells[from + column]);
      }
      queue.head = from + stores.table(store).width;
      count--;
    }
    if (count == 0) {
      queue.clear();
    }
  }
}
