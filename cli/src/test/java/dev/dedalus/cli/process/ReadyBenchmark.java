package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.node.NodeMain;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long a node's process takes until it is ready, and how much memory it has then: with the
 * image's arguments for a container of 512 MiB, without a class cache, with one at a random
 * address, and with one as the image maps it. Needs Linux.
 */
class ReadyBenchmark {
  private static final int ROUNDS = 7;
  private static final int METRICS_MILLIS_MAX = 5_000;

  private final ClassCaches caches = ClassCaches.made();
  private final Path folder;

  private record Start(double seconds, double residentMiB, double privateMiB) {}

  ReadyBenchmark(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void theCacheOfClassesMakesAStartShorter() throws Exception {
    Start plain = median("-Xshare:auto");
    String cache = "-XX:AOTCache=" + caches.createNodeCache();
    Start relocated = median(cache, "-XX:ArchiveRelocationMode=1");
    Start cached = median(cache);
    for (Start start : List.of(plain, relocated, cached)) {
      System.err.printf(
          Locale.ROOT,
          "ready after %.2f s, %.0f MiB resident, %.0f MiB private%n",
          start.seconds(),
          start.residentMiB(),
          start.privateMiB());
    }
    assertTrue(cached.seconds() < plain.seconds());
    assertTrue(cached.privateMiB() < relocated.privateMiB());
  }

  private Start median(String... options) throws IOException, InterruptedException {
    List<Start> starts = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      starts.add(start(command(options)));
    }
    starts.sort(Comparator.comparingDouble(Start::seconds));
    return starts.get(ROUNDS / 2);
  }

  private List<String> command(String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(CliProcess.java().getFirst()));
    words.add("-XX:MaxRAM=512m");
    words.addAll(Files.readAllLines(CliProcess.ROOT.resolve("dist/images/node.args")));
    words.remove("-cp CLASSPATH");
    words.addAll(List.of(options));
    words.addAll(List.of("-cp", caches.classPath(), NodeMain.class.getName()));
    words.addAll(List.of("--plan", ClassCaches.PLAN.toString(), "--node", "leader-0-0"));
    Path addresses = Files.writeString(folder.resolve("addresses.json"), "{}");
    words.addAll(
        List.of("--addresses", addresses.toString(), "--copy-port", "0", "--control-port", "0"));
    words.addAll(List.of("--data", Files.createTempDirectory(folder, "data").toString()));
    return words;
  }

  /** The memory that is not a file's clean pages, which all pods of a host share. */
  private static double privateMiB(Process node) throws IOException {
    String line =
        Files.readAllLines(Path.of("/proc/" + node.pid() + "/smaps_rollup")).stream()
            .filter(candidate -> candidate.startsWith("Anonymous:"))
            .findFirst()
            .orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
  }

  private static Start start(List<String> command) throws IOException, InterruptedException {
    long before = System.nanoTime();
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      int port =
          node.inputReader()
              .lines()
              .flatMap(line -> PortAnnouncement.read(line).stream())
              .findFirst()
              .orElseThrow()
              .healthPort();
      InetSocketAddress health = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
      while (!Readiness.ask(health).ready()) {
        assertTrue(node.isAlive());
      }
      double seconds = (System.nanoTime() - before) / 1e9;
      double resident =
          MetricsText.ask(health, METRICS_MILLIS_MAX).sum("process_resident_memory_bytes");
      return new Start(seconds, resident / (1 << 20), privateMiB(node));
    } finally {
      node.destroyForcibly().waitFor();
    }
  }
}
