package dev.dedalus.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TerminationMessageTest {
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
