package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sizes the library's {@code kv}. The groups are routers, proposers, acceptors and replicas. */
class ShardChoiceTest {
  private static final int PROPOSERS = 1;
  private static final int REPLICAS = 3;

  private static final Model KV = model("kv", MachineProfile.SHIPPED);
  private static final Model RAFT = model("raft", MachineProfile.SHIPPED);

  @ParameterizedTest
  @ValueSource(ints = {10, 12, 16, 20, 24, 32, 48})
  void isCloseToTheBestOfAllAllocations(int pods) {
    double best = Double.POSITIVE_INFINITY;
    for (int shards : ShardBounds.ANY.shardedCounts()) {
      best = Math.min(best, exhaustive(shards, pods));
    }
    Sizing chosen = best(KV, Aims.pods(pods));
    assertTrue(chosen.pods() <= pods, chosen::toString);
    assertTrue(
        chosen.busiestMicros() <= Sizing.LOAD_TOLERANCE * 1.02 * best, chosen + " against " + best);
  }

  /** If one of these plans changes, its speed-up must be measured again. */
  @Test
  void choosesThePlansWhoseSpeedUpsTheReadmeQuotes() {
    assertShape(4, List.of(2, 2, 2, 4), best(KV, Aims.pods(24)));
    assertShape(8, List.of(4, 4, 4, 8), best(KV, Aims.pods(48)));
  }

  /**
   * The performance page quotes this plan. Further shards cost Raft more than their balance gains.
   */
  @Test
  void raftGetsFewShardsAndItsRoutersGetTheSparePods() {
    assertShape(8, List.of(4, 4), best(RAFT, Aims.pods(16)));
    assertShape(8, List.of(2, 4), best(RAFT, Aims.pods(14)));
    assertEquals(1, best(RAFT, Aims.withCpu(Aims.pods(16), 16)).routers());
  }

  @Test
  void raftsFollowersApplyAsManyCommandsAsItsLeader() {
    List<NodeWork> servers =
        Objects.requireNonNull(RAFT.loads().ofOneShard().measured().instances().get("server"));
    assertEquals(servers.getFirst().logged(), servers.getLast().logged(), 0.1);
  }

  /** On 20 pods, all groups are about equally busy, and 24 pods cannot relieve the replicas. */
  @Test
  void podsThatTheBusiestGroupCannotUseRelieveTheNextBusiest() {
    assertEquals(List.of(1, 2, 1, 4), best(KV, Aims.pods(20)).counts());
    assertEquals(List.of(2, 2, 2, 4), best(KV, Aims.pods(24)).counts());
  }

  /** The cost of a logged row shifts the load between the replicas and the proposers. */
  @ParameterizedTest
  @ValueSource(doubles = {0.5, 1.5})
  void usesTheBudgetWhicheverGroupIsTheBusiest(double factor) {
    MachineProfile usual = MachineProfile.SHIPPED;
    MachineProfile shifted =
        new MachineProfile(
            usual.batchMicros(),
            usual.messageMicros(),
            usual.byteMicros(),
            usual.rowMicros().passing(),
            factor * usual.loggedMicros(),
            usual.forceMicros(),
            usual.routerMessageMicros(),
            usual.outstanding(),
            usual.skew());
    assertEquals(24, best(model("kv", shifted), Aims.pods(24)).pods());
  }

  @Test
  void addsNoPodsThatTheCoreBudgetCannotKeepBusy() {
    assertEquals(12, best(KV, Aims.withCpu(Aims.pods(24), 6)).pods());
  }

  @Test
  void theChoiceStaysTheSameOnceItsShardsAreStored() {
    for (int pods = 9; pods <= 64; pods++) {
      Sizing chosen = best(KV, Aims.pods(pods));
      assertShape(
          chosen.shards(),
          chosen.counts(),
          best(KV, Aims.pods(pods).withShards(ShardBounds.atLeast(chosen.shards()))));
    }
  }

  @Test
  void takesNoMoreShardsThanAnEvenDivisionNeeds() {
    Sizing chosen = best(KV, Aims.pods(12));
    assertEquals(List.of(1, 1, 1, 2), chosen.counts());
    assertEquals(2, chosen.shards());
  }

  @Test
  void leadersAreSpreadOnlyOverSeveralShardsOfAPartition() {
    double leader = KV.work(PROPOSERS, 1, 1);
    assertEquals(leader / 4, KV.work(PROPOSERS, 4, 4), 0.01 * leader);
    assertEquals(leader / 8, KV.work(PROPOSERS, 8, 4), 0.01 * leader);
    assertEquals(KV.work(REPLICAS, 4, 4), KV.work(REPLICAS, 8, 4), 0.01 * leader);
  }

  @Test
  void theBusiestPartitionHasTheRoundedUpShareOfTheShards() {
    assertEquals(KV.work(REPLICAS, 16, 4), KV.work(REPLICAS, 16, 5), 0.01);
  }

  @Test
  void furtherShardsInAProcessAndFurtherPeersCostTime() {
    assertTrue(replica(64, 1, 4, 4) > replica(8, 1, 4, 4));
    assertTrue(replica(64, 4, 4, 4) > replica(64, 1, 4, 4));
    assertTrue(replica(64, 1, 16, 4) > replica(64, 1, 4, 4));
  }

  private static Model model(String library, MachineProfile profile) {
    Workload halfReads =
        new Workload(
            List.of(
                new Workload.RequestLoad("put", 1, 16), new Workload.RequestLoad("get", 1, 16)));
    PlanningProblem task =
        new PlanningProblem(
            Programs.library(library), halfReads, Goals.NONE, profile, CancellationToken.NONE);
    return new Model(task, ShardLoads.measure(task));
  }

  private static Sizing best(Model model, Goals goals) {
    return new ShardChoice(model.loads(), model.task(), goals).best().orElseThrow();
  }

  private static void assertShape(int shards, List<Integer> counts, Sizing sizing) {
    assertEquals(
        shards + " shards on " + counts, sizing.shards() + " shards on " + sizing.counts());
  }

  private record Model(PlanningProblem task, ShardLoads loads, Map<Integer, NodeGroups> byShards) {
    Model(PlanningProblem task, ShardLoads loads) {
      this(task, loads, new ConcurrentHashMap<>());
    }

    private NodeGroups nodes(int shards) {
      return byShards.computeIfAbsent(shards, _ -> NodeGroups.ofShards(loads, shards, task));
    }

    Sizing size(int shards, List<Integer> counts) {
      return nodes(shards).size(counts, GoalBounds.of(Goals.NONE));
    }

    double work(int group, int shards, int count) {
      return nodes(shards).work(group, count);
    }
  }

  private static double replica(int shards, int routers, int proposers, int replicas) {
    return KV.size(shards, List.of(routers, proposers, 1, replicas)).micros(REPLICAS);
  }

  private static double exhaustive(int shards, int pods) {
    double best = Double.POSITIVE_INFINITY;
    for (int routers = 1; routers <= 4; routers++) {
      for (int proposers = 1; proposers <= shards; proposers++) {
        for (int acceptors = 1; acceptors <= shards; acceptors++) {
          int left = (pods - routers - 2 * proposers - 3 * acceptors) / 3;
          for (int replicas = 1; replicas <= Math.min(left, shards); replicas++) {
            List<Integer> counts = List.of(routers, proposers, acceptors, replicas);
            best = Math.min(best, KV.size(shards, counts).busiestMicros());
          }
        }
      }
    }
    return best;
  }
}
