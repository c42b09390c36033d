package dev.dedalus.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file from which Kubernetes takes the reason for a container's exit. A process that runs out
 * of memory ends at once, so the advice for that case is written in advance.
 */
public record TerminationMessage(Path file) {
  /** The message of this container. The file exists only in a pod. */
  public static final TerminationMessage CONTAINER =
      new TerminationMessage(Path.of("/dev/termination-log"));

  /** Prepares for an exit that the process cannot report. */
  public void prepare(MemoryBudget budget) {
    long mebibytes = budget.memoryBytes() >> 20;
    write(
        "the node ended without reporting a cause. If it ran out of memory, as its log or the"
            + " reason OOMKilled shows, raise the memory limit from "
            + mebibytes
            + "Mi to "
            + 2 * mebibytes
            + "Mi (docs/operate/memory.md)");
  }

  /** Replaces the message, if the file exists. */
  public void write(String message) {
    try {
      Files.writeString(
          file, message, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException outsideKubernetes) {
      // The log has the same information.
    }
  }
}
