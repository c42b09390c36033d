package dev.dedalus.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class JavaCommandTest {
  /** Benchmarks run local processes, and their results must also hold for pods. */
  @Test
  void localProcessesHaveTheCompilerAndNettyOptionsOfTheImage() throws IOException {
    assertEquals(
        tuning(Files.readAllLines(Path.of("../dist/images/node.args"))),
        tuning(new JavaCommand(1, InetAddress.getLoopbackAddress(), true).of("Main", List.of())));
  }

  private static List<String> tuning(List<String> options) {
    return options.stream()
        .filter(option -> option.matches("(-XX:\\w*(Inline|Unroll|Compile)|-Dio\\.netty).*"))
        .toList();
  }
}
