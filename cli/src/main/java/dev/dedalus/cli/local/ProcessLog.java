package dev.dedalus.cli.local;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The output of a process, kept in a file up to a size limit, with its last lines in memory. */
final class ProcessLog implements AutoCloseable {
  /** Characters that are written to the file; the rest is dropped. */
  static final long CHARACTERS_MAX = 4L << 20;

  private static final int LAST_LINES = 20;
  private static final int LINE_MAX = 2_000;

  private final BufferedWriter file;
  private final ArrayDeque<String> last = new ArrayDeque<>();
  private long written;

  /** Opens the file, and appends to it if it exists. */
  ProcessLog(Path path) throws IOException {
    written = Files.exists(path) ? Files.size(path) : 0;
    file =
        Files.newBufferedWriter(
            path, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Adds a line. */
  synchronized void add(String line) {
    String cut = line.length() <= LINE_MAX ? line : line.substring(0, LINE_MAX);
    if (last.size() == LAST_LINES) {
      last.removeFirst();
    }
    last.add(cut);
    if (written > CHARACTERS_MAX) {
      return;
    }
    written += cut.length() + 1L;
    try {
      file.write(written > CHARACTERS_MAX ? "(the log is full)" : cut);
      file.newLine();
      file.flush();
    } catch (IOException e) {
      written = CHARACTERS_MAX + 1;
    }
  }

  /** The last lines, oldest first, with the advice that a process without memory cannot give. */
  synchronized List<String> last() {
    List<String> lines = new ArrayList<>(last);
    if (lines.stream().anyMatch(line -> line.contains(OutOfMemoryError.class.getName()))) {
      lines.add(
          "The process needs a larger heap. Set _JAVA_OPTIONS=-XmxSIZE to the size that its log"
              + " names, or else to twice the current size (docs/operate/memory.md).");
    }
    return List.copyOf(lines);
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
