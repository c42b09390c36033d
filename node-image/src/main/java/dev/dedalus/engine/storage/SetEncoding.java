package dev.dedalus.engine.storage;

import dev.dedalus.frame.Bytes;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.List;

/**
 * The format in which a set is stored as a blob. Elements are in canonical order, with 8 bytes for
 * each leaf. For a handle, the 8 bytes hold a length and the blob's bytes follow.
 */
public final class SetEncoding {

  private SetEncoding() {}

  private static boolean[] handles(List<LeafColumn> leaves) {
    boolean[] isHandle = new boolean[leaves.size()];
    for (int i = 0; i < isHandle.length; i++) {
      isHandle[i] = leaves.get(i).isHandle();
    }
    return isHandle;
  }

  /** Builds sets from elements in ascending order. */
  public static final class Builder {
    private final boolean[] isHandle;
    private final BlobPool blobs;
    private final RowBytes bytes = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);

    public Builder(List<LeafColumn> element, BlobPool blobs) {
      this.isHandle = handles(element);
      this.blobs = blobs;
    }

    /** Begins another set. */
    public void clear() {
      bytes.clear();
    }

    /** Adds an element that is greater than all before it. */
    public void add(long[] cells, int from) {
      for (int i = 0; i < isHandle.length; i++) {
        long leaf = cells[from + i];
        if (isHandle[i]) {
          bytes.writeLongLe(blobs.length((int) leaf));
          blobs.write((int) leaf, bytes);
        } else {
          bytes.writeLongLe(leaf);
        }
      }
    }

    /** Interns the set, returns its handle, and begins another set. */
    public int handle() {
      int handle = blobs.intern(bytes.array(), 0, bytes.size());
      bytes.clear();
      return handle;
    }
  }

  /** Iterates over the elements of a set. */
  public static final class Cursor {
    private static final byte[] NO_BYTES = {};

    /** The leaves of the element. */
    public final long[] element;

    private final boolean[] isHandle;
    private final BlobPool blobs;
    private byte[] bytes = NO_BYTES;
    private int at;
    private int end;

    public Cursor(Type type, BlobPool blobs) {
      this.isHandle = handles(LeafColumn.of(type));
      this.element = new long[isHandle.length];
      this.blobs = blobs;
    }

    /** Begins before the first element. */
    public void open(int set) {
      bytes = blobs.page(set);
      at = blobs.offset(set);
      end = at + blobs.length(set);
    }

    /** Returns the number of elements of a set, without interning them. */
    public int count(int set) {
      int count = 0;
      for (open(set); at < end; count++) {
        for (int i = 0; i < element.length; i++) {
          at += Long.BYTES + (isHandle[i] ? (int) numberAt(at) : 0);
        }
      }
      bytes = NO_BYTES;
      return count;
    }

    /** Whether a set contains the value whose leaves start at an offset. */
    public boolean contains(int set, long[] cells, int from) {
      boolean found = false;
      open(set);
      while (at < end && !found) {
        found = true;
        for (int i = 0; i < element.length; i++) {
          long number = numberAt(at);
          at += Long.BYTES;
          if (isHandle[i]) {
            found = found && blobs.isEqual((int) cells[from + i], bytes, at, (int) number);
            at += (int) number;
          } else {
            found &= number == cells[from + i];
          }
        }
      }
      bytes = NO_BYTES;
      return found;
    }

    private long numberAt(int offset) {
      return (long) Bytes.LITTLE_LONG.get(bytes, offset);
    }

    /** Goes to the next element, if there is one. */
    public boolean next() {
      if (at == end) {
        // A reference to the page would keep it alive after the set is freed.
        bytes = NO_BYTES;
        return false;
      }
      for (int i = 0; i < element.length; i++) {
        long number = numberAt(at);
        at += Long.BYTES;
        if (isHandle[i]) {
          element[i] = blobs.intern(bytes, at, (int) number);
          at += (int) number;
        } else {
          element[i] = number;
        }
      }
      return true;
    }
  }
}
