package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import io.netty.buffer.ByteBuf;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import java.util.zip.CRC32C;

/**
 * The segment that the WAL currently writes to. Each block is fsynced before the next one is
 * written, so only the last block can be torn.
 */
final class ActiveSegment implements Closeable {
  private final Disk disk;
  private final PreallocatedSegment preallocated;
  private final DiskFullHandler diskFullHandler;
  private final Disk.DiskFile file;
  private final long log;
  private final long id;
  private final long size;
  private long number;
  private long position;

  private ActiveSegment(
      Disk disk,
      PreallocatedSegment preallocated,
      DiskFullHandler diskFullHandler,
      Disk.DiskFile file,
      long log,
      WalRecovery.End end) {
    this.disk = disk;
    this.preallocated = preallocated;
    this.diskFullHandler = diskFullHandler;
    this.file = file;
    this.log = log;
    this.id = end.id();
    this.size = end.size();
    this.number = end.number();
    this.position = end.position();
  }

  /** Reopens an existing segment and continues after its last intact block. */
  static ActiveSegment of(
      Disk disk,
      PreallocatedSegment preallocated,
      DiskFullHandler diskFullHandler,
      long log,
      WalRecovery.End end)
      throws IOException {
    return new ActiveSegment(
        disk, preallocated, diskFullHandler, disk.open(WalFileNames.log(log)), log, end);
  }

  /**
   * Creates a segment from the preallocated file. The segment gets its name only after its header
   * block is durable.
   *
   * @param bytes the space that the segment must have after its header block
   */
  static ActiveSegment begin(
      Disk disk,
      PreallocatedSegment preallocated,
      DiskFullHandler diskFullHandler,
      long log,
      HeaderBlock first,
      long bytes)
      throws IOException {
    long id = ThreadLocalRandom.current().nextLong();
    ByteBuf block = first.seal(id);
    long head = block.readableBytes();
    long size = room(preallocated, diskFullHandler, sizeFor(first, bytes));
    Disk.DiskFile file = disk.open(WalFileNames.SPARE);
    file.write(block.nioBuffer(), 0);
    file.force();
    disk.rename(WalFileNames.SPARE, WalFileNames.log(log));
    disk.force();
    return new ActiveSegment(
        disk, preallocated, diskFullHandler, file, log, new WalRecovery.End(id, 1, 0, head, size));
  }

  /** Returns the size of a segment with a header block, one block of changes, and the end block. */
  private static long sizeFor(HeaderBlock first, long bytes) {
    return BlockFormat.sectors(BlockFormat.HEAD + first.length())
        + BlockFormat.sectors(bytes)
        + BlockFormat.SECTOR;
  }

  private static long room(
      PreallocatedSegment preallocated, DiskFullHandler diskFullHandler, long bytes)
      throws IOException {
    while (true) {
      try {
        return preallocated.prepare(bytes);
      } catch (IOException none) {
        diskFullHandler.await(none);
      }
    }
  }

  /** Returns the segment's number. */
  long log() {
    return log;
  }

  /** Returns the position of the next block. */
  long position() {
    return position;
  }

  /** Returns the address of the next block. */
  BlockAddress end() {
    return new BlockAddress(log, number, position);
  }

  long offset() {
    return WalFloor.offset(log, number);
  }

  /** Returns whether a block of this size fits, leaving room for the end block. */
  boolean fits(long bytes) {
    return position + BlockFormat.sectors(bytes) + BlockFormat.SECTOR <= size;
  }

  /** Writes a block that fits. The block is durable when this method returns. */
  void write(ByteBuf block) throws IOException {
    write(block, Kind.CHANGES);
  }

  /** Like {@link #write(ByteBuf)}, for one block of spilled changes and those that follow them. */
  void write(OverflowSegment spilled, ByteBuf rest) throws IOException {
    int restBytes = rest.writerIndex() - BlockFormat.HEAD;
    int length = Math.toIntExact(spilled.changeBytes() + restBytes);
    BlockFormat.describe(rest, Kind.CHANGES, BlockFormat.UNSHARDED_VERSION, id, number, length);
    CRC32C sum = new CRC32C();
    sum.update(rest.nioBuffer(0, BlockFormat.CHECKSUM));
    long at = position + BlockFormat.HEAD;
    long restAt = at + spilled.changeBytes();
    try (BlockReader blocks = spilled.read()) {
      while (at < restAt) {
        if (!blocks.next()) {
          throw new IOException("a temporary file of changes in " + disk + " is corrupt");
        }
        if (blocks.kind() == Kind.CHANGES) {
          WireInput body = blocks.body();
          sum.update(body.array(), body.position(), body.left());
          file.write(ByteBuffer.wrap(body.array(), body.position(), body.left()).slice(), at);
          at += body.left();
        }
      }
    }
    sum.update(rest.nioBuffer(BlockFormat.HEAD, restBytes));
    long end = BlockFormat.sectors(at + restBytes);
    rest.writeZero((int) (end - at - restBytes));
    rest.setIntLE(BlockFormat.CHECKSUM, (int) sum.getValue());
    file.write(rest.nioBuffer(BlockFormat.HEAD, (int) (end - at)), at);
    file.write(rest.nioBuffer(0, BlockFormat.HEAD), position);
    file.force();
    position = end;
    number++;
  }

  private void write(ByteBuf block, Kind kind) throws IOException {
    BlockFormat.seal(block, kind, id, number);
    file.write(block.nioBuffer(), position);
    file.force();
    position += block.readableBytes();
    number++;
  }

  /**
   * Ends this segment and starts the next one.
   *
   * @param first the new segment's header block
   * @param bytes the space that the new segment must have after its header block
   */
  ActiveSegment next(HeaderBlock first, long bytes) throws IOException {
    WalRecovery.End end = finish(first, bytes);
    ActiveSegment next = begin(disk, preallocated, diskFullHandler, log + 1, first, bytes);
    SegmentTail.markContinued(disk, log, end);
    return next;
  }

  /**
   * Ends this segment, commits a finished overflow segment after it, and starts the one after that.
   * The overflow segment thus never ends the WAL with a block of changes, which recovery could take
   * for a torn write and drop without the others.
   *
   * @param first the new segment's header block
   */
  ActiveSegment nextAfter(OverflowSegment overflow, HeaderBlock first) throws IOException {
    WalRecovery.End end = finish(first, 0);
    overflow.commitAs(log + 1);
    SegmentTail.markContinued(disk, log, end);
    ActiveSegment next = begin(disk, preallocated, diskFullHandler, log + 2, first, 0);
    SegmentTail.markContinued(disk, log + 1, overflow.end());
    return next;
  }

  /** Writes the end block, once the space for the next segment has been allocated. */
  private WalRecovery.End finish(HeaderBlock first, long bytes) throws IOException {
    var _ = room(preallocated, diskFullHandler, sizeFor(first, bytes));
    write(BlockWriter.first(new byte[0]), Kind.END);
    file.close();
    return new WalRecovery.End(id, number, position - BlockFormat.SECTOR, position, size);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
