package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Protocols that an earlier release has started, and an upgrade of only the two charts. No test has
 * more than 17 pods at a time, because two cores cannot start more within their timeouts.
 */
@Tag("slow-cluster-upgrades")
@NeedsCluster(nodes = 3)
class UpgradeE2E {
  private static final String NAMESPACE = "upgrade";
  private static final int KEYS_PER_STAGE = 10;

  private final TestCluster cluster;
  private final List<UpgradedStore> stores = new ArrayList<>();
  private final List<Load> writers = new ArrayList<>();

  UpgradeE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
  }

  @AfterEach
  void deleteAll() {
    try {
      stopWriters();
    } finally {
      stores.forEach(UpgradedStore::close);
      Namespaces.delete(cluster, NAMESPACE);
    }
  }

  @Test
  void aShardedStoreFollowsUnderLoadAndStateInMemoryIsLeftAlone() throws Exception {
    Release.SIXTH.prepare(cluster, NAMESPACE);
    UpgradedStore store = start("store", NewKeys.inBuckets());
    UpgradedStore memory = start("memory", new NewKeys());
    assertNotEquals("1", store.protocol.status("shards"));
    String inMemory = memory.planAndPods();

    upgradeUnderLoad(store);

    memory.awaitUpgrade("StateInMemory");
    assertEquals(inMemory, memory.planAndPods());
  }

  /** With two routers, the rolling update leaves the client nothing to retry either. */
  @Test
  void anOpenProtocolIsClosedUnderLoadWithoutAFailedRequest(@TempDir Path folder) throws Exception {
    Release.SIXTH.prepare(cluster, NAMESPACE);
    UpgradedStore open = start("open", new NewKeys());
    upgradeUnderLoad(open);
    assertEquals("True", open.condition("Open", "status"));
    String pods = open.planAndPods();

    writers.add(open.startWriter());
    awaitWrites();
    open.useBinding(folder);
    awaitWrites();
    open.protocol.patch("{\"access\":{\"anonymous\":null}}");
    open.protocol.await(
        "the end of anonymous access", () -> open.condition("Open", "status").equals("False"));
    awaitWrites();
    stopWriters();

    open.requireKeys();
    assertEquals(List.of(), open.http.failures());
    assertEquals(pods, open.planAndPods());
    try (SwitchingTransport anonymous = new SwitchingTransport(cluster)) {
      String url = "http://" + open.protocol.serviceAddress() + "/v1/requests/get";
      assertEquals(401, anonymous.post(url, Map.of(), "{}").status());
    }
  }

  @Test
  void aPaxosStoreMigratesUnderLoad() throws Exception {
    Release.SIXTH.prepare(cluster, NAMESPACE);
    UpgradedStore kv = start("kv", new NewKeys());
    String plan = kv.protocol.status("activePlan");

    upgradeUnderLoad(kv);

    assertNotEquals(plan, kv.protocol.status("activePlan"));
  }

  @Test
  void aGateAndPendingMessagesFollowUnderLoad() throws Exception {
    Release.SIXTH.prepare(cluster, NAMESPACE);
    UpgradedStore gated = start("gated", new NewKeys());
    UpgradedStore relay = start("relay", new NewKeys());
    assertTrue(gated.steps().contains("keyed-decoupling"), gated.steps());
    var _ = relay.http.ask("launch", Map.of("station", "even", "next", "odd"));

    upgradeUnderLoad(gated, relay);

    long hop = requireOneVisitPerLap(relay);
    relay.protocol.await("the next lap", () -> requireOneVisitPerLap(relay) > hop);
    assertTrue(gated.steps().contains("keyed-decoupling"), gated.steps());
  }

  @Test
  void aHibernatedProtocolAndRetainedVolumesFollow() throws Exception {
    Release.SIXTH.prepare(cluster, NAMESPACE);
    UpgradedStore hibernated = start("kv", new NewKeys());
    hibernated.hibernate();
    UpgradedStore retained = start("store", NewKeys.inBuckets());
    List<String> shards = shards();
    retained.delete();

    upgradeCharts();

    retained.create();
    retained.stayOpen();
    followUnderLoad(retained);
    retained.hibernate();
    hibernated.stayOpen();
    hibernated.wake();
    followUnderLoad(hibernated);
    assertEquals(shards, shards());
  }

  @Test
  void podsOfRelease5AreLeftAloneUntilTheirOwnerActs() throws Exception {
    Release.SIXTH.require();
    Release.FIFTH.prepare(cluster, NAMESPACE);
    UpgradedStore follower = start("raft", new NewKeys());
    UpgradedStore sleeper = start("relay", new NewKeys());
    UpgradedStore memory = start("memory", new NewKeys());
    List<String> before = stores.stream().map(UpgradedStore::planAndPods).toList();
    stores.forEach(one -> writers.add(one.startWriter()));

    upgradeCharts();
    for (UpgradedStore one : stores) {
      one.awaitUpgrade("PodsTooOld");
      assertEquals("PodsTooOld", one.condition("Stalled", "reason"));
    }
    awaitWrites();
    assertEquals(before, stores.stream().map(UpgradedStore::planAndPods).toList());
    stores.forEach(one -> assertEquals(List.of(), one.http.failures()));

    Release.SIXTH.install(cluster);
    follower.protocol.patch("{\"plan\":{\"nodeImage\":\"Follow\"}}");
    follower.awaitImage(Release.SIXTH.tag());
    follower.awaitReady();
    upgradeCharts();
    stores.forEach(UpgradedStore::stayOpen);
    follower.awaitCurrent();
    awaitWrites();
    stopWriters();
    stores.forEach(UpgradedStore::requireKeys);
    assertEquals(before.subList(1, 3), List.of(sleeper.planAndPods(), memory.planAndPods()));

    sleeper.hibernate();
    sleeper.wake();
    memory.delete();
    UpgradedStore recreated =
        new UpgradedStore(new KeyValues(cluster, NAMESPACE), "memory", new NewKeys());
    stores.add(recreated);
    recreated.stayOpen();
    recreated.awaitOpen();
    recreated.writeKeys();
    for (UpgradedStore one : List.of(sleeper, recreated)) {
      one.awaitCurrent();
      one.requireKeys();
    }
  }

  /** Starts a protocol, and writes some keys. One protocol at a time leaves CPU for the probes. */
  private UpgradedStore start(String name, NewKeys keys) throws Exception {
    UpgradedStore store = new UpgradedStore(new KeyValues(cluster, NAMESPACE), name, keys);
    stores.add(store);
    store.awaitReady();
    store.protocol.awaitTlsReason("MutualTls");
    store.writeKeys();
    return store;
  }

  /** Upgrades the charts while clients write to all protocols, and waits for some to follow. */
  private void upgradeUnderLoad(UpgradedStore... followers) throws Exception {
    List<String> shards = shards();
    stores.forEach(one -> writers.add(one.startWriter()));
    awaitWrites();
    List<String> before = stores.stream().map(UpgradedStore::planAndPods).toList();
    upgradeCharts();
    for (UpgradedStore one : stores) {
      one.awaitUpgrade("UpgradeBlocked");
      assertEquals("AccessUndecided", one.condition("Stalled", "reason"));
    }
    awaitWrites();
    assertEquals(before, stores.stream().map(UpgradedStore::planAndPods).toList());
    stores.forEach(one -> assertEquals(List.of(), one.http.failures()));

    stores.forEach(UpgradedStore::stayOpen);
    for (UpgradedStore one : followers) {
      one.awaitCurrent();
    }
    awaitWrites();
    stopWriters();
    stores.forEach(UpgradedStore::requireKeys);
    assertEquals(shards, shards());
    stores.forEach(one -> System.err.println(one.protocol.name() + ": " + one.http.summary()));
  }

  /** Writes to a protocol that has just been started, until it has followed the operator. */
  private void followUnderLoad(UpgradedStore store) throws Exception {
    store.awaitOpen();
    writers.add(store.startWriter());
    store.awaitCurrent();
    awaitWrites();
    stopWriters();
    store.requireKeys();
  }

  private void upgradeCharts() {
    Charts charts = new Charts(cluster);
    charts.installResources();
    charts.installOperator();
  }

  private void awaitWrites() {
    writers.forEach(writer -> writer.awaitAnswers(KEYS_PER_STAGE));
  }

  private void stopWriters() {
    writers.forEach(Load::stop);
    writers.clear();
  }

  /** A message that is executed twice breaks the equation for good. Returns the latest hop. */
  private static long requireOneVisitPerLap(UpgradedStore relay) throws Exception {
    JsonNode station = relay.http.ask("look", Map.of("station", "even")).required("fields");
    assertEquals(2 * station.required("visits").asLong(), station.required("hop").asLong());
    return station.required("hop").asLong();
  }

  private List<String> shards() {
    return stores.stream().map(store -> store.protocol.status("shards")).toList();
  }
}
