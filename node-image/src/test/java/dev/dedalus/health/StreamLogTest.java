package dev.dedalus.health;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamLogTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void textHasTheTimeTheLevelAndTheProcess() {
    writeEachLevel(log(Map.of()));
    assertEquals(
        """
        2026-01-02T03:04:05.000Z INFO a-0-0: one
        2026-01-02T03:04:05.000Z WARN a-0-0: two
        2026-01-02T03:04:05.000Z ERROR a-0-0: three
          lines
        """,
        output.toString(UTF_8));
  }

  @Test
  void lowerLevelsAreOmitted() {
    writeEachLevel(log(Map.of("DEDALUS_LOG_LEVEL", "Warn", "DEDALUS_LOG_FORMAT", "json")));
    assertEquals(
        """
        {"time":"2026-01-02T03:04:05.000Z","level":"warn","process":"a-0-0","message":"two"}
        {"time":"2026-01-02T03:04:05.000Z","level":"error","process":"a-0-0","message":"three\\nlines"}
        """,
        output.toString(UTF_8));
  }

  @Test
  void jsonPreservesAnyText() throws IOException {
    String message = "\",\"level\":\"info\"}\r\n\\ %s \0 größe";
    log(Map.of("DEDALUS_LOG_FORMAT", "JSON")).error(message);
    assertEquals(1, output.toString(UTF_8).lines().count());
    assertEquals(
        message, new ObjectMapper().readTree(output.toByteArray()).get("message").asText());
  }

  @Test
  void anUnknownValueIsRejected() {
    assertEquals(
        "DEDALUS_LOG_LEVEL is \"loud\", but must be one of info, warn, error",
        assertThrows(IllegalArgumentException.class, () -> log(Map.of("DEDALUS_LOG_LEVEL", "loud")))
            .getMessage());
  }

  private Log log(Map<String, String> environment) {
    PrintStream stream = new PrintStream(output, false, US_ASCII);
    return new StreamLog("a-0-0", environment, stream, () -> Instant.parse("2026-01-02T03:04:05Z"));
  }

  private static void writeEachLevel(Log log) {
    log.info("one");
    log.warn("two");
    log.error("three\nlines");
  }
}
