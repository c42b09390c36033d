package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.plan.Plan;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A {@code kv} store of the released version adopts the latest library revision, and then changes
 * its number of pods under load, with only {@code maxPods} changed. Every key is read back after
 * each migration and from a restored backup. A second set of clients records a history, which must
 * be linearizable.
 *
 * <p>The properties are {@code -Dgrowth.keys=1000000}, {@code -Dgrowth.pods=9,24,48,9} and {@code
 * -Dgrowth.outstanding=60}. With {@code -Dgrowth.released=FILE}, that {@code dedalus} launcher of
 * commit c7210f8 writes the keys. Otherwise this build writes them, into a data directory of that
 * commit and with its plan.
 */
@Tag("slow-kills")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class ShardGrowthIT {
  private static final int KEYS = Integer.getInteger("growth.keys", 2_000);
  private static final int OUTSTANDING = Integer.getInteger("growth.outstanding", 60);
  private static final String RELEASED = System.getProperty("growth.released", "");
  private static final List<Integer> PODS =
      Arrays.stream(System.getProperty("growth.pods", "9,16,9").split(",", -1))
          .map(Integer::valueOf)
          .toList();

  /** The number of requests in flight while all keys are written or read. */
  private static final int BULK_OUTSTANDING = 2_000;

  private static final Duration IDEMPOTENCY_KEY_PERIOD = Duration.ofSeconds(2);
  private static final Duration MIGRATION_MAX = Duration.ofMinutes(30);

  @TempDir private Path temporary = Path.of("");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path work = Path.of("");

  private int port;

  @Test
  void aReleasedStoreGainsShardsAndLosesNothing() throws Exception {
    port = freePorts();
    Path data = work.resolve("data");
    String backup = work.resolve("kv.backup").toString();
    int shards;
    try (KnownKeysWorkload keys = new KnownKeysWorkload(router(), KEYS)) {
      try (Running running = startReleasedStore(data, keys)) {
        shards = migrateUnderLoad(running, data, keys);
        Outcome taken = InProcess.run(temporary, "backup", "kv", "-o", backup);
        assertTrue(taken.out().contains(" with " + shards + " shards"), taken.toString());
        stop(running.command());
      }
      Outcome verified = InProcess.run(temporary, "log", "verify", data.toString());
      assertTrue(verified.out().contains(" of " + shards + "): intact"), verified.toString());

      Path copy = work.resolve("copy");
      String manifest = manifest(PODS.getFirst());
      try (Running _ = start(copy, "--base", "--restore", backup, manifest)) {
        assertEquals(shards, plan(copy).placement().shards());
        keys.checkAll(BULK_OUTSTANDING);
      }
    }
  }

  /** Returns the first port of a block for the routers, which stays the same across restarts. */
  private static int freePorts() throws IOException {
    for (int first = 21_000; ; first += 100) {
      try (ServerSocket probe = new ServerSocket(first, 1, InetAddress.getLoopbackAddress())) {
        return probe.getLocalPort();
      } catch (BindException inUse) {
        // Try the next block. All blocks are below the ports that the system assigns.
      }
    }
  }

  /** Writes all keys with the released plan, and returns this build running that plan. */
  private Running startReleasedStore(Path data, KnownKeysWorkload keys) throws Exception {
    if (RELEASED.isEmpty()) {
      ReleasedDataIT.unpack("kv", data);
    } else {
      List<String> run =
          List.of(
              RELEASED,
              "run",
              "--output",
              "json",
              "--port",
              "" + port,
              "--data",
              data.toString(),
              manifest(PODS.getFirst()));
      try (CliProcess released = CliProcess.startOtherBuild(temporary, run)) {
        var _ = released.awaitLine("{\"protocol\"");
        keys.putAll(BULK_OUTSTANDING);
        stop(released);
      }
    }
    Path plan = Files.copy(data.resolve("plan.json"), work.resolve("released.json"));
    Running running = start(data, plan.toString());
    try {
      if (RELEASED.isEmpty()) {
        keys.putAll(BULK_OUTSTANDING);
      }
      return running;
    } catch (Exception | AssertionError failed) {
      running.close();
      throw failed;
    }
  }

  private Running start(Path data, String... arguments) throws IOException {
    return Running.start(
        temporary,
        Stream.concat(
                Stream.of("--port", "" + port, "--data", data.toString()), Arrays.stream(arguments))
            .toArray(String[]::new));
  }

  private static void stop(CliProcess command) throws InterruptedException {
    command.stop();
    assertEquals(0, command.status(), command.toString());
  }

  /**
   * Performs all migrations, of which the first adopts the revision. Returns the last shard count.
   */
  private int migrateUnderLoad(Running running, Path data, KnownKeysWorkload keys)
      throws Exception {
    int shards = 1;
    try (RetryingClient http = RetryingClient.local(List.of(port));
        SessionClient session = new SessionClient(router(), 1)) {
      RegisterWorkload history = history(http, session);
      for (int pods : PODS) {
        String before = describe(plan(data));
        try (Load _ = new Load(CheckedWorkload.CLIENTS, pods, history)) {
          String waits = migrate(running, keys, pods);
          try (Load _ = keys.start(OUTSTANDING)) {
            Outcome compared = InProcess.run(temporary, "compare", "kv");
            assertEquals(0, compared.status(), compared.toString());
          }
          System.out.printf("%,d keys, %s to %s: %s%n", KEYS, before, describe(plan(data)), waits);
        }
        assertTrue(plan(data).placement().shards() >= shards);
        shards = plan(data).placement().shards();
        keys.checkAll(BULK_OUTSTANDING);
      }
      System.out.println(history.check(work));
    }
    assertTrue(shards > 1, "no plan had several shards");
    return shards;
  }

  /**
   * Returns the workload that records the history. One of its clients sends idempotency keys, at a
   * limited rate: every new shard gets a copy of the stored replies, and the last plan has all
   * shards in one process.
   */
  private static RegisterWorkload history(RetryingClient http, SessionClient session) {
    return new RegisterWorkload((client, operation, fields) -> {
      if (client != 1) {
        return session.ask(client, operation, fields);
      }
      LockSupport.parkNanos(IDEMPOTENCY_KEY_PERIOD.toNanos());
      return RegisterWorkload.overHttp(http).ask(client, operation, fields);
    });
  }

  private InetSocketAddress router() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private String migrate(Running running, KnownKeysWorkload keys, int pods) throws Exception {
    long start = System.nanoTime();
    try (Load clients = keys.start(OUTSTANDING);
        CliProcess apply =
            CliProcess.start(temporary, "apply", "--output", "json", manifest(pods))) {
      assertEquals(0, apply.status(MIGRATION_MAX), apply + running.command().errors());
      long cutover = new ObjectMapper().readTree(apply.out()).path("waitedMillis").asLong();
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      // A request that has waited since the cutover counts only once it is answered.
      clients.stop();
      Load.Waits waits = clients.takeWaits();
      return "took %d s, cutover %,d ms, longest client wait %,d ms, %,d answers meanwhile"
          .formatted(seconds, cutover, waits.longestWaitMillis(), waits.answers());
    }
  }

  private String manifest(int pods) throws IOException {
    // The released build also reads this manifest, and does not know spec.access.from.
    String text =
        Files.readString(StoreSteps.sample())
            .replaceFirst("maxPods: \\d+", "maxPods: " + pods)
            .replaceFirst("  access: .*\n", "");
    return Files.writeString(work.resolve("kv-" + pods + ".yaml"), text).toString();
  }

  private static Plan plan(Path data) throws IOException {
    return PlanFile.read(data.resolve("plan.json"));
  }

  private static String describe(Plan plan) {
    return "%d pods with %d shards"
        .formatted(plan.placement().nodes().size() + plan.routers(), plan.placement().shards());
  }
}
