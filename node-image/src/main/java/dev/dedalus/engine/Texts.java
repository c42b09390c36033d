package dev.dedalus.engine;

import dev.dedalus.frame.Bytes;
import dev.dedalus.transport.RowBytes;
import java.util.Arrays;

/**
 * Strings of bytes, each once, as handles. Rows that stay count how often they use one; what nobody
 * uses is freed by {@link #sweep}, between steps. The bytes lie in pages, in blocks of few sizes,
 * so that a node in steady state makes no garbage.
 */
final class Texts {
  /** As many bytes as all texts of a node may take, rounded up to blocks: 32 GiB. */
  private static final int UNITS_MAX = Integer.MAX_VALUE;

  /** The text without bytes, which is never freed. */
  static final int EMPTY = 0;

  private final Blocks blocks = new Blocks(UNITS_MAX);
  private int[] address = new int[64];
  private int[] length = new int[64];

  private int[] uses = new int[64];
  private final Chains chains = new Chains();
  private final Numbers idle = new Numbers();
  private int top = 1;
  private int free;

  /** The handle of some bytes. */
  int of(byte[] bytes, int from, int size) {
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
    int block = blocks.take(size);
    Bytes.copy(bytes, from, blocks.page(block), Blocks.offset(block), size);
    address[handle] = block;
    length[handle] = size;
    chains.add(handle, hash);
    if (chains.isFull()) {
      chains.arrange(chains.all(), chains::hash);
    }
    idle.add(handle);
    return handle;
  }

  /** The handle of some bytes. */
  int of(byte[] bytes) {
    return of(bytes, 0, bytes.length);
  }

  /** A row that stays uses a text. */
  void use(int handle) {
    uses[handle]++;
  }

  /** A row that stayed has gone. */
  void leave(int handle) {
    if (--uses[handle] == 0) {
      idle.add(handle);
    }
  }

  /** Frees what no row uses. No row of a tick may be there any more. */
  void sweep() {
    for (int i = 0; i < idle.size; i++) {
      int handle = idle.items[i];
      if (uses[handle] == 0 && length[handle] > 0) {
        free(handle);
      }
    }
    idle.clear();
  }

  /** The array that holds a text's bytes, from {@link #offset} on. */
  byte[] page(int handle) {
    return blocks.page(address[handle]);
  }

  /** Where a text begins in its page. */
  int offset(int handle) {
    return Blocks.offset(address[handle]);
  }

  /** A text's length in bytes. */
  int length(int handle) {
    return length[handle];
  }

  /** Appends a text's bytes. */
  void write(int handle, RowBytes out) {
    out.writeBytes(page(handle), offset(handle), length[handle]);
  }

  /** A copy of a text's bytes. */
  byte[] bytes(int handle) {
    int from = offset(handle);
    return Arrays.copyOfRange(page(handle), from, from + length[handle]);
  }

  /** The order of texts: byte by byte, unsigned. */
  int compare(int left, int right) {
    return left == right
        ? 0
        : Arrays.compareUnsigned(
            page(left),
            offset(left),
            offset(left) + length[left],
            page(right),
            offset(right),
            offset(right) + length[right]);
  }

  /** How many texts there are. */
  int size() {
    return chains.size();
  }

  private boolean isEqual(int handle, byte[] bytes, int from, int size) {
    return length[handle] == size && Bytes.same(page(handle), offset(handle), bytes, from, size);
  }

  private static int hash(byte[] bytes, int from, int size) {
    int last = from + size - Long.BYTES;
    long sum = size;
    if (size < Long.BYTES) {
      for (int at = from; at < from + size; at++) {
        sum = sum << Byte.SIZE | (bytes[at] & 0xff);
      }
      return Hashing.of(Hashing.part(0, sum));
    }
    sum += Hashing.part(0, (long) Bytes.LITTLE_LONG.get(bytes, last));
    int place = 1;
    int at = from;
    do {
      sum =
          Long.rotateLeft(sum, 1) + Hashing.part(place++, (long) Bytes.LITTLE_LONG.get(bytes, at));
      at += Long.BYTES;
    } while (at < last);
    return Hashing.of(sum);
  }

  private int newHandle() {
    if (free != 0) {
      int handle = free;
      free = address[handle];
      return handle;
    }
    if (top == address.length) {
      int size = 2 * top;
      address = Arrays.copyOf(address, size);
      length = Arrays.copyOf(length, size);

      uses = Arrays.copyOf(uses, size);
    }
    return top++;
  }

  private void free(int handle) {
    chains.remove(handle);
    blocks.give(address[handle], length[handle]);
    length[handle] = -1;
    address[handle] = free;
    free = handle;
  }
}
