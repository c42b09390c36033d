package dev.dedalus.engine.storage;

import dev.dedalus.frame.Bytes;
import dev.dedalus.transport.RowBytes;
import java.util.Arrays;

/**
 * Interns byte strings (blobs), so that a row can hold one as an integer handle. Rows that outlive
 * a step count their references, and {@link #sweep} frees unreferenced blobs between steps. The
 * bytes are kept in a {@link BlockAllocator}, so a node in steady state creates no garbage.
 */
public final class BlobPool {
  /** The free blocks that are tolerated in addition to a quarter of the used bytes. */
  static final int FREE_BYTES_TOLERATED = 2 * 1024 * 1024;

  /** The page of a blob's block. A free handle has the next free handle instead. */
  private static final int PAGE = 0;

  private static final int OFFSET = 1;

  /** The length of a blob, or -1 for a free handle. */
  private static final int LENGTH = 2;

  private static final int REFERENCES = 3;
  private static final int FIELDS = 4;

  /** The fields of a blob, and its entry in the hash table. */
  private static final int HANDLE_BYTES = FIELDS * Integer.BYTES + HashChains.ENTRY_BYTES;

  /** The handle of the empty blob, which is never freed. */
  static final int EMPTY = 0;

  private BlockAllocator allocator = new BlockAllocator();
  private final HashChains chains = new HashChains(FIELDS);
  private final IntList unreferenced = new IntList();
  private final TrimSchedule trimSchedule = new TrimSchedule();
  private final PinnedBlobs pins = new PinnedBlobs(this);
  private int top = 1;
  private int free;
  private long sweeps;

  /** Returns the handle of some bytes, adding them if necessary. */
  public int intern(byte[] bytes, int from, int size) {
    if (size == 0) {
      return EMPTY;
    }
    int hash = hash(bytes, from, size);
    for (int found = chains.first(hash); found >= 0; found = chains.next(found)) {
      if (chains.hash(found) == hash && isEqual(found, bytes, from, size)) {
        return found;
      }
    }
    return add(bytes, from, size, hash);
  }

  private int add(byte[] bytes, int from, int size, int hash) {
    int handle = newHandle();
    long block = allocator.allocate(size);
    Bytes.copy(bytes, from, allocator.page(block), BlockAllocator.offset(block), size);
    chains.add(handle, hash);
    setAddress(handle, block);
    set(handle, LENGTH, size);
    if (chains.isFull()) {
      chains.rehash(chains.all(), chains::hash);
    }
    unreferenced.add(handle);
    return handle;
  }

  /** Returns the handle of some bytes, adding them if necessary. */
  public int intern(byte[] bytes) {
    return intern(bytes, 0, bytes.length);
  }

  /** Adds a reference to a blob. */
  public void retain(int handle) {
    var _ = chains.addToField(handle, REFERENCES, 1);
  }

  /** Removes a reference from a blob. */
  public void release(int handle) {
    if (chains.addToField(handle, REFERENCES, -1) == 0) {
      unreferenced.add(handle);
    }
  }

  public PinnedBlobs pins() {
    return pins;
  }

  /** Frees the unreferenced blobs. Transient rows hold no references, so none may exist now. */
  public void sweep() {
    sweeps++;
    for (int i = 0; i < unreferenced.size; i++) {
      int handle = unreferenced.items[i];
      if (get(handle, REFERENCES) == 0 && length(handle) > 0 && !pins.tryRetain(handle)) {
        free(handle);
      }
    }
    unreferenced.clear();
    unreferenced.trim();
    if (allocator.freeBytes() > FREE_BYTES_TOLERATED + allocator.usedBytes() / 4) {
      compact();
    } else if (trimSchedule.isDue(top, size())) {
      trimHandles();
    }
  }

  /**
   * Moves all blobs to a new allocator without free blocks. Each old page is released as soon as it
   * is empty, so the bytes never exist twice. Handles do not change.
   */
  private void compact() {
    int[] firstOfPage = new int[allocator.pageCount()];
    int[] nextOfPage = new int[top];
    for (int handle = top - 1; handle > EMPTY; handle--) {
      if (length(handle) > 0) {
        int page = get(handle, PAGE);
        nextOfPage[handle] = firstOfPage[page];
        firstOfPage[page] = handle;
      }
    }
    BlockAllocator compacted = new BlockAllocator();
    for (int page = 0; page < firstOfPage.length; page++) {
      for (int handle = firstOfPage[page]; handle != EMPTY; handle = nextOfPage[handle]) {
        setAddress(handle, compacted.moveFrom(allocator, address(handle), length(handle)));
      }
      allocator.releasePage(page);
    }
    allocator = compacted;
    trimHandles();
  }

  /** Drops the free handles at the end, and makes the lowest of the others the next to be used. */
  private void trimHandles() {
    while (top > 1 && length(top - 1) < 0) {
      top--;
    }
    free = 0;
    for (int handle = top - 1; handle > EMPTY; handle--) {
      if (length(handle) < 0) {
        set(handle, PAGE, free);
        free = handle;
      }
    }
    chains.trim(Pages.trimmedCapacity(chains.capacity(), top));
    trimSchedule.recordTrim(size());
  }

  /** Returns the heap space that the blobs occupy. */
  public long usedBytes() {
    return allocator.usedBytes() + (long) size() * HANDLE_BYTES;
  }

  /** Returns the part of {@link #usedBytes} that holds the bytes of the blobs. */
  public long blockBytes() {
    return allocator.usedBytes();
  }

  /** Like {@link #usedBytes}, but with the free blocks and handles. */
  public long allocatedBytes() {
    return allocator.usedBytes() + allocator.freeBytes() + chains.allocatedBytes();
  }

  /** Returns the array that holds a blob's bytes, starting at {@link #offset}, until a sweep. */
  public byte[] page(int handle) {
    return allocator.pageAt(get(handle, PAGE));
  }

  /** Returns the offset of a blob in its page. */
  public int offset(int handle) {
    return get(handle, OFFSET);
  }

  /** Returns a blob's length in bytes. */
  public int length(int handle) {
    return get(handle, LENGTH);
  }

  private int get(int handle, int field) {
    return chains.field(handle, field);
  }

  private void set(int handle, int field, int value) {
    chains.setField(handle, field, value);
  }

  private long address(int handle) {
    return BlockAllocator.address(get(handle, PAGE), get(handle, OFFSET));
  }

  private void setAddress(int handle, long address) {
    set(handle, PAGE, BlockAllocator.pageNumber(address));
    set(handle, OFFSET, BlockAllocator.offset(address));
  }

  /** Appends a blob's bytes. */
  void write(int handle, RowBytes out) {
    out.writeBytes(page(handle), offset(handle), length(handle));
  }

  /** Returns a copy of a blob's bytes. */
  byte[] bytes(int handle) {
    int from = offset(handle);
    return Arrays.copyOfRange(page(handle), from, from + length(handle));
  }

  /** Compares two blobs lexicographically, as unsigned bytes. */
  int compare(int left, int right) {
    return left == right
        ? 0
        : Arrays.compareUnsigned(
            page(left),
            offset(left),
            offset(left) + length(left),
            page(right),
            offset(right),
            offset(right) + length(right));
  }

  /** Whether a blob begins with the bytes of another. */
  public boolean startsWith(int handle, int prefix) {
    int size = length(prefix);
    return size <= length(handle)
        && Bytes.same(page(handle), offset(handle), page(prefix), offset(prefix), size);
  }

  /** Returns the number of sweeps so far. While it is the same, a handle keeps its meaning. */
  public long sweeps() {
    return sweeps;
  }

  /** Returns the number of blobs. */
  public int size() {
    return chains.size();
  }

  /** Whether a blob consists of these bytes. */
  boolean isEqual(int handle, byte[] bytes, int from, int size) {
    return length(handle) == size && Bytes.same(page(handle), offset(handle), bytes, from, size);
  }

  private static int hash(byte[] bytes, int from, int size) {
    int last = from + size - Long.BYTES;
    long sum = size;
    if (size < Long.BYTES) {
      for (int at = from; at < from + size; at++) {
        sum = sum << Byte.SIZE | (bytes[at] & 0xff);
      }
      return RowHash.of(RowHash.part(0, sum));
    }
    sum += RowHash.part(0, (long) Bytes.LITTLE_LONG.get(bytes, last));
    int place = 1;
    int at = from;
    do {
      sum =
          Long.rotateLeft(sum, 1) + RowHash.part(place++, (long) Bytes.LITTLE_LONG.get(bytes, at));
      at += Long.BYTES;
    } while (at < last);
    return RowHash.of(sum);
  }

  private int newHandle() {
    if (free != 0) {
      int handle = free;
      free = get(handle, PAGE);
      return handle;
    }

    return top++;
  }

  private void free(int handle) {
    trimSchedule.recordRemoval();
    chains.remove(handle);
    allocator.release(address(handle), length(handle));
    set(handle, LENGTH, -1);
    set(handle, PAGE, free);
    free = handle;
  }
}
