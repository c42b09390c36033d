package dev.dedalus.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloaderTest {
  @TempDir Path directory;

  private Reloader<String> load() throws IOException {
    return Reloader.load(
        List.of(directory.resolve("file")),
        (files, _) -> {
          if (files.getFirst().text().startsWith("bad")) {
            throw new IOException("invalid");
          }
          return files.getFirst().text();
        });
  }

  /** Publishes a version as the kubelet does, by swapping the link {@code ..data}. */
  private void publish(String text) throws IOException {
    Path version = Files.createTempDirectory(directory, "version");
    Files.writeString(version.resolve("file"), text);
    Path link = Files.createSymbolicLink(directory.resolve("..new"), version);
    Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    if (!Files.isSymbolicLink(directory.resolve("file"))) {
      Files.createSymbolicLink(directory.resolve("file"), Path.of("..data/file"));
    }
  }

  @Test
  void appliesAChangeOnceItIsStable() throws IOException {
    publish("one");
    Reloader<String> reloader = load();
    publish("tw");
    reloader.poll();
    publish("two");
    reloader.poll();
    assertEquals("one", reloader.current());
    reloader.poll();
    assertEquals("two", reloader.current());
  }

  @Test
  void keepsTheLastValidValueAndCountsEachInvalidVersionOnce() throws IOException {
    publish("one");
    Reloader<String> reloader = load();
    for (String text : List.of("bad", "bad", "bad", "bad too", "bad too")) {
      publish(text);
      reloader.poll();
    }
    assertEquals("one", reloader.current());
    assertEquals(Optional.of("invalid"), reloader.error());
    assertEquals(2, reloader.failures());
    publish("one");
    reloader.poll();
    assertEquals(Optional.empty(), reloader.error());
  }

  @Test
  void failsAtStartupIfAFileIsMissingOrInvalid() throws IOException {
    assertThrows(IOException.class, this::load);
    publish("bad");
    assertThrows(IOException.class, this::load);
  }
}
