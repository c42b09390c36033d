package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.GROW;
import static dev.dedalus.operator.simulation.SimulatedCluster.RESTART;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.ShardedStore;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The goals, the program, the pods, access and storage each get values that cannot work. The
 * service answers in every step, the status names the cause, and a revert repairs the protocol.
 */
class BadChangesTest {
  private static final String UNREACHABLE = "goals: {throughput: 100000000}";
  private static final String MANUAL = "plan: {approval: Manual}";
  private static final String OTHER_PROGRAM =
      ShardedStore.PROGRAM.replace(
          "table stamps(",
          "table spare(n: int) init (0); log position spare; spare(n) :- put(_, n, _, _). table stamps(");
  private static final String TOO_MUCH_MEMORY = "resources: {limits: {memory: 2Gi}}";
  private static final String LIMIT = "maximum memory usage per Container is 1Gi";

  /** What the cluster forbids when the change is made. */
  private enum Obstacle {
    NONE,
    LIMIT_RANGE,
    POLICY,
    FULL
  }

  /**
   * A change, and what the status must say about it.
   *
   * @param keepsPods whether no pod may be replaced at all
   */
  private record Change(
      String fields, Obstacle obstacle, Reason reason, String cause, boolean keepsPods) {}

  private static final List<Change> GOALS =
      List.of(
          kept("goals: {maxPods: 0}", Obstacle.NONE, Reason.SpecInvalid, "maxPods"),
          kept(UNREACHABLE, Obstacle.NONE, Reason.GoalUnreachable, "stays active"),
          kept(GROW + ", " + MANUAL, Obstacle.NONE, Reason.WaitingForApproval, "approve"),
          kept(GROW, Obstacle.POLICY, Reason.PodsRefused, "denied by a policy"),
          kept(GROW, Obstacle.FULL, Reason.NoCandidateHost, "Insufficient cpu"));

  private static final List<Change> PROGRAM =
      List.of(
          kept(
              ShardedStore.PROGRAM.replace("stamps(_)", "stomps(_)"),
              Obstacle.NONE,
              Reason.ProgramInvalid,
              "stomps"),
          kept(
              OTHER_PROGRAM + ", " + UNREACHABLE,
              Obstacle.NONE,
              Reason.GoalUnreachable,
              "stays active"),
          kept(OTHER_PROGRAM + ", " + MANUAL, Obstacle.NONE, Reason.WaitingForApproval, "approve"),
          kept(OTHER_PROGRAM, Obstacle.POLICY, Reason.PodsRefused, "denied by a policy"),
          kept(OTHER_PROGRAM, Obstacle.FULL, Reason.NoCandidateHost, "Insufficient cpu"));

  private static final List<Change> PODS =
      List.of(
          kept("components: {nobody: {}}", Obstacle.NONE, Reason.SpecInvalid, "nobody"),
          kept(
              RESTART + ", " + UNREACHABLE,
              Obstacle.NONE,
              Reason.GoalUnreachable,
              "spec.pods wait"),
          kept(
              RESTART + ", " + GROW + ", " + MANUAL,
              Obstacle.NONE,
              Reason.WaitingForApproval,
              "spec.pods wait"),
          kept("pods: {" + TOO_MUCH_MEMORY + "}", Obstacle.LIMIT_RANGE, Reason.PodsRefused, LIMIT),
          new Change(
              "pods: {resources: {requests: {cpu: 64}}}",
              Obstacle.NONE,
              Reason.NoCandidateHost,
              "Insufficient cpu",
              false));

  private static final List<Change> ACCESS =
      List.of(
          kept("access: {routers: {min: 3, max: 2}}", Obstacle.NONE, Reason.SpecInvalid, "routers"),
          kept(
              "access: {routers: {min: 9, max: 9}}",
              Obstacle.NONE,
              Reason.GoalUnreachable,
              "stays active"),
          kept(
              "access: {allowedOrigins: ['https://shop.test']}, " + GROW + ", " + MANUAL,
              Obstacle.NONE,
              Reason.WaitingForApproval,
              "spec.access wait"),
          kept(
              "access: {routers: {" + TOO_MUCH_MEMORY + "}}",
              Obstacle.LIMIT_RANGE,
              Reason.PodsRefused,
              LIMIT),
          kept(
              "access: {routers: {podTemplate: {nodeSelector: {disk: none}}}}",
              Obstacle.NONE,
              Reason.NoCandidateHost,
              "node affinity/selector"));

  private static final List<Change> STORAGE =
      List.of(
          kept("durability: {size: much}", Obstacle.NONE, Reason.SpecInvalid, "size"),
          kept(
              "durability: {mode: Ephemeral}",
              Obstacle.NONE,
              Reason.StateWouldBeLost,
              "stays active"),
          kept(
              "durability: {size: 9Gi}, " + GROW + ", " + MANUAL,
              Obstacle.NONE,
              Reason.WaitingForApproval,
              "spec.durability wait"),
          kept(
              "durability: {size: 200Gi}",
              Obstacle.LIMIT_RANGE,
              Reason.VolumeMismatch,
              "maximum storage usage"),
          kept(
              "durability: {storageClassName: missing}",
              Obstacle.NONE,
              Reason.VolumeMismatch,
              "missing"));

  private static Change kept(String fields, Obstacle obstacle, Reason reason, String cause) {
    return new Change(fields, obstacle, reason, cause, true);
  }

  @Test
  @Tag("tier-2")
  void theSettingsOfPods() {
    PODS.forEach(change -> check(change, false));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow-administration")
  void everyKindOfChange(boolean hasPodDown) {
    List<String> failures = new ArrayList<>();
    for (List<Change> changes : List.of(GOALS, PROGRAM, PODS, ACCESS, STORAGE)) {
      for (Change change : changes) {
        try {
          check(change, hasPodDown);
        } catch (AssertionError failure) {
          failures.add(change.fields() + ": " + failure.getMessage());
        }
      }
    }
    assertEquals("", String.join("\n", failures));
  }

  private static void check(Change change, boolean hasPodDown) {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    JsonNode original = cluster.protocol().getSpec();
    if (hasPodDown) {
      cluster.servers.crashed.add(SimulatedCluster.SERVERS + "1-0");
      cluster.awaitReason(ConditionType.Degraded, Reason.PodsMissing);
    }
    List<String> pods = cluster.uids(Pod.class, "");
    cluster.mustServe = true;

    cluster.restrictions.hasLimitRange = change.obstacle() == Obstacle.LIMIT_RANGE;
    cluster.restrictions.forbidsMigrations = change.obstacle() == Obstacle.POLICY;
    if (change.obstacle() == Obstacle.FULL) {
      cluster.restrictions.podsMax = ShardedStore.SMALL;
    }
    cluster.edit("{" + change.fields() + "}");
    cluster.runAMinute();

    // Degraded has one reason. That of the pod that is down is followed by the other causes.
    boolean isOutranked = hasPodDown && change.reason() == Reason.VolumeMismatch;
    List<Condition> conditions = cluster.protocol().getStatus().conditions();
    assertTrue(
        conditions.stream()
            .anyMatch(one ->
                (one.reason().equals(change.reason().name()) || isOutranked)
                    && one.message().contains(change.cause())),
        conditions::toString);
    assertTrue(
        change.reason() == Reason.WaitingForApproval
            || isOutranked
            || !cluster.warnings(change.reason()).isEmpty(),
        "no warning");
    assertTrue(
        !change.keepsPods() || cluster.uids(Pod.class, "").containsAll(pods), "a pod was replaced");

    cluster.replaceSpec(original);
    cluster.runAMinute();
    assertTrue(
        !change.keepsPods() || cluster.uids(Pod.class, "").containsAll(pods),
        "the revert replaced a pod");
    cluster.servers.crashed.clear();
    cluster.awaitReady();
    cluster.await(() -> cluster.condition(ConditionType.Degraded).isEmpty());
    assertEquals(pods.size(), cluster.uids(Pod.class, "").size());
  }
}
