package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.testcluster.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Three members of a store of {@code src/test/peers}. */
final class PeerStore implements Servers {
  private static final Path SOURCES = SideBySide.ROOT.resolve("e2e/src/test/peers");
  private static final int MEMBERS = 3;

  private final Processes members = new Processes();
  private final Member leader;

  private record Member(Process process, int clientPort) {}

  private PeerStore(List<String> program, Path directory) throws IOException {
    Files.createDirectories(directory);
    List<Integer> ports = FreePorts.any(2 * MEMBERS);
    CompletableFuture<Member> elected = new CompletableFuture<>();
    for (int member = 0; member < MEMBERS; member++) {
      int clientPort = ports.get(MEMBERS + member);
      List<String> command = new ArrayList<>(program);
      command.addAll(List.of("" + member, "data-" + member, "" + clientPort));
      ports.subList(0, MEMBERS).forEach(port -> command.add("" + port));
      Member started = new Member(members.start(command, directory), clientPort);
      BufferedReader output = started.process().inputReader();
      Thread.startVirtualThread(
          () -> output.lines().filter("leader"::equals).forEach(_ -> elected.complete(started)));
    }
    try {
      leader = elected.orTimeout(2, TimeUnit.MINUTES).join();
    } catch (CompletionException noLeader) {
      members.close();
      throw noLeader;
    }
  }

  /** Builds and starts the store on Dragonboat. Needs Go. */
  static PeerStore dragonboat(Path directory) throws IOException, InterruptedException {
    String program = SideBySide.ROOT.resolve("e2e/target/dragonboat").toString();
    build("dragonboat", "go", "build", "-o", program, ".");
    return new PeerStore(List.of(program), directory);
  }

  /** Builds and starts the store on SOFAJRaft, with the garbage collector of our nodes. */
  static PeerStore sofaJRaft(Path directory) throws IOException, InterruptedException {
    String maven = SideBySide.ROOT.resolve("mvnw").toString();
    build("jraft", maven, "--quiet", "compile", "dependency:copy-dependencies");
    Path built = SOURCES.resolve("jraft/target");
    List<String> java = new ArrayList<>();
    java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(List.of("-XX:+UseSerialGC", "-XX:+UseTransparentHugePages", "-Xmx512m"));
    java.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-Dlogging.path=."));
    java.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-Djava.io.tmpdir=."));
    java.addAll(List.of("-cp", built + "/classes:" + built + "/dependency/*"));
    java.add("dev.dedalus.peers.Member");
    return new PeerStore(java, directory);
  }

  private static void build(String name, String... command)
      throws IOException, InterruptedException {
    var _ = SideBySide.output(Processes.launch(List.of(command), SOURCES.resolve(name)));
  }

  /** Connects to the leader. */
  StoreConnection connect(boolean isBatched) throws IOException {
    return new PeerConnection(leader.clientPort(), isBatched);
  }

  @Override
  public void runFor(Duration time) throws InterruptedException {
    assertFalse(leader.process().waitFor(time), "the leader has exited");
  }

  @Override
  public Processes measure() {
    members.measure();
    return members;
  }

  @Override
  public void close() {
    members.close();
  }
}
