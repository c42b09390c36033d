package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Raft store under the commands and accidents that could lose its data, or hide an outage. */
@Tag("slow-cluster-administration")
@NeedsCluster(nodes = 3)
class AdministrationE2E {
  private static final String NAMESPACE = "administration";
  private static final String NAME = "store";
  private static final String SPEC =
      "program: {library: raft}\n  goals: {maxPods: 4}\n  durability: {whenDeleted: Delete}";
  private static final String NODES = "--selector=dedalus.dev/role=node";
  private static final String RESTART = "pods: {podTemplate: {annotations: {restart: once}}}";
  private static final List<String> ACTIONS =
      List.of(
          "delete statefulsets --cascade=background",
          "delete statefulsets --cascade=foreground",
          "delete statefulsets --cascade=orphan",
          "delete dedplan --cascade=background",
          "delete pods",
          "delete pdb,networkpolicies",
          "hibernated: true",
          "hibernated: false",
          "paused: true",
          "paused: false",
          "parameters: {unknown: 1}",
          "parameters: null",
          "durability: {whenDeleted: Retain}",
          "durability: {size: 2Gi}",
          RESTART);

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;

  AdministrationE2E(TestCluster cluster) {
    cluster.require(Capability.FAULTS);
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @BeforeEach
  void fillAStore() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run(NAME, SPEC);
    store.fill(NAME);
  }

  @AfterEach
  void deleteTheNamespace() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void dataSurvivesRandomSequences() throws Exception {
    for (int seed = 0; seed < 3; seed++) {
      List<String> actions = new ArrayList<>(ACTIONS);
      Collections.shuffle(actions, new Random(seed));
      for (String action : actions) {
        if (action.startsWith("delete")) {
          store.kubectl((action + " --all --wait=false").split(" ", -1));
        } else {
          edit(action);
        }
      }
      edit("hibernated: false, paused: false, parameters: null");
      store.awaitReady(NAME);
      store.requireAll(NAME);
    }
  }

  @Test
  void deletedClaimsStopNoPodAndTheirLossMustBeAccepted() throws Exception {
    String pods = protocol.incarnations();
    store.kubectl("delete", "pvc", "--all", "--wait=false");
    awaitReason("Degraded", "VolumeTerminating");
    edit("hibernated: true");
    assertTrue(awaitReason("Stalled", "VolumeTerminating").contains("does not hibernate"));
    assertEquals(pods, protocol.incarnations());
    store.requireAll(NAME);

    edit("hibernated: false");
    store.kubectl("delete", "pods", NODES);
    protocol.await("three loss IDs", () -> lossIds().split(",", -1).length == 3);
    assertEquals("0", protocol.status("components[0].ready").strip());
    edit("durability: {acceptDataLoss: [" + lossIds() + "]}");
    store.awaitReady(NAME);
    store.fill(NAME);
  }

  @Test
  void noNodeStartsEmptyWhileItsRecordAndTheOperatorAreMissing() throws Exception {
    String old = store.field("pod/store-server-0-0", "{.metadata.uid}");
    Charts charts = new Charts(cluster);
    charts.scaleOperator(0);
    try {
      store.kubectl("delete", "configmaps", "--selector=dedalus.dev/volumes");
      store.kubectl("delete", "pvc,pods", NODES, "--wait=false");
      protocol.await(
          "a new pod that waits",
          () -> {
            String pods =
                store.kubectl(
                    "get",
                    "pods",
                    NODES,
                    "--field-selector=status.phase=Running",
                    "--output=jsonpath={.items[*].metadata.uid}");
            return pods.strip().split(" ", -1).length == 3
                && !pods.contains(old.strip())
                && store
                    .kubectl("logs", "store-server-0-0")
                    .contains("waiting for the volume record");
          });
    } finally {
      charts.scaleOperator(1);
    }
    protocol.await("three loss IDs", () -> lossIds().split(",", -1).length == 3);
    awaitReason("Stalled", "DataLost");
  }

  @Test
  void theSurvivorOfALostQuorumBecomesABackup(@TempDir Path directory) throws Exception {
    String lost = "--selector=dedalus.dev/instance in (1,2)";
    store.kubectl("delete", "pvc,pods", lost, "--wait=false");
    assertTrue(awaitReason("Stalled", "QuorumLost").contains("--from-survivor"));
    Plugin plugin = new Plugin(cluster, NAMESPACE);
    String backup = directory.resolve("store.backup").toString();
    String taken = plugin.run("backup", NAME, "--from-survivor", "-o", backup, "--output", "json");
    edit("hibernated: true");
    awaitReason("Hibernated", "Hibernated");
    store.apply(
        "copy",
        SPEC
            + "\n  restore: {backup: '"
            + new ObjectMapper().readTree(taken).path("id").asText()
            + "'}");
    store.await("ded/copy", "{.status.activePlan}");
    plugin.run("restore", "copy", backup);
    store.awaitReady("copy");
    store.requireAll("copy");

    // The operator refuses the identity of the original while the copy runs.
    String original = store.field("ded/" + NAME, "{.metadata.uid}").strip();
    String own = store.field("ded/copy", "{.metadata.uid}").strip();
    store.kubectl("annotate", "ded/copy", "dedalus.dev/deployment=" + original);
    store.kubectl("patch", "ded/copy", "--type=merge", "--patch=spec: {" + RESTART + "}");
    awaitInCopy("ready pods belong to deployment " + own);
    store.requireAll("copy");

    // After a hibernation, the volumes themselves refuse it.
    store.kubectl("patch", "ded/copy", "--type=merge", "--patch=spec: {hibernated: true}");
    store.kubectl(
        "wait", "--for=delete", "pods", "-l", "dedalus.dev/protocol=copy", "--timeout=3m");
    store.kubectl("patch", "ded/copy", "--type=merge", "--patch=spec: {hibernated: false}");
    awaitInCopy("belongs to deployment " + own + ", but this node");
  }

  private void awaitInCopy(String text) throws Exception {
    protocol.await(text, () -> store.field("ded/copy", "{.status}").contains(text));
  }

  @Test
  void partitionsShowInTheStatusAndDelayRestarts() throws Exception {
    String pods = store.kubectl("get", "pods", NODES, "--output=jsonpath={.items[*].metadata.uid}");
    cluster.faults().cut(1, 2);
    cluster.faults().cut(1, 3);
    try {
      protocol.await(
          "an isolated pod", () -> protocol.status("conditions").contains("cannot reach a quorum"));
      store.await("pdb/store-server-nodes", "{.status.disruptionsAllowed}=0");
      cluster.faults().cut(2, 3);
      awaitReason("Ready", "QuorumUnreachable");
      edit("components: {server: {podTemplate: {annotations: {restart: once}}}}");
      assertTrue(awaitReason("Reconciling", "RollingOut").contains("quorum"));
      assertEquals(
          pods, store.kubectl("get", "pods", NODES, "--output=jsonpath={.items[*].metadata.uid}"));
    } finally {
      cluster.faults().heal(1, 2);
      cluster.faults().heal(1, 3);
      cluster.faults().heal(2, 3);
    }
    store.awaitReady(NAME);
    store.requireAll(NAME);
  }

  @Test
  void anUpdateWithOneRouterFailsNoRequestAndNoFailoverMakesTheStatusFlap() throws Exception {
    NewKeys keys = new NewKeys();
    try (RetryingClient http =
            new RetryingClient(
                new CurlTransport(cluster, 1, List.of("--max-time", "65")),
                List.of("http://" + protocol.serviceAddress()),
                new Policy(60, 0, false, false));
        Load writers = new Load(2, 0, (_, _) -> keys.write(http))) {
      writers.awaitAnswers(5);
      edit(RESTART);
      store.awaitReady(NAME);
      writers.awaitAnswers(20);
      writers.stop();
      keys.requireAll(http, 2);
      assertEquals(List.of(), http.failures());
    }
    List<String> events =
        List.of(
            store
                .kubectl(
                    "get",
                    "events",
                    "--field-selector=involvedObject.kind=DedalusProtocol",
                    "--output=jsonpath={.items[*].reason}")
                .strip()
                .split(" ", -1));
    assertEquals(2, Collections.frequency(events, "Ready"), events::toString);
    assertTrue(
        Collections.disjoint(events, List.of("PodsIsolated", "QuorumUnreachable")),
        events::toString);
  }

  /** Merges fields into the spec, and waits until the operator has seen them. */
  private void edit(String fields) {
    String generation =
        store.kubectl(
            "patch",
            "ded/" + NAME,
            "--type=merge",
            "--patch=spec: {" + fields + "}",
            "--output=jsonpath={.metadata.generation}");
    store.await("ded/" + NAME, "{.status.observedGeneration}=" + generation.strip());
  }

  private String awaitReason(String type, String reason) {
    String condition = "conditions[?(@.type==\"" + type + "\")]";
    store.await("ded/" + NAME, "{.status." + condition + ".reason}=" + reason);
    return protocol.status(condition + ".message");
  }

  private String lossIds() {
    return Pattern.compile("\"[0-9a-f]+\"")
        .matcher(awaitReason("Stalled", "DataLost"))
        .results()
        .map(id -> id.group())
        .distinct()
        .collect(Collectors.joining(","));
  }
}
