package dev.dedalus.engine.storage;

/**
 * A double-buffered queue of integers. Items that are added while one batch is processed go into
 * the next batch.
 */
public final class BatchQueue {
  private IntList coming = new IntList();
  private IntList taken = new IntList();

  public void add(int number) {
    coming.add(number);
  }

  public int size() {
    return coming.size;
  }

  public boolean isEmpty() {
    return coming.size == 0;
  }

  /** Takes all queued items. The result is valid until the next call. */
  public IntList take() {
    IntList before = taken;
    taken = coming;
    coming = before;
    before.clear();
    return taken;
  }

  /** Releases excessive capacity, and invalidates the batch that was taken last. */
  public void trim() {
    taken.clear();
    taken.trim();
    coming.trim();
  }
}
