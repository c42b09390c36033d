package dev.dedalus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A read-only directory that contains one open file. Its readers do not close that file. */
record SingleFileDisk(Disk.DiskFile file) implements Disk {
  static final String NAME = "copy";

  @Override
  public List<String> names() {
    return List.of(NAME);
  }

  @Override
  public DiskFile open(String name) {
    return new DiskFile() {
      @Override
      public long size() throws IOException {
        return file.size();
      }

      @Override
      public int read(ByteBuffer to, long at) throws IOException {
        return file.read(to, at);
      }

      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        throw readOnly();
      }

      @Override
      public void force() {}

      @Override
      public void close() {}
    };
  }

  @Override
  public void rename(String from, String to) throws IOException {
    throw readOnly();
  }

  @Override
  public void delete(String name) throws IOException {
    throw readOnly();
  }

  private static IOException readOnly() {
    return new IOException("the copy is read-only");
  }

  @Override
  public void force() {}

  @Override
  public Space space() throws IOException {
    return new Space(file.size(), 0);
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return "WAL";
  }
}
