package dev.dedalus.engine.storage;

/** Maintains the reference counts of the blobs in the rows of one table. */
public final class BlobColumns {
  private final BlobPool blobs;
  private final int[] columns;
  private long bytes;

  public BlobColumns(BlobPool blobs, int[] columns) {
    this.blobs = blobs;
    this.columns = columns;
  }

  /** Adds a reference to each blob of a row. */
  public void retain(Table table, int row) {
    for (int column : columns) {
      int handle = (int) table.cell(row, column);
      bytes += blobs.length(handle);
      blobs.retain(handle);
    }
  }

  /** Removes a reference from each blob of a row. */
  public void release(Table table, int row) {
    for (int column : columns) {
      int handle = (int) table.cell(row, column);
      bytes -= blobs.length(handle);
      blobs.release(handle);
    }
  }

  /** Returns the total length of the blobs, counting each once for every reference. */
  public long bytes() {
    return bytes;
  }
}
