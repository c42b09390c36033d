package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.Table;

/** Queues the outgoing messages of a node at a gate until they may be sent. */
final class GateOutbox {
  /** Sends a message. */
  interface Sender {
    /** Sends the row at an offset of the cells; see {@link RelationSender#send}. */
    void send(int store, long[] cells, int from, boolean follows);
  }

  private final NodeStores stores;
  private final BlobPool blobs;
  private final int[][] handles;
  private final RowQueue queue = new RowQueue();
  private int count;
  private long blobBytes;

  GateOutbox(NodeStores stores, BlobPool blobs) {
    this.stores = stores;
    this.blobs = blobs;
    this.handles = new int[stores.size()][];
    for (int store = 0; store < handles.length; store++) {
      handles[store] = stores.columns(store).handles();
    }
  }

  /** Returns the number of queued messages. */
  int size() {
    return count;
  }

  /** Returns the size of the queued messages. A value counts once for each. */
  long bytes() {
    return (long) (queue.tail - queue.head) * Long.BYTES + blobBytes;
  }

  /** Queues a copy of a row. */
  void add(int store, int row) {
    Table table = stores.table(store);
    queue.reserve(table.width + 1);
    queue.cells[queue.tail] = store;
    System.arraycopy(table.page(row), table.offset(row), queue.cells, queue.tail + 1, table.width);
    for (int column : handles[store]) {
      int handle = (int) queue.cells[queue.tail + 1 + column];
      blobs.retain(handle);
      blobBytes += blobs.length(handle);
    }
    queue.tail += table.width + 1;
    count++;
  }

  /** Sends the oldest messages, up to the given number. */
  void send(int most, Sender sender) {
    int before = Table.NONE;
    for (int sent = 0; sent < most && count > 0; sent++) {
      int store = (int) queue.cells[queue.head];
      int from = queue.head + 1;
      sender.send(store, queue.cells, from, store == before);
      before = store;
      for (int column : handles[store]) {
        int handle = (int) queue.cells[from + column];
        blobBytes -= blobs.length(handle);
        blobs.release(handle);
      }
      queue.head = from + stores.table(store).width;
      count--;
    }
    if (count == 0) {
      queue.clear();
    }
  }
}
