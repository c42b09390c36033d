package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.TestCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** {@code kubectl dedalus}, and other commands of a clone. */
record Plugin(TestCluster cluster, String namespace) {
  private static final int LINES_MAX = 1_000;

  /** Runs the plugin; its output. */
  String run(String... arguments) throws IOException, InterruptedException {
    return run(words(arguments));
  }

  /** Returns the command line of the plugin. */
  List<String> words(String... arguments) {
    List<String> words =
        new ArrayList<>(List.of(Repository.ROOT.resolve("kubectl-dedalus").toString()));
    words.addAll(List.of(arguments));
    words.addAll(
        List.of("--namespace", namespace, "--kubeconfig", cluster.kubeconfig().toString()));
    return words;
  }

  /** Runs the plugin until a line of its output has a text, which must be among the first. */
  void runUntil(String text, String... arguments) throws IOException {
    Process process =
        new ProcessBuilder(words(arguments))
            .directory(Repository.ROOT.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      assertTrue(lines.lines().limit(LINES_MAX).anyMatch(line -> line.contains(text)), text);
    } finally {
      process.destroy();
    }
  }

  /** Runs a command, which must succeed; its output. */
  static String run(List<String> words) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(words)
            .directory(Repository.ROOT.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), words + ": " + output);
    return output;
  }
}
