package dev.dedalus.wal;

/**
 * The place of a block in the WAL. The block need not have been written yet.
 *
 * @param log the segment's number
 * @param number the block's sequence number in the segment
 * @param position the block's offset in the segment
 */
record BlockAddress(long log, long number, long position) {
  /** Returns the address of a segment's header block. */
  static BlockAddress startOf(long log) {
    return new BlockAddress(log, 0, 0);
  }
}
