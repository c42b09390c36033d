package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.S3Server;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This operator replaces that of an earlier release while a store serves clients. */
@Tag("slow-cluster-security")
@NeedsCluster(nodes = 3)
class OperatorUpgradeE2E {
  private static final String NAMESPACE = "operator-upgrade";
  private static final String NAME = "store";
  private static final String STORE =
      "program: {library: kv}\n  goals: {maxPods: 16}\n  access: {tls: {}}\n  ";
  private static final int CLIENTS = 2;
  private static final int KEYS_PER_STAGE = 20;
  private static final int TIMEOUT_SECONDS = 120;

  private final TestCluster cluster;
  private final InetSocketAddress hostPort;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private final NewKeys keys = new NewKeys();

  OperatorUpgradeE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.hostPort = cluster.hostPort();
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void noPodRestartsNoRequestFailsAndBackupsContinue(@TempDir Path directory) throws Exception {
    Release.THIRD.require();
    Charts charts = new Charts(cluster);
    try (S3Server server = S3Server.start(hostPort.getPort())) {
      startUnderRelease3(server);
      String before = planAndPods();

      try (RetryingClient http = client(directory.resolve("ca.crt"));
          Load writers = new Load(CLIENTS, 0, (_, _) -> keys.write(http))) {
        writers.awaitAnswers(KEYS_PER_STAGE);
        protocol.await("a backup by release 3", () -> backupImage().endsWith(Release.THIRD.tag()));
        // The Jobs of release 3 time out on the API server while new pods saturate the host.
        String failureOfRelease3 = protocol.status("backup.lastFailure");

        charts.installResources();
        charts.installOperator();
        String image = operatorImage();
        protocol.await("a backup with " + image, () -> backupImage().equals(image));
        store.awaitReady(NAME);
        protocol.awaitTlsReason("MutualTls");
        writers.awaitAnswers(KEYS_PER_STAGE);
        writers.stop();

        keys.requireAll(http, CLIENTS);
        assertEquals(List.of(), http.failures());
        assertEquals(failureOfRelease3, protocol.status("backup.lastFailure"));
      }
      assertEquals(before, planAndPods());
    }
  }

  /** The routers of release 4 find those of the next plan only through DNS. */
  @Test
  void aStoreOfRelease4KeepsItsPodsAndThenMigratesWithoutAFailure(@TempDir Path directory)
      throws Exception {
    Release.FOURTH.require();
    install(Release.FOURTH);
    String raft = "program: {library: raft}\n  access: {tls: {}}\n  goals: {maxPods: %d}";
    store.run(NAME, raft.formatted(4));
    protocol.awaitTlsReason("MutualTls");
    String before = planAndPods();
    try (RetryingClient http = client(directory.resolve("ca.crt"));
        Load writers = new Load(CLIENTS, 0, (_, _) -> keys.write(http))) {
      writers.awaitAnswers(KEYS_PER_STAGE);
      Charts charts = new Charts(cluster);
      charts.installResources();
      charts.installOperator();
      // Only the new operator knows of a later library revision.
      protocol.await(
          "the new operator",
          () -> !protocol.status("effective.availableLibraryRevision").isBlank());
      writers.awaitAnswers(KEYS_PER_STAGE);
      assertEquals(before, planAndPods());

      store.run(NAME, raft.formatted(7));
      assertEquals("1", protocol.status("cutover.attempt").strip());
      writers.awaitAnswers(KEYS_PER_STAGE);
      writers.stop();
      keys.requireAll(http, CLIENTS);
      assertEquals(List.of(), http.failures());
    }
  }

  @Test
  void aStoreOfRelease5KeepsItsPodsAndThenFollowsTheImage() throws Exception {
    Release.FIFTH.require();
    install(Release.FIFTH);
    String raft =
        "program: {library: raft}\n  goals: {autoscale: {minPods: 4, maxPods: 10}}"
            + "\n  durability: {whenDeleted: Delete}";
    store.run(NAME, raft);
    protocol.awaitTlsReason("MutualTls");
    store.fill(NAME);
    String before = planAndPods();

    Charts charts = new Charts(cluster);
    charts.installResources();
    charts.installOperator();
    protocol.await(
        "the new operator", () -> protocol.status("conditions").contains("newer node image"));
    store.awaitReady(NAME);
    assertTrue(protocol.status("conditions").contains("GoalMet"));
    assertEquals(
        "DedalusProtocol DedalusProtocol DedalusProtocol",
        store.field("pvc", "{.items[*].metadata.ownerReferences[*].kind}").strip());
    assertEquals(before, planAndPods());

    store.run(NAME, raft + "\n  plan: {nodeImage: Follow}");
    protocol.await(
        "reports of all pods", () -> !protocol.status("conditions").contains("newer node image"));
    store.requireAll(NAME);
  }

  /** Nodes of release 3 have no fence, and send their state only through the operator. */
  @Test
  void aStoreOnTheNodeImageOfRelease3Migrates() throws Exception {
    Release.THIRD.require();
    install(Release.THIRD);
    String raft = "program: {library: raft}\n  goals: {maxPods: %d}";
    store.run(NAME, raft.formatted(4));
    store.fill(NAME);
    String plan = store.activePlan(NAME);
    Charts charts = new Charts(cluster);
    charts.installResources();
    charts.installOperator();

    store.run(NAME, raft.formatted(7));

    assertNotEquals(plan, store.activePlan(NAME));
    assertEquals("0", protocol.status("cutover.attempt").strip());
    store.requireAll(NAME);
  }

  private void install(Release release) {
    Images.load(cluster);
    new Charts(cluster).installResources();
    release.installOperator(cluster);
    release.installResources(cluster);
    Namespaces.create(cluster, NAMESPACE);
  }

  private void startUnderRelease3(S3Server server) throws Exception {
    install(Release.THIRD);
    Map<String, String> credentials = server.environment();
    store.kubectl(
        "create",
        "secret",
        "generic",
        "s3",
        "--from-literal=accessKeyId=" + credentials.get("DEDALUS_S3_ACCESS_KEY_ID"),
        "--from-literal=secretAccessKey=" + credentials.get("DEDALUS_S3_SECRET_ACCESS_KEY"));
    // A backup that runs while the nodes start would fail.
    store.run(NAME, STORE);
    protocol.awaitTlsReason("MutualTls");
    store.run(
        NAME,
        STORE
            + """
            backup: {schedule: '* * * * *',
                destination: {url: 's3://%s/upgrade/', endpoint: 'http://%s:%d', secretName: s3}}
            """
                .formatted(S3Server.BUCKET, hostPort.getHostString(), hostPort.getPort()));
    int shards = Integer.parseInt(protocol.status("shards").strip());
    assertTrue(shards > 1, "shards: " + shards);
  }

  /** A changed template shows in its revision before any pod restarts. */
  private String planAndPods() {
    String revisions = "--output=jsonpath={.items[*].status.updateRevision}";
    return String.join(
        "\n",
        store.activePlan(NAME),
        store.kubectl("get", "statefulsets", revisions),
        protocol.incarnations());
  }

  private String operatorImage() {
    return cluster
        .kubectl(
            "get",
            "deployment/dedalus-operator",
            "--namespace=" + Charts.NAMESPACE,
            "--output=jsonpath={.spec.template.spec.containers[0].image}")
        .strip();
  }

  /** Returns the image that took the last backup, or an empty string. */
  private String backupImage() {
    String job = protocol.status("backup.lastSuccess.job").strip();
    String image = "--output=jsonpath={.spec.template.spec.containers[0].image}";
    return job.isEmpty()
        ? ""
        : store.kubectl("get", "job/" + job, "--ignore-not-found", image).strip();
  }

  /** The client trusts only the CA that release 3 has published. */
  private RetryingClient client(Path bundle) throws IOException {
    var _ = protocol.copyBundle(bundle);
    List<String> options =
        List.of(
            "--cacert",
            bundle.toString(),
            "--connect-to",
            "::" + protocol.serviceAddress(),
            "--max-time",
            String.valueOf(TIMEOUT_SECONDS + 5));
    return new RetryingClient(
        new CurlTransport(cluster, 1, options),
        List.of("https://" + protocol.host() + ":8080"),
        new Policy(TIMEOUT_SECONDS, 0, false, false));
  }
}
