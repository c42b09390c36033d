package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.io.OutputStream;

/** A snapshot or delta that a receiver reads window by window, from its first byte to its last. */
public interface OfferedFile {
  /** Returns the size in bytes. */
  long size() throws IOException;

  /** Writes a range of the file to a stream. */
  void copy(long offset, int length, OutputStream to) throws IOException;
}
