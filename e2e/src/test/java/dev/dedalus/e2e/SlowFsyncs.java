package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.operator.build.ObjectLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Delays each fsync of the nodes of a protocol, by tracing their processes with strace. */
record SlowFsyncs(Process tracer) implements AutoCloseable {
  private static final int DELAY_MICROS = 40_000;

  static SlowFsyncs of(KeyValues namespace, String protocol) throws IOException {
    List<String> uids =
        namespace
            .kubectl(
                "get",
                "pods",
                "--selector=app.kubernetes.io/instance=" + protocol + "," + ObjectLabels.PART,
                "--output=jsonpath={range .items[*]}{.metadata.uid}{'\\n'}{end}")
            .lines()
            .toList();
    List<String> nodes =
        ProcessHandle.allProcesses()
            .filter(process -> process.info().command().orElse("").endsWith("/java"))
            .filter(process -> uids.stream().anyMatch(controlGroups(process)::contains))
            .map(process -> "--attach=" + process.pid())
            .toList();
    assertEquals(uids.size(), nodes.size());
    List<String> words = new ArrayList<>(List.of("strace", "-f", "-qq", "--output=/dev/null"));
    words.addAll(List.of("--trace=fdatasync", "--inject=fdatasync:delay_exit=" + DELAY_MICROS));
    words.addAll(nodes);
    return new SlowFsyncs(
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start());
  }

  /** The path of a container's control group includes the UID of its pod. */
  private static String controlGroups(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"));
    } catch (IOException exited) {
      return "";
    }
  }

  @Override
  public void close() {
    tracer.destroy();
  }
}
