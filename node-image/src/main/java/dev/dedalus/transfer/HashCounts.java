package dev.dedalus.transfer;

import dev.dedalus.wal.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A count for each 96-bit hash, in a fixed amount of memory. The hashes must be uniform.
 *
 * <p>The low bits of a hash select a page, whose entries are packed at its start. When a page is
 * full, every page splits in two. Pages that do not fit the cache are in a scratch file, which
 * takes about 20 to 45 bytes for each hash and is never fsynced.
 */
final class HashCounts implements Closeable {
  static final int PAGE_BYTES = 4096;

  /** An entry has the hash (8 and 4 bytes) and its count (4), which is 0 after the last entry. */
  private static final int ENTRY_BYTES = 16;

  private static final int CHECK_AT = 8;
  private static final int COUNT_AT = 12;

  private static final class Page {
    final ByteBuffer bytes = ByteBuffer.allocate(PAGE_BYTES);
    long number = -1;
    boolean isDirty;

    int count(int at) {
      return at == PAGE_BYTES ? 0 : bytes.getInt(at + COUNT_AT);
    }

    /** Returns the offset of a hash, or else the end of the entries. */
    int find(long hash, int check) {
      int at = 0;
      while (count(at) != 0
          && (bytes.getLong(at) != hash || bytes.getInt(at + CHECK_AT) != check)) {
        at += ENTRY_BYTES;
      }
      return at;
    }

    void remove(int at) {
      bytes.put(at, bytes.array(), at + ENTRY_BYTES, PAGE_BYTES - ENTRY_BYTES - at);
      bytes.putInt(PAGE_BYTES - ENTRY_BYTES + COUNT_AT, 0);
    }

    /** Replaces the entries by those of a page that belong here in a table of so many pages. */
    void fill(ByteBuffer from, long pages) {
      Arrays.fill(bytes.clear().array(), (byte) 0);
      for (int at = 0; at < PAGE_BYTES && from.getInt(at + COUNT_AT) != 0; at += ENTRY_BYTES) {
        if ((from.getLong(at) & (pages - 1)) == number) {
          bytes.put(from.slice(at, ENTRY_BYTES));
        }
      }
      isDirty = true;
    }
  }

  private final Disk disk;
  private final String name;

  /** A direct-mapped cache. */
  private final @Nullable Page[] cache;

  private Disk.@Nullable DiskFile file;
  private long pages = 1;

  /** Creates an empty table, which creates its file only when it outgrows the cache. */
  HashCounts(Disk disk, String name, int cacheBytes) {
    this.disk = disk;
    this.name = name;
    this.cache = new Page[cacheBytes / PAGE_BYTES];
  }

  int get(long hash, int check) throws IOException {
    Page page = page(hash & (pages - 1));
    return page.count(page.find(hash, check));
  }

  /** Sets the count of a hash, and returns its previous count. A count of 0 frees the entry. */
  int put(long hash, int check, int count) throws IOException {
    Page page = page(hash & (pages - 1));
    int at = page.find(hash, check);
    int before = page.count(at);
    if (count == before) {
      return before;
    }
    if (at == PAGE_BYTES) {
      grow();
      return put(hash, check, count);
    }
    if (count == 0) {
      page.remove(at);
    } else {
      page.bytes.putLong(at, hash).putInt(at + CHECK_AT, check).putInt(at + COUNT_AT, count);
    }
    page.isDirty = true;
    return before;
  }

  private void grow() throws IOException {
    ByteBuffer entries = ByteBuffer.allocate(PAGE_BYTES);
    for (long number = 0; number < pages; number++) {
      entries.put(0, page(number).bytes.array());
      page(number).fill(entries, 2 * pages);
      page(number + pages).fill(entries, 2 * pages);
    }
    pages *= 2;
  }

  /** Returns a page, which is valid until the next call. The caller must fill a new page. */
  private Page page(long number) throws IOException {
    int slot = (int) (number % cache.length);
    Page page = cache[slot];
    if (page == null) {
      page = new Page();
      cache[slot] = page;
    } else if (page.number != number) {
      if (page.isDirty) {
        file().write(page.bytes.clear(), page.number * PAGE_BYTES);
        page.isDirty = false;
      }
      if (number < pages) {
        var _ = file().read(page.bytes.clear(), number * PAGE_BYTES);
      }
    }
    page.number = number;
    return page;
  }

  private Disk.DiskFile file() throws IOException {
    if (file == null) {
      file = disk.open(name);
    }
    return file;
  }

  /** Frees the cache and closes the file. The owner of the directory deletes the file. */
  @Override
  public void close() throws IOException {
    Arrays.fill(cache, null);
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
