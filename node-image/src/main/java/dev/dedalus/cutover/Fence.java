package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.FenceId;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.MetadataFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Whether a cutover forbids a node to run steps. A node with a WAL records that beside it, so a
 * restart changes nothing. Thread-safe.
 *
 * <p>The fence remembers the highest ID that it has heard of. The late commands of a coordinator
 * that has been replaced therefore have no effect.
 */
public final class Fence {
  /** The name of the file in the node's directory. */
  public static final String NAME = "fence";

  private static final String RAISED = "1 raised ";
  private static final String LIFTED = "1 lifted ";

  private final Optional<Disk> disk;
  private volatile FenceId highest = FenceId.NONE;
  private volatile boolean isRaised;

  private Fence(Optional<Disk> disk) {
    this.disk = disk;
  }

  /** Returns the fence of a node without a WAL. */
  public static Fence inMemory() {
    return new Fence(Optional.empty());
  }

  /**
   * Reads the fence of a node. The process must have locked the directory, or an earlier process
   * could still be fenced afterwards.
   *
   * @throws IOException if the file is corrupt, or a later release has written it
   */
  public static Fence on(Disk disk) throws IOException {
    Fence fence = new Fence(Optional.of(disk));
    Optional<byte[]> content = MetadataFile.read(disk, NAME);
    if (content.isPresent()) {
      fence.parse(new String(content.get(), StandardCharsets.UTF_8), disk);
    }
    return fence;
  }

  private synchronized void parse(String text, Disk from) throws IOException {
    isRaised = text.startsWith(RAISED);
    if (!isRaised && !text.startsWith(LIFTED)) {
      throw new IOException(from + "/" + NAME + " has a format that this release does not know");
    }
    highest = FenceId.parse(text.substring(RAISED.length()));
  }

  /**
   * Removes the fence of a stopped node. The caller must know that its plan is still the active
   * one, and that no coordinator is running.
   */
  public static void remove(Path directory) throws IOException {
    if (Files.exists(directory.resolve(NAME))) {
      try (Disk locked = DirectoryDisk.await(directory)) {
        locked.delete(NAME);
        locked.force();
      }
    }
  }

  /** Returns whether the node must not begin a step. */
  public boolean isRaised() {
    return isRaised;
  }

  /** Returns why the node is not ready, as a phrase that follows its name; empty if it may run. */
  public Optional<String> waitsFor() {
    return isRaised
        ? Optional.of("is fenced by attempt " + highest.attempt() + " of a migration")
        : Optional.empty();
  }

  /** Returns the status of a fenced node; empty if it may run. */
  public Optional<ProgressStatus> progress() {
    return waitsFor().map(phrase -> ProgressStatus.of(ProgressStatus.State.FENCED, phrase));
  }

  /** Returns the highest attempt that has raised or lifted this fence, or 0. */
  public long attempt() {
    return highest.attempt();
  }

  /**
   * Raises the fence durably. A step that has already begun may still end.
   *
   * @throws IOException if this fence has been lifted, a later one is known, or the write fails
   */
  public synchronized void raise(FenceId id) throws IOException {
    if (id.compareTo(highest) <= 0) {
      throw new IOException(
          "attempt %d is over; the latest attempt is %d"
              .formatted(id.attempt(), highest.attempt()));
    }
    highest = id;
    isRaised = true;
    write(RAISED);
  }

  /**
   * Lifts every fence up to an ID, unless a later one is known. The node may run even if the write
   * fails, so that a full disk does not stop it.
   */
  public synchronized void lift(FenceId id) throws IOException {
    if (id.compareTo(highest) >= 0) {
      highest = id;
      isRaised = false;
      write(LIFTED);
    }
  }

  private void write(String state) throws IOException {
    if (disk.isPresent()) {
      byte[] content = (state + highest.text()).getBytes(StandardCharsets.UTF_8);
      MetadataFile.write(disk.get(), NAME, content);
    }
  }
}
