package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What comes of specs that change, wait or are wrong. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class PlanChangesIT {
  private static final String VOTING =
      """
      program: {library: benchmark/voting}
      durability: {mode: Ephemeral}
      """;

  private static final String ROUTERS = "StatefulSet/routed-router";

  private OperatorFixture fixture;

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "changes");
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void nothingIsCreatedBeforeApproval() {
    fixture.apply("manual", VOTING + "plan: {approval: Manual}\n");
    fixture.await("manual", ConditionType.Reconciling, Reason.WaitingForApproval);
    assertEquals(List.of(), fixture.objects("manual"));
    ProtocolResource waiting = fixture.protocol("manual");
    PlanResource plan = fixture.plan(waiting.getStatus().proposedPlan());
    assertTrue(plan.getSpec().plan().objects().create().contains("StatefulSet/manual-leader-0"));

    approve(plan.getMetadata().getName());
    fixture.makeReady("manual");
    assertEquals(
        plan.getSpec().plan().objects().create(),
        fixture.objects("manual").stream()
            .map(object -> object.getKind() + "/" + object.getMetadata().getName())
            .sorted(
                java.util.Comparator.comparingInt(
                    plan.getSpec().plan().objects().create()::indexOf))
            .toList());
  }

  @Test
  void aWrongProgramStallsAndAMendedOneDoesNot() {
    String right = OperatorFixture.ECHO;
    fixture.apply("wrong", right.replace("ask(c, id).", "ask(c, idd)."));
    Condition stalled = fixture.await("wrong", ConditionType.Stalled, Reason.ProgramInvalid);
    assertTrue(
        stalled.message().matches("(?s)DED-[0-9]{4} .*line 5, column [0-9]+: .*"),
        stalled.message());
    fixture.apply("wrong", right);
    fixture.makeReady("wrong");
  }

  @Test
  void nodesThatKeepSomethingHaveVolumesByDefault() {
    fixture.apply("logged", "program: {library: quorum-write}\ndurability: {size: 2Gi}\n");
    fixture.makeReady("logged");
    assertEquals(Set.of("{storage=2Gi}"), volumes("logged"));
    // Volumes never shrink, and a lower size blocks nothing else.
    fixture.apply("logged", "program: {library: quorum-write}\ndurability: {size: 1Gi}\n");
    fixture.makeReady("logged");
    assertEquals(Set.of("{storage=2Gi}"), volumes("logged"));
  }

  private Set<String> volumes(String protocol) {
    return fixture.objects(protocol).stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
        .map(volume -> volume.getSpec().getResources().getRequests().toString())
        .collect(Collectors.toSet());
  }

  @Test
  void aGoalThatIsOutOfReachIsNamed() {
    fixture.apply("unreachable", VOTING + "goals: {maxPods: 2}\n");
    Condition stalled = fixture.await("unreachable", ConditionType.Stalled, Reason.GoalUnreachable);
    assertTrue(stalled.message().startsWith("DED-0701 at spec.goals.maxPods"), stalled.message());
  }

  @Test
  void aProgramMayComeFromAConfigMapThatComesLater() {
    String text =
        """
        program echo;
        request ask(id: int) -> said;
        reply said(id: int);
        component server { said@c(id) :~ ask(c, id). }
        """;
    fixture.apply(
        "mapped", "program: {configMapRef: {name: text, key: p}}\ndurability: {mode: Ephemeral}");
    fixture.await("mapped", ConditionType.Reconciling, Reason.WaitingForProgram);
    fixture
        .client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("text")
                .withNamespace(fixture.namespace)
                .endMetadata()
                .withData(Map.of("p", text))
                .build())
        .create();
    fixture.makeReady("mapped");
  }

  @Test
  void statefulPlansAreOnlyReplacedOnDemand() {
    fixture.apply("switched", VOTING);
    String first = fixture.makeReady("switched").getStatus().activePlan();
    String more = VOTING + "goals: {maxPods: 8}\n";
    fixture.apply("switched", more);
    Condition stalled = fixture.await("switched", ConditionType.Stalled, Reason.StateWouldBeLost);
    assertTrue(stalled.message().contains("leader (votes)"), stalled.message());
    ProtocolStatus refused = fixture.protocol("switched").getStatus();
    assertEquals(first, refused.activePlan());
    assertNull(refused.proposedPlan());
    assertEquals(5, fixture.pods("switched"));
    String second = stalled.message().split(" ", 3)[1];
    assertEquals("Refused", fixture.plan(second).getStatus().state());
    KubernetesClientException early =
        assertThrows(KubernetesClientException.class, () -> approve(second));
    assertTrue(
        String.valueOf(early.getMessage()).contains("does not wait for approval"),
        early.getMessage());

    fixture.freezeNotice();
    fixture.apply("switched", more + "plan: {switch: Recreate}\n");
    Condition ahead =
        fixture.await("switched", ConditionType.Reconciling, Reason.InterruptionAhead);
    assertTrue(ahead.message().contains("requests block until"), ahead.message());
    assertTrue(
        ahead.message().contains("this discards all state of plan " + first), ahead.message());
    assertEquals(first, fixture.protocol("switched").getStatus().activePlan());
    assertEquals(5, fixture.pods("switched"));
    fixture.resumeNotice();
    ProtocolResource ready = fixture.makeReady("switched");
    assertNotEquals(first, ready.getStatus().activePlan());
    assertEquals(8, fixture.pods("switched"));
    String loss = String.valueOf(ready.getStatus().lastDataLoss());
    assertTrue(loss.contains("discarded all state of plan " + first + ": leader (votes)"), loss);
    assertEquals(List.of(loss), fixture.warnings("switched", "DataDiscarded"));
    assertEquals("Finished", fixture.plan(first).getStatus().state());
  }

  @Test
  void moreRoutersComeWithoutAnotherPlan(TestCluster cluster) throws InterruptedException {
    String spec = VOTING + "goals: {maxPods: %d}\naccess: {routers: {min: %d, max: %d}}\n";
    fixture.apply("routed", spec.formatted(9, 2, 2));
    ProtocolResource before = fixture.makeReady("routed");
    Map<String, String> templates = versions("routed");

    fixture.apply("routed", spec.formatted(11, 4, 4));
    ProtocolResource after = fixture.makeReady("routed");
    assertEquals("11/11", after.getStatus().pods());
    assertEquals(before.getStatus().activePlan(), after.getStatus().activePlan());
    assertEquals(4, Objects.requireNonNull(after.getStatus().effective()).routers());
    assertNotEquals(
        before.getStatus().predictedThroughput(), after.getStatus().predictedThroughput());
    List<String> columns =
        List.of(
            cluster
                .kubectl("get", "dedalusplans", "--no-headers", "-n", fixture.namespace)
                .split(" +"));
    assertEquals("11", columns.get(3));
    assertEquals(after.getStatus().predictedThroughput(), Double.valueOf(columns.get(4)));
    Map<String, String> sets = versions("routed");
    assertNotEquals(templates.remove(ROUTERS), sets.remove(ROUTERS));
    assertEquals(templates, sets);

    fixture.apply("routed", spec.formatted(10, 3, 3));
    assertEquals("10/10", fixture.makeReady("routed").getStatus().pods());
    assertEquals(List.of(before.getStatus().activePlan()), plans("routed"));
    fixture.stopOperator();
    fixture.awaitReconcile(fixture::startOperator);
    assertEquals(10, fixture.pods("routed"));
  }

  @Test
  void fewerRoutersThanAPlanBeganWithAreAnotherPlan() {
    String spec = VOTING + "goals: {maxPods: %d}\naccess: {routers: {min: %d, max: %d}}\n";
    fixture.apply("reduced", spec.formatted(9, 2, 2));
    fixture.makeReady("reduced");
    fixture.apply("reduced", spec.formatted(8, 1, 1));
    fixture.await("reduced", ConditionType.Stalled, Reason.StateWouldBeLost);
    assertEquals(9, fixture.pods("reduced"));
  }

  @Test
  void anotherWorkloadChangesWhatPodsAskForInPlace() {
    String spec =
        """
        program: {library: quorum-write}
        workload: {requests: [{name: put, share: %s}, {name: get, share: 1.0}]}
        goals: {throughput: 20000}
        durability: {mode: Ephemeral}
        """;
    fixture.apply("loaded", spec.formatted("1.0"));
    ProtocolResource before = fixture.makeReady("loaded");
    String asked = cpu("loaded-coordinator-0");
    fixture.apply("loaded", spec.formatted("0.1"));
    ProtocolResource after = fixture.makeReady("loaded");
    assertEquals(before.getStatus().activePlan(), after.getStatus().activePlan());
    assertNotEquals(asked, cpu("loaded-coordinator-0"));
  }

  @Test
  void whatIsCreatedLateForWantOfAQuotaIsNoDrift() throws InterruptedException {
    ResourceQuota quota =
        new ResourceQuotaBuilder()
            .withNewMetadata()
            .withName("sets")
            .withNamespace(fixture.namespace)
            .endMetadata()
            .withNewSpec()
            .addToHard("count/statefulsets.apps", new Quantity("0"))
            .endSpec()
            .build();
    fixture.client.resource(quota).create();
    fixture
        .client
        .resource(quota)
        .waitUntilCondition(
            found ->
                found != null && found.getStatus() != null && found.getStatus().getHard() != null,
            60,
            TimeUnit.SECONDS);
    fixture.apply("late", OperatorFixture.ECHO);
    Condition waiting = fixture.await("late", ConditionType.Reconciling, Reason.WaitingForCluster);
    assertTrue(waiting.message().contains("exceeded quota: sets"), waiting.message());
    fixture.client.resource(quota).delete();
    fixture.awaitReconcile(() -> fixture.touch("late-peers"));
    fixture.makeReady("late");
    assertEquals(List.of(), fixture.events("late", "DriftCorrected"));
    assertTrue(
        fixture.plan(fixture.protocol("late").getStatus().activePlan()).getStatus().complete());
  }

  @Test
  void whatNodesReadComesBackAndRoutersStayAsTheyAre() throws IOException {
    String spec = VOTING + "goals: {maxPods: %d}\naccess: {routers: {min: %d, max: %d}}\n";
    fixture.apply("restored", spec.formatted(9, 2, 2));
    String plan = Objects.requireNonNull(fixture.makeReady("restored").getStatus().activePlan());
    fixture.apply("restored", spec.formatted(10, 3, 3));
    fixture.makeReady("restored");
    var whole = fixture.client.configMaps().inNamespace(fixture.namespace).withName(plan);
    String before = whole.get().getMetadata().getUid();
    whole.delete();
    ConfigMap after =
        whole.waitUntilCondition(
            found -> found != null && !found.getMetadata().getUid().equals(before),
            60,
            TimeUnit.SECONDS);
    String hash = fixture.plan(plan).getSpec().plan().hash();
    assertTrue(unpacked(after).contains("\"hash\": \"" + hash + "\""), "another plan");
    assertEquals(plan, fixture.makeReady("restored").getStatus().activePlan());
    assertEquals(10, fixture.pods("restored"));
  }

  @Test
  void aPlanThatIsDeletedIsMadeAnewWithTheImageOfTheOperator() throws InterruptedException {
    fixture.apply("renewed", VOTING);
    String plan = fixture.makeReady("renewed").getStatus().activePlan();
    fixture.stopOperator();
    fixture.awaitReconcile(() -> fixture.startOperator("dedalus/node:next"));
    assertEquals("dedalus/node:test", image("renewed-leader-0"));
    fixture.client.resource(fixture.plan(plan)).delete();
    fixture
        .client
        .apps()
        .statefulSets()
        .inNamespace(fixture.namespace)
        .withName("renewed-leader-0")
        .waitUntilCondition(
            set -> PlanChangesIT.image(set).equals("dedalus/node:next"), 60, TimeUnit.SECONDS);
    assertEquals(plan, fixture.makeReady("renewed").getStatus().activePlan());
    fixture.stopOperator();
    fixture.awaitReconcile(fixture::startOperator);
  }

  @Test
  void podsOfAPlanThatWasDeletedAreNotReplacedByThoseOfAnotherEither() {
    fixture.apply("orphaned", VOTING);
    String plan = fixture.makeReady("orphaned").getStatus().activePlan();
    fixture.apply("orphaned", VOTING + "paused: true\n");
    fixture.await("orphaned", ConditionType.Paused, Reason.PausedBySpec);
    fixture.client.resource(fixture.plan(plan)).delete();
    fixture.apply("orphaned", VOTING + "goals: {maxPods: 8}\n");
    Condition stalled = fixture.await("orphaned", ConditionType.Stalled, Reason.StateWouldBeLost);
    assertTrue(
        stalled.message().contains("the pods of the deleted plan " + plan), stalled.message());
    assertEquals(5, fixture.pods("orphaned"));
  }

  @Test
  void aPauseHoldsEverything() throws InterruptedException {
    fixture.apply("paused", OperatorFixture.ECHO);
    fixture.makeReady("paused");
    fixture.apply("paused", OperatorFixture.ECHO + "paused: true\naccess: {routers: {min: 2}}\n");
    fixture.await("paused", ConditionType.Paused, Reason.PausedBySpec);
    int before = fixture.writes().size();
    fixture.awaitReconcile(() -> fixture.touch("paused-peers"));
    assertEquals(List.of(), fixture.writes().subList(before, fixture.writes().size()));
  }

  @Test
  void anotherOperatorChangesNothing() throws InterruptedException {
    fixture.apply("restarted", VOTING);
    fixture.makeReady("restarted");
    Map<String, String> before = versions("restarted");
    fixture.stopOperator();
    fixture.awaitReconcile(fixture::startOperator);
    fixture.awaitReconcile(() -> fixture.touch("restarted-peers"));
    before.remove("Service/restarted-peers");
    Map<String, String> after = versions("restarted");
    after.remove("Service/restarted-peers");
    assertEquals(before, after);
  }

  private Map<String, String> versions(String protocol) {
    Map<String, String> versions = new TreeMap<>();
    for (HasMetadata object : fixture.objects(protocol)) {
      // Where controllers write a status there is a generation, which is that of the spec.
      Long generation = object.getMetadata().getGeneration();
      String version =
          generation == null
              ? object.getMetadata().getResourceVersion()
              : "generation " + generation;
      versions.put(object.getKind() + "/" + object.getMetadata().getName(), version);
    }
    return versions;
  }

  private List<String> plans(String protocol) {
    return fixture.plans().stream()
        .filter(plan -> plan.getSpec().protocol().equals(protocol))
        .map(plan -> plan.getMetadata().getName())
        .toList();
  }

  private static String unpacked(ConfigMap whole) throws IOException {
    byte[] packed = Base64.getDecoder().decode(whole.getBinaryData().get(PlanResource.WHOLE_PLAN));
    try (GZIPInputStream text = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String image(String set) {
    return image(
        fixture.client.apps().statefulSets().inNamespace(fixture.namespace).withName(set).get());
  }

  private static String image(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage();
  }

  private String cpu(String set) {
    Map<String, Quantity> requests =
        fixture
            .client
            .apps()
            .statefulSets()
            .inNamespace(fixture.namespace)
            .withName(set)
            .get()
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst()
            .getResources()
            .getRequests();
    return String.valueOf(requests.get("cpu"));
  }

  private void approve(String plan) {
    fixture
        .client
        .resources(PlanResource.class)
        .inNamespace(fixture.namespace)
        .withName(plan)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"approved\":true}}");
  }
}
