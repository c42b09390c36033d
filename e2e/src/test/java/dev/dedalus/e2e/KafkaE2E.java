package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.load.KafkaProgram;
import dev.dedalus.load.KafkaRecords;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A protocol gets a joint gate by an edit, changes its leader behind it, and loses it again. */
@Tag("slow-cluster-corpus")
@NeedsCluster(nodes = 3)
@Timeout(1_800)
class KafkaE2E {
  private static final String NAMESPACE = "kafka";
  private static final String NAME = "kafka";
  private static final String EVERY_HOST = "--selector=kubernetes.io/hostname";
  private static final int BASE_PODS = 5;

  /** The controller, a router, and a coordinator and two partitions for each of three brokers. */
  private static final int JOINT_PODS = 11;

  private static final int CLIENTS = 2;
  private static final int ANSWERS = 50;

  private final TestCluster cluster;
  private final KeyValues protocol;

  KafkaE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    this.protocol = new KeyValues(cluster, NAMESPACE);
  }

  @BeforeEach
  void installTheOperator() {
    new Charts(cluster).prepare(NAMESPACE);
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void everyRecordSurvivesAJointPlanAndALeaderChange() throws Exception {
    String program = KafkaProgram.text(Repository.ROOT);
    protocol.kubectl("create", "configmap", NAME, "--from-literal=kafka.ded=" + program);
    protocol.run(NAME, spec(BASE_PODS));
    try (RetryingClient http = client()) {
      KafkaRecords records = new KafkaRecords(http);
      try (Load load = new Load(CLIENTS, 0, records)) {
        load.awaitAnswers(ANSWERS);
        scale(JOINT_PODS, load);
        changeLeader(http, records, load);
        scale(BASE_PODS, load);
      }
      assertEquals(KafkaProgram.STATE_AFTER_FAILOVER, query("state"));
      System.err.printf("fetched %d records: %s%n", records.requireAll(), http.summary());
    }
  }

  private void scale(int pods, Load load) throws Exception {
    String plan = protocol.activePlan(NAME);
    protocol.apply(NAME, spec(pods));
    // On a busy host, starting eleven pods can outlast the limit of awaitReady.
    while (protocol.activePlan(NAME).equals(plan)) {
      load.awaitAnswers(ANSWERS);
    }
    protocol.awaitReady(NAME);
    String steps = protocol.field("dedalusplan/" + protocol.activePlan(NAME), "{.spec.plan.steps}");
    assertEquals(pods == JOINT_PODS, steps.contains("joint-decoupling"), steps);
    load.awaitAnswers(ANSWERS);
    System.err.printf(
        "cutover to %d pods: %s%nbrokers that have missed a sweep: %s%n",
        pods, protocol.field("ded/" + NAME, "{.status.cutover}"), query("missed"));
  }

  /** Without TLS, because the handshakes among sixteen pods time out on two busy cores. */
  private static String spec(int pods) {
    return """
    program: {configMapRef: {name: kafka, key: kafka.ded}}
      workload:
        requests:
          - {name: produce, share: 0.8, payloadBytes: 100}
          - {name: fetch, share: 0.2, payloadBytes: 16}
      goals: {maxPods: %d}
      tls: {peers: Disabled}
    """
        .formatted(pods);
  }

  /** Deletes a partition of the leader, and keeps its replacement pending until the failover. */
  private void changeLeader(RetryingClient http, KafkaRecords records, Load load) throws Exception {
    List<String> partitions =
        protocol
            .kubectl(
                "get",
                "pods",
                "--selector=" + ObjectLabels.PART + "=broker," + ObjectLabels.INSTANCE + "=0",
                "--output=name")
            .lines()
            .toList();
    assertEquals(2, partitions.size(), partitions.toString());
    cluster.kubectl("cordon", EVERY_HOST);
    try {
      protocol.kubectl("delete", partitions.getLast());
      KafkaProgram.enableEvictions(http);
      records.produceToAllKeys();
      load.awaitAnswers(ANSWERS);
    } finally {
      cluster.kubectl("uncordon", EVERY_HOST);
    }
    Readiness.await(cluster, NAMESPACE, partitions.getLast());
    protocol.awaitReady(NAME);
    load.awaitAnswers(ANSWERS);
    assertEquals(KafkaProgram.STATE_AFTER_FAILOVER, query("state"));
  }

  private String query(String table) throws Exception {
    return new Plugin(cluster, NAMESPACE).run("query", NAME, table, "--output", "json").strip();
  }

  private RetryingClient client() {
    return new RetryingClient(
        new CurlTransport(cluster, 1, List.of("--max-time", "15")),
        List.of("http://" + protocol.field("service/" + NAME, "{.spec.clusterIP}") + ":8080"),
        new RetryingClient.Policy(10, 100, true, false));
  }
}
