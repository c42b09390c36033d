package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.Samples;
import dev.dedalus.operator.ShardedStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Evaluates the NetworkPolicies of a protocol for pairs of its pods, as a network plugin does. */
class TransferPoliciesTest {
  private static final String STORE = "program: {library: kv}";
  private static final String STORAGE =
      "{url: 's3://backups/kv/', endpoint: 'https://s3.example.com', secretName: s3}";
  private static final Map<String, String> JOB = Map.of(ObjectLabels.BACKUP_OF, "shop");

  private static Blueprint blueprint(String spec) {
    return Samples.blueprint(ShardedStore.manifest(spec));
  }

  private static Blueprint successor(Blueprint plan) {
    return new Blueprint(
        plan.namespace(),
        plan.protocol(),
        plan.owner(),
        plan.plan(),
        plan.spec(),
        plan.platform(),
        "0123456789ab");
  }

  /** Returns the labels of the pods of the first StatefulSet whose name contains a word. */
  private static Map<String, String> pod(Blueprint plan, String word) {
    return DesiredObjects.of(plan).stream()
        .filter(object -> object instanceof StatefulSet)
        .filter(object -> object.getMetadata().getName().contains(word))
        .map(set -> ((StatefulSet) set).getSpec().getTemplate().getMetadata().getLabels())
        .findFirst()
        .orElseThrow();
  }

  private static boolean allows(
      List<HasMetadata> objects, Map<String, String> from, Map<String, String> to, int port) {
    NetworkPolicyPort wanted = NetworkPolicies.port("TCP", port);
    List<NetworkPolicy> leaving = selecting(objects, from, "Egress");
    List<NetworkPolicy> arriving = selecting(objects, to, "Ingress");
    return (leaving.isEmpty()
            || leaving.stream()
                .flatMap(policy -> policy.getSpec().getEgress().stream())
                .anyMatch(rule -> rule.getPorts().contains(wanted) && has(rule.getTo(), to)))
        && (arriving.isEmpty()
            || arriving.stream()
                .flatMap(policy -> policy.getSpec().getIngress().stream())
                .anyMatch(rule -> rule.getPorts().contains(wanted) && has(rule.getFrom(), from)));
  }

  private static List<NetworkPolicy> selecting(
      List<HasMetadata> objects, Map<String, String> pod, String type) {
    return objects.stream()
        .filter(NetworkPolicy.class::isInstance)
        .map(NetworkPolicy.class::cast)
        .filter(policy -> policy.getSpec().getPolicyTypes().contains(type))
        .filter(policy -> selects(policy.getSpec().getPodSelector(), pod))
        .toList();
  }

  private static boolean has(List<NetworkPolicyPeer> peers, Map<String, String> pod) {
    return peers.isEmpty() || peers.stream().anyMatch(peer -> selects(peer.getPodSelector(), pod));
  }

  private static boolean selects(LabelSelector selector, Map<String, String> pod) {
    return pod.entrySet().containsAll(selector.getMatchLabels().entrySet())
        && selector.getMatchExpressions().stream().allMatch(one -> holds(one, pod));
  }

  private static boolean holds(LabelSelectorRequirement requirement, Map<String, String> pod) {
    String value = pod.get(requirement.getKey());
    return requirement.getOperator().equals("DoesNotExist")
        ? value == null
        : value != null && requirement.getValues().contains(value);
  }

  @Test
  void onlyNewNodesReachOldNodesAndOnlyDuringTheMigration() {
    Blueprint now = blueprint(STORE);
    Blueprint next = successor(now);
    Map<String, String> old = pod(now, "replica");
    Map<String, String> target = pod(next, "replica");
    List<HasMetadata> during = DesiredObjects.during(now, next, MigrationStage.NODES, "");
    assertTrue(allows(during, target, old, Ports.DATA));
    assertFalse(allows(during, old, target, Ports.DATA));
    assertFalse(allows(during, old, old, Ports.DATA));
    assertFalse(allows(during, pod(next, "router"), old, Ports.DATA));
    assertFalse(allows(during, JOB, old, Ports.DATA));
    assertFalse(allows(DesiredObjects.of(next), target, old, Ports.DATA));
  }

  @Test
  void oldRoutersReachNewRoutersAlsoAfterTheCommit() {
    Blueprint now = Samples.blueprint(ShardedStore.manifest(ShardedStore.PROGRAM));
    Blueprint next = successor(now);
    for (List<HasMetadata> objects :
        List.of(
            DesiredObjects.during(now, next, MigrationStage.ROUTERS, ""),
            DesiredObjects.of(next))) {
      assertTrue(allows(objects, pod(now, "router"), pod(next, "router"), Ports.PEERS));
    }
  }

  /** Both programs have a part named {@code replica}, with different peers. */
  @Test
  void aPolicyOfBothPlansAllowsTheChannelsOfBoth() {
    Blueprint now = blueprint("program: {library: twopc}");
    Blueprint next = successor(blueprint(STORE));
    List<HasMetadata> during = DesiredObjects.during(now, next, MigrationStage.NODES, "");
    assertTrue(allows(during, pod(now, "coordinator"), pod(now, "router"), Ports.PEERS));
    assertTrue(allows(during, pod(next, "replica"), pod(next, "router"), Ports.PEERS));
    assertFalse(
        allows(DesiredObjects.of(now), pod(next, "router"), pod(next, "proposer"), Ports.PEERS));
    assertTrue(allows(during, pod(next, "router"), pod(next, "proposer"), Ports.PEERS));
  }

  @Test
  void aJobsConnectionsGoTowardsTheData() {
    String backup = ", backup: {schedule: '0 3 * * *', destination: " + STORAGE + "}";
    Blueprint saved = blueprint(STORE + backup);
    Map<String, String> node = pod(saved, "replica");
    assertTrue(allows(DesiredObjects.of(saved), JOB, node, Ports.DATA));
    assertFalse(allows(DesiredObjects.of(saved), JOB, node, Ports.PEERS));
    assertFalse(allows(DesiredObjects.of(saved), node, JOB, Ports.DATA));

    Blueprint restored = blueprint(STORE + ", restore: {backup: latest, source: " + STORAGE + "}");
    assertTrue(allows(DesiredObjects.of(restored), node, JOB, Ports.DATA));
    assertFalse(allows(DesiredObjects.of(restored), JOB, node, Ports.DATA));
    assertFalse(allows(DesiredObjects.of(restored), Map.of(), JOB, Ports.DATA));

    assertEquals(
        List.of(), TransferPolicies.ofJobs(blueprint(STORE + backup + ", tls: {peers: Disabled}")));
  }

  @Test
  void aMeshCarriesTheTransferThroughItsTunnel() {
    Blueprint now = blueprint(STORE + ", mesh: {namespace: linkerd, tunnelPorts: [4143]}");
    Blueprint next = successor(now);
    List<HasMetadata> policies = List.copyOf(TransferPolicies.ofMigration(now, next));
    assertTrue(allows(policies, pod(next, "replica"), pod(now, "replica"), 4143));
    assertEquals(Ports.DATA, PeerService.of(now).getSpec().getPorts().getLast().getPort());
  }
}
