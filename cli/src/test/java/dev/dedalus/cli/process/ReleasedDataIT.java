package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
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
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The data directories and backups that the releases wrote for library programs open with every
 * key. The files must never be regenerated.
 *
 * <p>The directory of a recording is its library revision, and its name ends with its number of
 * shards. Revisions 1 to 6 come from the commands of the commits c7210f8, 6b98201, abb0351,
 * aa1b089, a7cf218 and 6277b9f4. Each command ran its own sample with {@code --base}, with a
 * sharding step, or with the best plan, and got one request for each of 100 keys. If the program
 * survives a failure, one replica was frozen after 50 keys, so it lags in the data directory. Then
 * all processes were frozen, and the directory was copied. The backup was taken after they had
 * resumed, while clients wrote another key.
 *
 * <p>Two sets differ. The backups of revision 3 omit the frozen replica. The recordings without a
 * directory are of revision 1, and have more keys and no frozen replica.
 */
@Timeout(900)
@Tag("slow-released-data")
class ReleasedDataIT {
  static final Path FILES =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process/released");

  private static final String RECORDINGS =
      """
      kv lock log twopc 1/chain-1 1/quorum-write-1
      2/chain-1 2/kv-1 2/lock-1 2/log-1 2/quorum-write-1 2/twopc-1
      3/chain-1 3/chain-4 3/kv-1 3/kv-4 3/lock-1 3/log-1 3/quorum-write-1 3/raft-1 3/raft-4
      3/sharded-lock-1 3/sharded-lock-4 3/twopc-1
      4/kv-4 4/lock-1 4/log-1 4/raft-4 4/sharded-lock-1 4/store-4
      5/kv-1 5/lock-1 5/log-1 5/queue-4 5/raft-1 5/sharded-lock-1 5/store-1 5/twopc-1
      6/chain-4 6/kv-1 6/kv-4 6/lock-1 6/log-1 6/queue-1 6/quorum-write-1 6/raft-4
      6/sharded-lock-4 6/store-1 6/store-4 6/twopc-1
      """;
  private static final String POSTPONED = "runs its stored plan";
  private static final Pattern COMPARED = Pattern.compile(": ([\\d,]+) rows compared");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  /** A data directory and a backup, by their path without its ending. */
  record Recording(String name, int revision, String program, int shards, int keys) {
    static Recording of(String name) {
      int slash = name.indexOf('/');
      if (slash < 0) {
        return new Recording(name, 1, name, 1, name.equals("kv") ? 5_000 : 300);
      }
      int dash = name.lastIndexOf('-');
      return new Recording(
          name,
          Integer.parseInt(name.substring(0, slash)),
          name.substring(slash + 1, dash),
          Integer.parseInt(name.substring(dash + 1)),
          100);
    }

    String sample() {
      return "crds/samples/" + program + ".yaml";
    }

    String backup() {
      return FILES.resolve(name + ".backup").toString();
    }

    boolean hasLog() {
      return !List.of("chain", "quorum-write", "twopc").contains(program);
    }

    boolean hasLaggingLog() {
      return hasLog() && name.contains("/");
    }

    Read read(int key) {
      String value = "\"v" + key + '"';
      String bytes =
          '"'
              + Base64.getEncoder().encodeToString(("v" + key).getBytes(StandardCharsets.UTF_8))
              + '"';
      return switch (program) {
        case "kv", "raft", "chain" -> new Read("get", "{'key':'k%d'}", value);
        case "lock", "sharded-lock" ->
            new Read("acquire", "{'lock':'k%d','seconds':1}", "\"busy\"");
        case "log" -> new Read("read", "{'offset':%d}", bytes);
        case "quorum-write" -> new Read("get", "{'item':'k%d'}", bytes);
        case "queue" -> new Read("take", "{'queue':'k%d','timeout':3600000}", value);
        case "store" -> new Read("get", "{'bucket':'k%d','key':'k'}", value);
        case "twopc" -> new Read("balance", "{'account':'k%d'}", ":" + (key + 1) + "}");
        default -> throw new AssertionError(program);
      };
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** A request for one key, and a text that its reply contains. */
  record Read(String request, String body, String expected) {}

  /** Returns all recordings, or those that the pattern {@code -Dreleased.only} finds. */
  static Stream<Recording> recordings() {
    return Pattern.compile("\\s+")
        .splitAsStream(RECORDINGS)
        .filter(Pattern.compile(System.getProperty("released.only", "")).asPredicate())
        .map(Recording::of);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aDataDirectoryMigratesToTheLatestRevision(Recording recording) throws Exception {
    String data = unpack(recording);
    Outcome verified = InProcess.run(temporary, "log", "verify", data);
    assertEquals(0, verified.status(), verified.toString());
    Plan stored = plan();

    try (Running running = Running.start(temporary, "--data", data, "--base", recording.sample())) {
      requireLatestRevision(running, recording);
      String errors = running.command().errors();
      if (recording.hasLaggingLog() && !stored.programText().equals(plan().programText())) {
        assertTrue(errors.contains("until the replicas agree"), errors);
      }
    }
  }

  /**
   * The manifest has the recorded pod limit, which is too low for some of the latest programs. Each
   * revision has one program on Paxos and one other.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "lock",
        "twopc",
        "2/kv-1",
        "2/chain-1",
        "3/kv-4",
        "3/raft-4",
        "4/lock-1",
        "4/store-4",
        "5/log-1",
        "5/queue-4",
        "6/sharded-lock-4",
        "6/store-4"
      })
  void aDataDirectoryOpensWithAManifestThatNamesItsRevision(String name) throws Exception {
    Recording recording = Recording.of(name);
    String data = unpack(recording);
    Plan stored = plan();
    int pods = stored.goals().maxPods().orElseThrow();
    String manifest = manifest(recording, pods);
    boolean fits = latestProgram(recording).placement().nodes().size() < pods;

    try (Running running = Running.start(temporary, "--data", data, manifest)) {
      if (fits) {
        requireLatestRevision(running, recording);
      } else {
        String errors = running.command().errors();
        assertTrue(errors.contains(POSTPONED) && errors.contains("maxPods"), errors);
        assertEquals(stored.hash(), plan().hash());
        requireEveryKey(running, recording);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aBackupRestores(Recording recording) throws Exception {
    String[] arguments = {
      "--data", work + "/data", "--restore", recording.backup(), "--base", recording.sample()
    };
    try (Running running = Running.start(temporary, arguments)) {
      requireLatestRevision(running, recording);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "lock", "log", "twopc", "2/kv-1", "4/lock-1", "6/kv-4"})
  void aDataDirectoryRunsItsOwnPlanAndAdoptsTheLatestRevisionLive(String name) throws Exception {
    Recording recording = Recording.of(name);
    String data = unpack(recording);
    String manifest = manifest(recording, plan().goals().maxPods().orElseThrow());
    String own = Files.copy(Path.of(data, "plan.json"), work.resolve("plan.json")).toString();
    try (Running running = Running.start(temporary, "--data", data, own)) {
      requireEveryKey(running, recording);

      CliProcess applied = CliProcess.run(temporary, "apply", manifest);

      assertEquals(0, applied.status(), applied + running.command().errors());
      requireLatestRevision(running, recording);
    }
  }

  @Test
  void aPostponedUpgradeProceedsLiveWithAHigherPodLimit() throws Exception {
    Recording recording = Recording.of("3/sharded-lock-4");
    String data = unpack(recording);
    String stored = plan().hash();
    try (Running running = Running.start(temporary, "--data", data, manifest(recording, 8))) {
      assertEquals(stored, plan().hash());

      CliProcess applied = CliProcess.run(temporary, "apply", manifest(recording, 9));

      assertEquals(0, applied.status(), applied + running.command().errors());
      assertEquals(latestProgram(recording).programText(), plan().programText());
      assertEquals(recording.shards(), plan().placement().shards());
      requireEveryKey(running, recording);
    }
  }

  @Test
  void aNodeThatHasLostItsDataRecoversBeforeTheUpgrade() throws Exception {
    Recording recording = Recording.of("5/store-1");
    String data = unpack(recording);
    String stored = plan().hash();
    Files.move(Path.of(data, "nodes/server-2-0"), work.resolve("lost"));
    String manifest = manifest(recording, plan().goals().maxPods().orElseThrow());

    try (Running running = Running.start(temporary, "--data", data, manifest)) {
      String errors = running.command().errors();
      assertTrue(errors.contains(POSTPONED) && errors.contains("server-2-0 has lost"), errors);
      assertEquals(stored, plan().hash());
      requireEveryKey(running, recording);

      CliProcess applied = CliProcess.run(temporary, "apply", manifest);

      assertEquals(0, applied.status(), applied + running.command().errors());
      assertEquals(latestProgram(recording).programText(), plan().programText());
      requireEveryKey(running, recording);
    }
  }

  @Test
  void aBackupRestoresIntoItsOwnPlanIfThePodLimitIsTooLow() throws Exception {
    Recording recording = Recording.of("3/kv-4");
    String[] arguments = {
      "--data", work + "/data", "--restore", recording.backup(), manifest(recording, 8)
    };
    try (Running running = Running.start(temporary, arguments)) {
      assertTrue(running.command().errors().contains(POSTPONED), running.command().errors());
      requireEveryKey(running, recording);
    }
  }

  /** The second start is an offline migration, whose plan must keep the stored shards. */
  @Test
  void aBackupRestoresIntoShards() throws Exception {
    Recording kv = Recording.of("kv");
    String data = work.resolve("data").toString();
    String steps =
        Files.writeString(
                work.resolve("steps.json"),
                """
                [{"rewrite": "sharding", "shards": 4},
                 {"rewrite": "shard-partitioning", "component": "replica", "partitions": 2}]
                """)
            .toString();
    try (Running running =
        Running.start(
            temporary, "--data", data, "--restore", kv.backup(), "--steps", steps, kv.sample())) {
      requireEveryKey(running, kv);
    }
    try (Running running = Running.start(temporary, "--data", data, "--base", kv.sample())) {
      requireEveryKey(running, kv);
    }

    String verified = InProcess.run(temporary, "log", "verify", data).out();
    assertTrue(verified.contains("replica-1-0 (shards 0 to 3 of 4): intact"), verified);
  }

  private String unpack(Recording recording) throws IOException {
    Path data = work.resolve("data");
    unpack(recording.name(), data);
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

  private Plan plan() throws IOException {
    return PlanFile.read(work.resolve("data/plan.json"));
  }

  /** Writes the sample with the recording's revision and a pod limit, and returns its path. */
  private String manifest(Recording recording, int pods) throws IOException {
    String library = "library: " + recording.program();
    String text =
        Files.readString(CliProcess.ROOT.resolve(recording.sample()))
            .replace(library, library + ", libraryRevision: " + recording.revision())
            .replaceFirst("maxPods: \\d+", "maxPods: " + pods);
    return Files.writeString(work.resolve("manifest.yaml"), text).toString();
  }

  private static Plan latestProgram(Recording recording) throws Exception {
    Inputs inputs =
        InputReader.read(CliProcess.ROOT.resolve(recording.sample()), Map.of())
            .inputs()
            .orElseThrow();
    return Plan.unestimated(inputs.program(), inputs.workload(), inputs.goals());
  }

  private void requireLatestRevision(Running running, Recording recording) throws Exception {
    Plan plan = plan();
    assertFalse(running.command().errors().contains(POSTPONED), running.command().errors());
    assertEquals(latestProgram(recording).programText(), plan.programText());
    assertEquals(recording.shards(), plan.placement().shards());
    requireEveryKey(running, recording);
    if (recording.hasLog()) {
      Outcome compared = InProcess.run(temporary, "compare", recording.program());
      assertEquals(0, compared.status(), compared.toString());
      assertTrue(
          COMPARED
              .matcher(compared.out())
              .results()
              .anyMatch(
                  rows -> Integer.parseInt(rows.group(1).replace(",", "")) >= recording.keys()),
          compared.toString());
    }
  }

  private static void requireEveryKey(Running running, Recording recording) {
    if (recording.program().equals("twopc")) {
      // In 5/twopc-1, a participant has yet to learn the last decision, so its account is busy.
      running
          .command()
          .await(
              () -> readAll(running, recording).stream().noneMatch(reply -> reply.contains("busy")),
              "the last decision");
    }
    List<String> replies = readAll(running, recording);
    for (int key = 0; key < recording.keys(); key++) {
      String reply = replies.get(key);
      assertTrue(reply.contains(recording.read(key).expected()), key + ": " + reply);
    }
  }

  private static List<String> readAll(Running running, Recording recording) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return IntStream.range(0, recording.keys())
          .mapToObj(key -> request(running, recording.read(key), key))
          .gather(
              Gatherers.mapConcurrent(
                  32,
                  request ->
                      client
                          .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                          .join()
                          .body()))
          .toList();
    }
  }

  private static HttpRequest request(Running running, Read read, int key) {
    return HttpRequest.newBuilder(
            URI.create(running.url() + "/v1/requests/" + read.request() + "?timeout=60s"))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(read.body().formatted(key).replace('\'', '"')))
        .build();
  }
}
