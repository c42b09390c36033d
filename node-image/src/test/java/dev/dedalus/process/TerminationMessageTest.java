package dev.dedalus.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.health.LastError;
import dev.dedalus.health.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TerminationMessageTest {
  @Test
  void aFailureIsExplainedByTheLastError() {
    List<String> lines = new ArrayList<>();
    LastError cause = new LastError();
    Log log = cause.watch(lines::add);

    log.error("the key does not match");
    log.warn("closing");

    assertEquals(List.of("the key does not match", "closing"), lines);
    assertEquals("the key does not match", cause.explain(ExitStatus.WRONG_INPUT));
    assertFalse(cause.explain(ExitStatus.DONE).contains("key"));
  }

  @Test
  void itReplacesTheFileOfAPodAndCreatesNone(@TempDir Path directory) throws IOException {
    TerminationMessage message = new TerminationMessage(directory.resolve("termination-log"));
    message.write("stopped");
    assertFalse(Files.exists(message.file()));

    Files.createFile(message.file());
    message.prepare(MemoryBudget.ofPod(512 << 20));
    assertTrue(Files.readString(message.file()).contains("from 512Mi to 1024Mi"));
    message.write("stopped");
    assertEquals("stopped", Files.readString(message.file()));
  }
}
