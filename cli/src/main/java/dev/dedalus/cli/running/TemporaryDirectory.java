package dev.dedalus.cli.running;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A directory that exists for as long as a command needs it. */
public record TemporaryDirectory(Path path) implements AutoCloseable {
  /** Creates an empty directory in the system's temporary directory. */
  public static TemporaryDirectory create() throws IOException {
    return new TemporaryDirectory(Files.createTempDirectory("dedalus-"));
  }

  /** Also deletes the directory if the process is told to stop. */
  public void deleteOnExit() {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              try {
                close();
              } catch (IOException inUse) {
                throw new UncheckedIOException(inUse);
              }
            }));
  }

  /** Deletes the directory recursively. */
  @Override
  public void close() throws IOException {
    List<Path> files = List.of();
    if (Files.exists(path)) {
      try (Stream<Path> all = Files.walk(path)) {
        files = all.sorted(Comparator.reverseOrder()).toList();
      }
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
