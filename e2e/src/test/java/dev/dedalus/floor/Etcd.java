package dev.dedalus.floor;

import dev.dedalus.testcluster.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members of etcd and their clients. The programs are those of the test cluster. */
final class Etcd {
  private static final Path PROGRAMS =
      Path.of(Optional.ofNullable(System.getenv("TESTCLUSTER_BIN")).orElse("cluster/target/bin"));
  private static final int MEMBERS = 3;

  private Etcd() {}

  /** Whether its programs are there. */
  static boolean isBuilt() {
    return Files.isExecutable(PROGRAMS.resolve("etcdload"));
  }

  /**
   * Keeps requests outstanding for a while, and then measures as long as it is told to.
   *
   * @param forced whether members force to disk what they keep
   * @param workload its reads are linearizable gets, and the other requests are puts
   */
  static Figures run(
      boolean forced, StoreLoad.Workload workload, Duration warmup, Duration measured)
      throws IOException {
    Path data = Files.createTempDirectory("etcd");
    List<Integer> ports = FreePorts.any(2 * MEMBERS);
    String clients =
        ports.subList(0, MEMBERS).stream().map(Etcd::address).collect(Collectors.joining(","));
    try (Processes members = new Processes();
        Processes load = new Processes()) {
      for (int i = 0; i < MEMBERS; i++) {
        members.start(member(i, ports, data, forced));
      }
      List<String> command = new ArrayList<>();
      command.addAll(List.of(PROGRAMS.resolve("etcdload").toString(), clients));
      command.addAll(List.of("" + workload.outstanding(), "" + LibraryBench.CONNECTIONS));
      command.addAll(List.of("" + warmup.toSeconds(), "" + measured.toSeconds()));
      command.addAll(List.of("" + workload.readPercent(), "" + workload.valueBytes()));
      BufferedReader output = load.start(command).inputReader();
      line(output);
      members.measure();
      String[] counted = line(output).split(" ", -1);
      return members.figures(
          Long.parseLong(counted[0]),
          measured.toMillis() / 1e3,
          Long.parseLong(counted[1]),
          Long.parseLong(counted[2]));
    } finally {
      delete(data);
    }
  }

  private static List<String> member(int number, List<Integer> ports, Path data, boolean forced) {
    String client = address(ports.get(number));
    String peer = address(ports.get(MEMBERS + number));
    String all =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> "member-" + i + "=" + address(ports.get(MEMBERS + i)))
            .collect(Collectors.joining(","));
    return List.of(
        PROGRAMS.resolve("tc").toString(),
        "etcd",
        "--name=member-" + number,
        "--data-dir=" + data.resolve("" + number),
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=" + all,
        "--unsafe-no-fsync=" + !forced,
        "--log-level=fatal");
  }

  private static String address(int port) {
    return "http://127.0.0.1:" + port;
  }

  private static String line(BufferedReader output) throws IOException {
    return Objects.requireNonNull(output.readLine(), "the clients of etcd have ended");
  }

  private static void delete(Path folder) throws IOException {
    List<Path> files;
    try (var found = Files.walk(folder)) {
      files = found.toList();
    }
    for (Path file : files.reversed()) {
      Files.deleteIfExists(file);
    }
  }
}
