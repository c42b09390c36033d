package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.s3.BackupName;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.S3Server;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A sharded {@code kv} under load is backed up on schedule while a replica is down, and loses its
 * namespace. One manifest brings back every acknowledged key. The pods use mutual TLS, their
 * NetworkPolicies are enforced, the Jobs are limited to 100m CPU, and the object store is a real
 * server on the host.
 */
@Tag("slow-cluster-backups")
@NeedsCluster(nodes = 3)
class ScheduledBackupE2E {
  private static final String OLD = "backup-old";
  private static final String NEW = "backup-new";
  private static final String NAME = "store";
  private static final String PROTOCOL = "ded/" + NAME;
  private static final String BUCKET = "s3://" + S3Server.BUCKET + "/";
  private static final String LOCAL_VOLUMES = "durability: {storageClassName: local}\n  ";
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);
  private static final String RELAYED = "goes through the API server";
  private static final int KEYS_MAX = 600;
  private static final int LARGE_VALUES = 670;

  private final TestCluster cluster;
  private final KeyValues before;
  private final KeyValues after;
  private final InetSocketAddress hostPort;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private S3Server server;

  @TempDir private Path temporary = Path.of("");

  ScheduledBackupE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.before = new KeyValues(cluster, OLD);
    this.after = new KeyValues(cluster, NEW);
    this.hostPort = cluster.hostPort();
    this.server = S3Server.start(hostPort.getPort());
  }

  @BeforeEach
  void installTheOperator() {
    new Charts(cluster).prepare(OLD);
    Namespaces.create(cluster, NEW);
  }

  @AfterEach
  void deleteAll() {
    server.close();
    uncordon();
    cluster.kubectl("delete", "namespace", OLD, NEW, "--ignore-not-found", "--wait=false");
  }

  private void uncordon() {
    for (int node = 1; node <= cluster.nodes(); node++) {
      cluster.kubectl("uncordon", "node-" + node);
    }
  }

  @Test
  void oneManifestRestoresEveryKeyThatWasAcknowledgedBeforeTheBackup() throws Exception {
    apply(before, secret(secretKey()), protocol(16, LOCAL_VOLUMES));
    before.awaitReady(NAME);
    int shards = Integer.parseInt(before.field(PROTOCOL, "{.status.shards}").strip());
    assertTrue(shards > 1, "shards: " + shards);
    assertEquals("require", before.field(PROTOCOL, "{.status.tls.peers}").strip());

    int keys = backUpUnderLoadWithoutAReplica();

    JsonNode stored =
        new ObjectMapper().readTree(before.field(PROTOCOL, "{.status.backup.lastSuccess}"));
    assertEquals("[\"replica[1]\"]", stored.path("omittedNodes").toString());
    assertEquals(
        server.get(stored.path("url").asText().substring(BUCKET.length())).length,
        stored.path("bytes").asInt());
    assertEquals("", warnings(before, "BackupFailed").strip());
    assertNothingRelayed(before);
    cluster.kubectl("delete", "namespace", OLD, "--timeout=280s");
    uncordon();

    // By itself, this manifest would have one shard.
    apply(
        after,
        secret(secretKey()),
        protocol(9, LOCAL_VOLUMES + withLittleCpu(restore("latest", "kv/"))));
    awaitField(after, "{.status.restore.completed}", "Z");
    after.awaitReady(NAME);
    assertEquals("", warnings(after, "RestoreFailed").strip());
    assertEquals(String.valueOf(shards), after.field(PROTOCOL, "{.status.shards}").strip());
    assertEquals(List.of(), missingKeys(keys));

    // The replica that the backup omits has been rebuilt, and can stand in for another.
    takeDown(after, "replica", 0, "");
    assertEquals(List.of(), missingKeys(keys));
  }

  /** The backup is of the third library revision, has four shards, and omits a replica. */
  @Test
  void aRestoreUnderAnotherProgramAlignsTheReplicasFirst() throws Exception {
    Path file =
        Repository.ROOT.resolve(
            "cli/src/test/resources/dev/dedalus/cli/process/released/3/kv-4.backup");
    try (BackupArchive backup = BackupArchive.open(file, "the backup")) {
      server.put(
          "kv/"
              + new BackupName(
                  backup.contents().taken(),
                  backup.contents().id(),
                  Optional.empty(),
                  Optional.empty()),
          Files.readAllBytes(file));
    }
    apply(after, secret(secretKey()), protocol(9, restore("latest", "kv/")));
    awaitField(after, "{.status.restore.completed}", "Z");
    after.awaitReady(NAME);
    assertTrue(after.field(PROTOCOL, "{.status.restore.alignment}").contains("omitted replica[1]"));
    // The Job that asks for the alignment ends with this reason, which is no failure of the
    // restore.
    assertFalse(warnings(after, "RestoreFailed").contains("backoff limit"));
    assertEquals(List.of(), missingKeys(100));

    String restored = after.activePlan(NAME);
    apply(after, protocol(9, "parameters: {retention: 16}\n  " + restore("latest", "kv/")));
    await(() -> !after.activePlan(NAME).equals(restored), () -> after.field(PROTOCOL, "{.status}"));
    after.awaitReady(NAME);
    assertEquals(List.of(), missingKeys(100));
    assertTrue(
        new Plugin(cluster, NEW).run("compare", NAME).contains("replica.data: 100 rows compared"));
  }

  /** Returns the number of keys that were acknowledged before the first backup was scheduled. */
  private int backUpUnderLoadWithoutAReplica() throws Exception {
    AtomicBoolean writing = new AtomicBoolean(true);
    FutureTask<Void> load = new FutureTask<>(() -> write(writing));
    Thread.ofPlatform().daemon().start(load);
    try {
      awaitWrites(load, 100);
      takeDown(before, "replica", 1, ",apps.kubernetes.io/pod-index=0");
      awaitWrites(load, acknowledged.get() + 100);
      int keys = Math.min(acknowledged.get(), KEYS_MAX);
      apply(before, protocol(16, LOCAL_VOLUMES + withLittleCpu(backup("* * * * *", "kv/"))));
      awaitField(before, "{.status.backup.lastSuccess.id}", "b");
      awaitWrites(load, acknowledged.get() + 10);
      return keys;
    } finally {
      writing.set(false);
      var _ = load.get();
    }
  }

  @Test
  void everyFailureOfTheStoreHasAClearStatusAndLosesNothing() throws Exception {
    // The schedule is never due during the test, so the test decides when a backup starts.
    apply(before, secret("wrong"), protocol(9, backup("0 0 29 2 *", "kv/")));
    before.awaitReady(NAME);
    before.fill(NAME);
    backUpNow("denied");
    awaitField(before, "{.status.backup.lastFailure.message}", "check the credentials");
    assertTrue(warnings(before, "BackupFailed").contains("answered 403"));

    server.close();
    backUpNow("unreachable");
    awaitField(before, "{.status.backup.lastFailure.message}", "no valid response from");
    assertEquals("", success(before, "id"));

    server = S3Server.start(hostPort.getPort());
    apply(before, secret(secretKey()));
    backUpNow("stored");
    awaitField(before, "{.status.backup.lastSuccess.id}", "b");
    before.requireAll(NAME);
    String id = success(before, "id");
    String key = success(before, "url").substring(BUCKET.length());
    cluster.kubectl("delete", "namespace", OLD, "--timeout=280s");

    byte[] intact = server.get(key);
    server.put(key, Arrays.copyOf(intact, intact.length / 2));
    apply(after, secret(secretKey()), protocol(9, restore(id, "kv/")));
    awaitField(after, "{.status.restore.lastFailure.message}", "is not a backup, or is incomplete");
    assertTrue(warnings(after, "RestoreFailed").contains(key));
    assertEquals(
        "False",
        after.field(PROTOCOL, "{.status.conditions[?(@.type==\"Ready\")].status}").strip());

    server.put(key, intact);
    awaitField(after, "{.status.restore.completed}", "Z");
    after.awaitReady(NAME);
    after.requireAll(NAME);
  }

  /** An egress policy for the Jobs that forgets the data port. */
  @Test
  void aBackupWhoseDirectConnectionsAreBlockedIsRelayedAndSaysSo() throws Exception {
    String policy =
        """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: no-data-port}
        spec:
          podSelector: {matchLabels: {dedalus.dev/backup-of: %s}}
          policyTypes: [Egress]
          egress:
          - ports:
            - {protocol: UDP}
            - {protocol: TCP, port: 1, endPort: 7400}
            - {protocol: TCP, port: 7402, endPort: 65535}
        """
            .formatted(NAME);
    apply(before, secret(secretKey()), policy, protocol(9, backup("0 0 29 2 *", "kv/")));
    before.awaitReady(NAME);
    before.fill(NAME);
    backUpNow("relayed");
    awaitField(before, "{.status.backup.lastSuccess.id}", "b");
    String log = before.kubectl("logs", "job/relayed");
    assertTrue(log.contains(RELAYED), log);
  }

  /** A Job logs a warning for each node whose data does not travel directly. */
  private static void assertNothingRelayed(KeyValues store) {
    String logs = jobLogs(store);
    assertTrue(logs.contains("\"id\""), logs);
    assertFalse(logs.contains(RELAYED), logs);
  }

  /** Reads the Job's log throughout the restore, because the Job does not outlive it. */
  private void awaitDirectRestore() {
    await(
        () -> {
          String logs = jobLogs(after);
          assertFalse(logs.contains(RELAYED), logs);
          return after.field(PROTOCOL, "{.status.restore.completed}").contains("Z");
        },
        () -> after.field(PROTOCOL, "{.status}"));
  }

  private static String jobLogs(KeyValues store) {
    String jobs = "--selector=dedalus.dev/backup-of=" + NAME;
    return store.kubectl("logs", jobs, "--tail=-1", "--ignore-errors");
  }

  /** Prints the figures of docs/reference/performance.md. All replicas are in the backup. */
  @Test
  void aBackupOfAGigabyteFitsTheJobsMemoryLimit() throws Exception {
    Namespaces.useOptimizingJit(cluster, OLD);
    Namespaces.useOptimizingJit(cluster, NEW);
    String large =
        "durability: {size: 8Gi}\n  components: {replica: {resources: {limits: {memory: 4Gi}}}}\n  ";
    apply(before, secret(secretKey()), protocol(9, large + backup("0 0 29 2 *", "large/")));
    before.awaitReady(NAME);
    try (PortForward router = PortForward.open(cluster, OLD, NAME, 8080)) {
      for (int key = 0; key < LARGE_VALUES; key++) {
        String fields = "{\"key\":\"k%d\",\"value\":\"%s\"}".formatted(key, largeValue(key));
        assertTrue(router.postFields("/v1/requests/put", fields).contains("stored"));
      }
    }

    measure(
        "backup",
        () -> {
          backUpNow("large");
          awaitField(before, "{.status.backup.lastSuccess.id}", "b");
        });
    long bytes = Long.parseLong(success(before, "bytes"));
    System.err.printf("the backup has %,d bytes%n", bytes);
    assertTrue(bytes > 1_000_000_000L);
    assertNothingRelayed(before);
    cluster.kubectl("delete", "namespace", OLD, "--timeout=280s");

    apply(after, secret(secretKey()), protocol(9, large + restore("latest", "large/")));
    measure("restore", this::awaitDirectRestore);
    after.awaitReady(NAME);
    try (PortForward router = PortForward.open(cluster, NEW, NAME, 8080)) {
      for (int key = 0; key < LARGE_VALUES; key++) {
        String reply = router.postFields("/v1/requests/get", after.get().formatted(key));
        assertTrue(reply.contains("\"" + largeValue(key) + "\""), "key " + key);
      }
    }
  }

  /** Returns a megabyte of text that compresses by only a quarter. */
  private static String largeValue(int key) {
    byte[] random = new byte[750_000];
    new SplittableRandom(key).nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  private static void measure(String task, Runnable action) {
    long start = System.nanoTime();
    try (PeakMemory job = new PeakMemory("BackupMain " + task.toUpperCase(Locale.ROOT));
        PeakMemory operator = new PeakMemory("-jar /app/quarkus-run.jar")) {
      action.run();
      System.err.printf(
          "%s: %d s, peak memory of the Job %d MiB, and of the operator %d MiB%n",
          task,
          Duration.ofNanos(System.nanoTime() - start).toSeconds(),
          job.mebibytes(),
          operator.mebibytes());
    }
  }

  private String secretKey() {
    return Objects.requireNonNull(server.environment().get("DEDALUS_S3_SECRET_ACCESS_KEY"));
  }

  private String secret(String secretKey) {
    return """
    apiVersion: v1
    kind: Secret
    metadata: {name: s3}
    stringData: {accessKeyId: "%s", secretAccessKey: "%s"}
    """
        .formatted(server.environment().get("DEDALUS_S3_ACCESS_KEY_ID"), secretKey);
  }

  private static String protocol(int pods, String more) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: %s}
    spec:
      program: {library: kv}
      workload: {transport: Binary}
      goals: {maxPods: %d}
      access: {from: [{podSelector: {matchLabels: {app: client}}}]}
      %s
    """
        .formatted(NAME, pods, more);
  }

  private String storage(String directory) {
    return "{url: '%s%s', endpoint: 'http://%s:%d', secretName: s3}"
        .formatted(BUCKET, directory, hostPort.getHostString(), hostPort.getPort());
  }

  private String backup(String schedule, String directory) {
    return "backup: {schedule: '%s', destination: %s, retention: {count: 3}}"
        .formatted(schedule, storage(directory));
  }

  private String restore(String backup, String directory) {
    return "restore: {backup: %s, source: %s}".formatted(backup, storage(directory));
  }

  /** Limits the Jobs of a {@link #backup} or a {@link #restore} to a tenth of a core. */
  private static String withLittleCpu(String field) {
    return field.substring(0, field.length() - 1) + ", resources: {limits: {cpu: 100m}}}";
  }

  private void apply(KeyValues store, String... documents) throws IOException {
    Path file = Files.writeString(temporary.resolve("all.yaml"), String.join("---\n", documents));
    store.kubectl("apply", "--filename", file.toString());
  }

  private void backUpNow(String job) {
    before.kubectl("wait", "--for=create", "cronjob/" + NAME + "-backup", "--timeout=120s");
    before.kubectl("create", "job", job, "--from=cronjob/" + NAME + "-backup");
  }

  /** Deletes pods of a logical node. Their volumes are on a cordoned host, so they stay pending. */
  private void takeDown(KeyValues store, String component, int instance, String moreLabels) {
    String selector =
        "--selector=dedalus.dev/component=%s,dedalus.dev/instance=%d%s"
            .formatted(component, instance, moreLabels);
    String hosts =
        store.kubectl("get", "pods", selector, "--output=jsonpath={.items[*].spec.nodeName}");
    assertFalse(hosts.isBlank(), selector);
    for (String host : hosts.strip().split(" ", -1)) {
      cluster.kubectl("cordon", host);
    }
    for (String pod :
        store.kubectl("get", "pods", selector, "--output=name").strip().split("\n", -1)) {
      store.kubectl("delete", pod);
    }
  }

  private static String success(KeyValues store, String field) {
    return store.field(PROTOCOL, "{.status.backup.lastSuccess." + field + "}").strip();
  }

  private static String warnings(KeyValues store, String reason) {
    return store.kubectl(
        "get",
        "events",
        "--field-selector=type=Warning,reason=" + reason,
        "--output=jsonpath={.items[*].message}");
  }

  /** Waits until a field of the protocol contains a text. */
  private static void awaitField(KeyValues store, String jsonPath, String text) {
    await(
        () -> store.field(PROTOCOL, jsonPath).contains(text),
        () ->
            jsonPath
                + " lacks "
                + text
                + ": "
                + store.field(PROTOCOL, "{.status}")
                + "\n"
                + store.kubectl("get", "jobs,pods", "--output=wide"));
  }

  private void awaitWrites(FutureTask<Void> load, int count) {
    await(() -> acknowledged.get() >= count || load.isDone(), () -> "writes: " + acknowledged);
  }

  private static void await(BooleanSupplier condition, Supplier<String> failure) {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - deadline < 0, failure);
      LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
    }
  }

  /** Writes the keys in order, and then again and again with the same values. */
  private @Nullable Void write(AtomicBoolean writing) throws Exception {
    while (writing.get()) {
      try (PortForward router = PortForward.open(cluster, OLD, NAME, 8080)) {
        while (writing.get()) {
          String reply =
              router.postFields(
                  "/v1/requests/put", before.put().formatted(acknowledged.get() % KEYS_MAX));
          assertTrue(reply.contains("stored"), reply);
          acknowledged.incrementAndGet();
        }
      } catch (IOException unanswered) {
        // The write is not acknowledged, so it is repeated over a new connection.
      }
    }
    return null;
  }

  private List<Integer> missingKeys(int keys) throws Exception {
    List<Integer> missing = new ArrayList<>();
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    for (int key = 0; key < keys; ) {
      try (PortForward router = PortForward.open(cluster, NEW, NAME, 8080)) {
        for (; key < keys; key++) {
          String reply = router.postFields("/v1/requests/get", after.get().formatted(key));
          if (!reply.contains(after.found().formatted(key))) {
            missing.add(key);
          }
        }
      } catch (IOException unanswered) {
        if (System.nanoTime() - deadline > 0) {
          throw unanswered;
        }
      }
    }
    return missing;
  }
}
