package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Data directories and backups that commit c7210f8 wrote open with every key. Each was written by
 * running the sample of its name, sending one request for each key, taking the backup and killing
 * all processes. The files must never be regenerated.
 *
 * <p>Commit abb0351 wrote the files in the directory {@code 3} in the same way, with 100 keys and
 * the number of shards in their names. If the program survives a failure, one replica was frozen
 * after 50 keys. It lags in the data directory, and the backup omits it.
 */
@Timeout(900)
@Tag("slow-storage")
class ReleasedDataIT {
  static final Path FILES =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process/released");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  /** A library program, with the request that reads key N and the text that its reply contains. */
  enum Store {
    KV(5_000, "get", "{\"key\":\"k%d\"}"),
    LOCK(300, "acquire", "{\"lock\":\"k%d\",\"seconds\":1}"),
    LOG(300, "read", "{\"offset\":%d}"),
    TWOPC(300, "balance", "{\"account\":\"k%d\"}"),
    QUORUM_WRITE(100, "get", "{\"item\":\"k%d\"}");

    private final int keys;
    private final String request;
    private final String body;

    Store(int keys, String request, String body) {
      this.keys = keys;
      this.request = request;
      this.body = body;
    }

    String expected(int key) {
      return switch (this) {
        case KV -> "\"v" + key + "\"";
        case LOCK -> "\"busy\"";
        case LOG, QUORUM_WRITE ->
            '"'
                + Base64.getEncoder().encodeToString(("v" + key).getBytes(StandardCharsets.UTF_8))
                + '"';
        case TWOPC -> ":" + (key + 1) + "}";
      };
    }

    String program() {
      return name().toLowerCase(Locale.ROOT);
    }

    String sample() {
      return "crds/samples/" + program() + ".yaml";
    }
  }

  @ParameterizedTest
  @EnumSource(names = "QUORUM_WRITE", mode = EnumSource.Mode.EXCLUDE)
  void aDataDirectoryMigratesToTheLatestRevision(Store store) throws Exception {
    String data = unpack(store);
    Outcome verified = InProcess.run(temporary, "log", "verify", data);
    assertEquals(0, verified.status(), verified.toString());
    try (Running running = Running.start(temporary, "--data", data, store.sample())) {
      requireEveryKey(running, store);
      assertTrue(running.command().errors().contains("library revision has changed"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = "QUORUM_WRITE", mode = EnumSource.Mode.EXCLUDE)
  void aDataDirectoryRunsItsOwnPlanAndAdoptsTheLatestRevisionLive(Store store) throws Exception {
    String data = unpack(store);
    String plan = Files.copy(Path.of(data, "plan.json"), work.resolve("plan.json")).toString();
    try (Running running = Running.start(temporary, "--data", data, plan)) {
      requireEveryKey(running, store);
      CliProcess applied = CliProcess.run(temporary, "apply", store.sample());
      assertEquals(0, applied.status(), applied + running.command().errors());
      requireEveryKey(running, store);
    }
  }

  @ParameterizedTest
  @EnumSource(names = "QUORUM_WRITE", mode = EnumSource.Mode.EXCLUDE)
  void aBackupRestores(Store store) throws Exception {
    String backup = FILES.resolve(store.program() + ".backup").toString();
    String data = work.resolve("data").toString();
    try (Running running =
        Running.start(temporary, "--data", data, "--restore", backup, store.sample())) {
      requireEveryKey(running, store);
    }
  }

  /** The second start is an offline migration, whose plan must keep the stored shards. */
  @Test
  void aBackupRestoresIntoShards() throws Exception {
    String backup = FILES.resolve("kv.backup").toString();
    String data = work.resolve("data").toString();
    String steps =
        Files.writeString(
                work.resolve("steps.json"),
                """
                [{"rewrite": "sharding", "shards": 4},
                 {"rewrite": "shard-partitioning", "component": "replica", "partitions": 2}]
                """)
            .toString();
    String sample = Store.KV.sample();
    try (Running running =
        Running.start(temporary, "--data", data, "--restore", backup, "--steps", steps, sample)) {
      requireEveryKey(running, Store.KV);
    }
    try (Running running = Running.start(temporary, "--data", data, "--base", sample)) {
      requireEveryKey(running, Store.KV);
    }

    String verified = InProcess.run(temporary, "log", "verify", data).out();
    assertTrue(verified.contains("replica-1-0 (shards 0 to 3 of 4): intact"), verified);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          kv,           1, KV,           true
          kv,           4, KV,           true
          raft,         1, KV,           true
          raft,         4, KV,           true
          sharded-lock, 1, LOCK,         true
          sharded-lock, 4, LOCK,         true
          lock,         1, LOCK,         true
          log,          1, LOG,          true
          chain,        1, KV,           false
          chain,        4, KV,           false
          quorum-write, 1, QUORUM_WRITE, false
          twopc,        1, TWOPC,        false
          """)
  void dataOfTheThirdRevisionOpensWithEqualReplicas(
      String program, int shards, Store reads, boolean hasLog) throws Exception {
    String name = "3/" + program + "-" + shards;
    String sample = "crds/samples/" + program + ".yaml";
    unpack(name, work.resolve("data"));
    String[] migrating = {"--data", work + "/data", "--base", sample};
    String[] restoring = {
      "--data", work + "/copy", "--restore", FILES + "/" + name + ".backup", "--base", sample
    };
    for (String[] arguments : List.of(migrating, restoring)) {
      try (Running running = Running.start(temporary, arguments)) {
        requireKeys(running, reads, 100);
        assertEquals(
            hasLog,
            running.command().errors().contains("until the replicas agree"),
            running.command().errors());
        Outcome compared = InProcess.run(temporary, "compare", program);
        assertEquals(hasLog ? 0 : 3, compared.status(), compared.toString());
        assertEquals(hasLog, compared.out().contains(": 100 rows compared"), compared.toString());
      }
    }
  }

  private String unpack(Store store) throws IOException {
    Path data = work.resolve("data");
    unpack(store.program(), data);
    return data.toString();
  }

  /** Creates the released data directory of a library program. */
  static void unpack(String program, Path data) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(FILES.resolve(program + "-data.zip"));
        Stream<Path> entries = Files.walk(zip.getPath(""))) {
      for (Path entry : entries.toList()) {
        Files.copy(entry, data.resolve(entry.toString()));
      }
    }
  }

  private static void requireEveryKey(Running running, Store store) throws Exception {
    requireKeys(running, store, store.keys);
  }

  private static void requireKeys(Running running, Store store, int keys) throws Exception {
    URI uri = URI.create(running.url() + "/v1/requests/" + store.request + "?timeout=60s");
    try (HttpClient client = HttpClient.newHttpClient()) {
      List<String> replies =
          IntStream.range(0, keys)
              .mapToObj(key ->
                  HttpRequest.newBuilder(uri)
                      .header("Content-Type", "application/json")
                      .POST(HttpRequest.BodyPublishers.ofString(store.body.formatted(key)))
                      .build())
              .gather(
                  Gatherers.mapConcurrent(
                      32,
                      request ->
                          client
                              .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                              .join()
                              .body()))
              .toList();
      for (int key = 0; key < keys; key++) {
        assertTrue(replies.get(key).contains(store.expected(key)), key + ": " + replies.get(key));
      }
    }
  }
}
