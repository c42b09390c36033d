package dev.dedalus.admin.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;

/** A place that stores a backup atomically: readers see the complete backup or none of it. */
public interface BackupDestination {
  /** Starts to store a backup. The nodes have been paused and have resumed. */
  Pending open(BackupManifest manifest) throws IOException;

  /** A backup that is being written. Closing it without a commit discards it. */
  interface Pending extends Closeable {
    /** Returns the stream for the content. The caller does not close it. */
    OutputStream out();

    /** Makes the backup durable and visible. */
    Stored commit() throws IOException;
  }

  /**
   * A committed backup.
   *
   * @param location its path or URL
   */
  record Stored(String location, long bytes) {}
}
