package dev.dedalus.engine.storage;

import dev.dedalus.frame.Bytes;
import java.util.Arrays;

/**
 * Allocates the bytes of a {@link BlobPool}. An address holds a page number in its upper half and
 * an offset in its lower half.
 *
 * <p>Small blocks share pages and are rounded up to a size class. A free block holds the address of
 * the next free block of its class. Other classes cannot use it until the pool moves the remaining
 * blocks to a new allocator. A large block is a page of its own, of exactly its size, and the
 * garbage collector reclaims it.
 */
final class BlockAllocator {

  /** The size of the largest block that shares a page. */
  static final int SMALL_BYTES_MAX = 16 * 1024;

  private static final int UNIT_SHIFT = 3;

  /** The number of size classes from one power of two to the next. */
  private static final int STEPS = 8;

  private static final int PAGE_BYTES = 256 * 1024;
  private static final long NONE = -1;
  private static final byte[] RELEASED = {};

  private final long[] free = new long[sizeClass(SMALL_BYTES_MAX) + 1];
  private final IntList releasedPages = new IntList();

  /** The first page is small, so that an idle node uses little memory. */
  private byte[][] pages = {new byte[SMALL_BYTES_MAX]};

  private int pageCount = 1;
  private int currentPage;
  private int currentOffset;
  private long usedBytes;
  private long freeBytes;

  BlockAllocator() {
    Arrays.fill(free, NONE);
  }

  /** Returns the page of an address. */
  byte[] page(long address) {
    return pages[pageNumber(address)];
  }

  byte[] pageAt(int number) {
    return pages[number];
  }

  static long address(int pageNumber, int offset) {
    return (long) pageNumber << Integer.SIZE | offset;
  }

  static int pageNumber(long address) {
    return (int) (address >>> Integer.SIZE);
  }

  /** Returns the offset of an address in its page. */
  static int offset(long address) {
    return (int) address;
  }

  /** Returns a bound on the page numbers. */
  int pageCount() {
    return pageCount;
  }

  /** Returns the total size of the allocated blocks. */
  long usedBytes() {
    return usedBytes;
  }

  /** Returns the total size of the free blocks, which only their own size classes can reuse. */
  long freeBytes() {
    return freeBytes;
  }

  /** Allocates a block and returns its address. */
  long allocate(int bytes) {
    if (bytes > SMALL_BYTES_MAX) {
      return adopt(new byte[bytes]);
    }
    int sizeClass = sizeClass(bytes);
    int blockBytes = blockBytes(sizeClass);
    usedBytes += blockBytes;
    long found = free[sizeClass];
    if (found == NONE) {
      return append(blockBytes);
    }
    free[sizeClass] = (long) Bytes.LITTLE_LONG.get(page(found), offset(found));
    freeBytes -= blockBytes;
    return found;
  }

  /** Frees a block. */
  void release(long address, int bytes) {
    if (bytes > SMALL_BYTES_MAX) {
      usedBytes -= bytes;
      releasePage(pageNumber(address));
      return;
    }
    int sizeClass = sizeClass(bytes);
    Bytes.LITTLE_LONG.set(page(address), offset(address), free[sizeClass]);
    free[sizeClass] = address;
    usedBytes -= blockBytes(sizeClass);
    freeBytes += blockBytes(sizeClass);
  }

  /** Takes over a block of another allocator, and returns its new address. */
  long moveFrom(BlockAllocator source, long address, int bytes) {
    if (bytes > SMALL_BYTES_MAX) {
      return adopt(source.page(address));
    }
    long moved = allocate(bytes);
    System.arraycopy(source.page(address), offset(address), page(moved), offset(moved), bytes);
    return moved;
  }

  /** Leaves a page to the garbage collector. None of its blocks may be used afterwards. */
  void releasePage(int number) {
    pages[number] = RELEASED;
    releasedPages.add(number);
  }

  private long adopt(byte[] block) {
    usedBytes += block.length;
    return address(addPage(block), 0);
  }

  private long append(int blockBytes) {
    if (currentOffset + blockBytes > pages[currentPage].length) {
      currentPage = addPage(new byte[Math.min(PAGE_BYTES, 2 * pages[currentPage].length)]);
      currentOffset = 0;
    }
    long address = address(currentPage, currentOffset);
    currentOffset += blockBytes;
    return address;
  }

  private int addPage(byte[] page) {
    int number = releasedPages.size > 0 ? releasedPages.items[--releasedPages.size] : pageCount++;
    if (number == pages.length) {
      pages = Arrays.copyOf(pages, 2 * number);
    }
    pages[number] = page;
    return number;
  }

  /** The sizes are 1 to 16, then 18, 20, .. 32, then 36, 40 and so on, times 8 bytes. */
  private static int sizeClass(int bytes) {
    int units = Math.max(1, (bytes + (1 << UNIT_SHIFT) - 1) >>> UNIT_SHIFT);
    if (units <= STEPS) {
      return units - 1;
    }
    int shift = Integer.numberOfLeadingZeros(STEPS) - Integer.numberOfLeadingZeros(units - 1);
    return STEPS * shift + ((units - 1) >>> shift);
  }

  private static int blockBytes(int sizeClass) {
    int units =
        sizeClass < STEPS
            ? sizeClass + 1
            : (sizeClass % STEPS + STEPS + 1) << (sizeClass / STEPS - 1);
    return units << UNIT_SHIFT;
  }
}
