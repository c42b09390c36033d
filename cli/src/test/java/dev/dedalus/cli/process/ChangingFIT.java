package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import dev.dedalus.load.Load;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A running {@code kv} goes from {@code f: 1} to 2 and back under load, and loses nothing. */
@Tag("slow-kills")
@Timeout(1_200)
class ChangingFIT {
  private static final int KEYS = 2_000;
  private static final int OUTSTANDING = 60;

  /** More commands than the other nodes retain for a stopped replica. */
  private static final int BEYOND_RETENTION = 10_000;

  private static final Duration MIGRATION_MAX = Duration.ofMinutes(8);

  @TempDir private Path temporary = Path.of("");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path work = Path.of("");

  @Test
  void aStoreGrowsToleratesTwoFailuresAndShrinksAgain() throws Exception {
    String data = work.resolve("data").toString();
    try (Running running = Running.start(temporary, "--data", data, manifest(1));
        KnownKeysWorkload keys = new KnownKeysWorkload(running.router(), KEYS);
        SessionClient session = new SessionClient(running.router(), 1)) {
      keys.putAll(OUTSTANDING);
      RegisterWorkload history = new RegisterWorkload(session);
      try (Load _ = new Load(CheckedWorkload.CLIENTS, 1, history);
          Load clients = keys.start(OUTSTANDING)) {
        apply(running, clients, 2);
        failTwoAcceptors(running, clients);

        // Two replicas that the next migration retains lack these commands.
        List<String> remaining = List.of("replica-0-0", "replica-1-0");
        running.signal("STOP", remaining);
        clients.awaitAnswers(BEYOND_RETENTION);
        running.signal("CONT", remaining);
        apply(running, clients, 1);

        long position = stored("replica-0-0", "paxos::at");
        running.command().await(() -> stored("acceptor-0-0", "paxos::base") > position, "trimming");
      }
      keys.checkAll(OUTSTANDING);
      System.out.println(history.check(work));
      running.command().stop();
      assertEquals(0, running.command().status());
    }

    try (CliProcess offline = CliProcess.start(temporary, "run", "--data", data, manifest(2))) {
      assertEquals(1, offline.status());
      assertTrue(offline.errors().contains("only a live migration"), offline.errors());
    }
  }

  /** The acceptors are frozen first, because {@code run} restarts a killed process at once. */
  private static void failTwoAcceptors(Running running, Load clients) throws Exception {
    List<String> old = List.of("acceptor-0-0", "acceptor-1-0");
    var _ = clients.takeWaits();
    running.signal("STOP", old);
    clients.awaitAnswers(KEYS);
    running.signal("KILL", old);
    clients.awaitAnswers(KEYS);
    System.out.printf(
        "two acceptors down: longest client wait %,d ms%n",
        clients.takeWaits().longestWaitMillis());
    for (String name : old) {
      assertTrue(running.awaitAgain(name, 1, "stops").isPresent(), running.command().errors());
    }
  }

  private void apply(Running running, Load clients, int f) throws Exception {
    var _ = clients.takeWaits();
    try (CliProcess apply = CliProcess.start(temporary, "apply", "--output", "json", manifest(f))) {
      assertEquals(0, apply.status(MIGRATION_MAX), apply + running.command().errors());
      long cutover = new ObjectMapper().readTree(apply.out()).path("waitedMillis").asLong();
      clients.awaitAnswers(KEYS);
      System.out.printf(
          "to f = %d: cutover %,d ms, longest client wait %,d ms%n",
          f, cutover, clients.takeWaits().longestWaitMillis());
    }
  }

  /** Returns the current value of a node's register. */
  private long stored(String node, String relation) {
    Path file = work.resolve("kv.backup");
    Outcome taken = InProcess.run(temporary, "backup", "kv", "--all-nodes", "-o", file.toString());
    assertEquals(0, taken.status(), taken.toString());
    try (BackupFile backup = BackupFile.open(file)) {
      var rows = Objects.requireNonNull(backup.log(node).rows().get(relation));
      return ((Value.IntValue) rows.iterator().next().get(0)).value();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns a manifest with just enough pods for the nodes and one router. */
  private String manifest(int f) throws IOException {
    String text =
        Files.readString(StoreSteps.sample())
            .replace("{f: 1}", "{f: " + f + ", retention: 1}")
            .replaceFirst("maxPods: \\d+", "maxPods: " + (5 * f + 4));
    return Files.writeString(work.resolve("kv-" + f + ".yaml"), text).toString();
  }
}
