package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.migrate.StateTransfer;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Live migrations, with the operator restarted at each stage. No pod of this cluster runs. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class MigrationIT {
  private static final String STORE = "program: {library: quorum-write}\ngoals: {maxPods: %d}\n";

  private OperatorFixture fixture;

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "migration");
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private String active(String protocol) {
    return FailingStateTransfer.active(fixture, protocol);
  }

  @ParameterizedTest
  @EnumSource(FailingStateTransfer.Stage.class)
  void anotherOperatorGoesOn(FailingStateTransfer.Stage end) throws Exception {
    String name = end.name().toLowerCase(java.util.Locale.ROOT);
    fixture.apply(name, STORE.formatted(6));
    String before = fixture.makeReady(name).getStatus().activePlan();
    FailingStateTransfer transfer = new FailingStateTransfer(fixture, name, end, 1);
    restart(transfer);
    fixture.apply(name, STORE.formatted(8));
    if (end == FailingStateTransfer.Stage.STARTED) {
      fixture.await(
          name, protocol -> waitsFor(protocol, " to start; plan " + before + " stays active"));
    } else {
      try (var _ = FakeKubelet.of(fixture, name)) {
        fixture.await(name, transfer.reached);
      }
    }
    restart(transfer);
    ProtocolResource after = fixture.makeReady(name);
    assertNotEquals(before, after.getStatus().activePlan());
    assertEquals("8/8", after.getStatus().pods());
    assertEquals(
        List.of("prepare", "hand", "release"), transfer.calls.stream().distinct().toList());
    awaitPods(name, 8);
  }

  @Test
  @Tag("slow-operator")
  void addedLogicalNodesStartBeforeTheOthers() {
    String kv = "program: {library: kv}\nparameters: {f: %d}\ngoals: {maxPods: %d}\n";
    fixture.apply("grown", kv.formatted(1, 9));
    String before = fixture.makeReady("grown").getStatus().activePlan();
    restart(new FailingStateTransfer(fixture, "grown", FailingStateTransfer.Stage.STARTED, 1));

    fixture.apply("grown", kv.formatted(2, 14));
    fixture.await("grown", protocol -> waitsFor(protocol, " to start; plan " + before));
    assertEquals(
        9 + 5, fixture.pods("grown"), "a proposer, two acceptors and two replicas are new");

    ProtocolResource after = fixture.makeReady("grown");
    assertNotEquals(before, after.getStatus().activePlan());
    assertEquals("14/14", after.getStatus().pods());
  }

  /** A rollback restores the Service first, and the operator may stop right after that write. */
  @Test
  void anotherOperatorRepairsAHalfWrittenRollback() throws Exception {
    fixture.apply("half", STORE.formatted(6));
    String before = fixture.makeReady("half").getStatus().activePlan();
    stopRoutersForACutover("half");
    fixture
        .client
        .services()
        .inNamespace(fixture.namespace)
        .withName("half")
        .edit(service -> {
          service.getSpec().getSelector().put(ObjectLabels.REVISION, "old");
          return service;
        });
    fixture.startOperator();
    assertNotEquals(before, fixture.makeReady("half").getStatus().activePlan());
  }

  @Test
  void aChangeThatIsTakenBackLeavesEverythingAsItWas() throws Exception {
    fixture.apply("back", STORE.formatted(6));
    String before = fixture.makeReady("back").getStatus().activePlan();
    fixture.apply("back", STORE.formatted(8));
    fixture.await(
        "back", protocol -> waitsFor(protocol, " to start; plan " + before + " stays active"));
    assertTrue(fixture.pods("back") > 6);
    fixture.apply("back", STORE.formatted(6));
    assertEquals(before, fixture.makeReady("back").getStatus().activePlan());
    awaitPods("back", 6);
  }

  /**
   * Once a plan has come to run its nodes are told to go on, whatever becomes of the spec, and also
   * if that fails at first.
   */
  @Test
  void aWrongSpecDoesNotKeepNodesWaiting() throws Exception {
    fixture.apply("late", STORE.formatted(6));
    String before = fixture.makeReady("late").getStatus().activePlan();
    FailingStateTransfer transfer =
        new FailingStateTransfer(fixture, "late", FailingStateTransfer.Stage.COMMITTED, 2);
    restart(transfer);
    fixture.apply("late", STORE.formatted(8));
    try (var _ = FakeKubelet.of(fixture, "late")) {
      fixture.await("late", transfer.reached);
    }
    fixture.stopOperator();
    fixture.apply("late", "program: {library: no-such-program}\n");
    fixture.startOperator();
    fixture.await("late", transfer.released);
    assertNotEquals(before, active("late"));
  }

  /** Stopped routers start again when the spec turns out to be wrong. */
  @Test
  void aWrongSpecLeavesClientsTheirRouters() throws Exception {
    routersComeBack("mistaken", STORE.formatted(2));
  }

  @Test
  void aPauseLeavesClientsTheirRouters() throws Exception {
    routersComeBack("paused", STORE.formatted(8) + "paused: true\n");
  }

  private void routersComeBack(String name, String spec) throws Exception {
    fixture.apply(name, STORE.formatted(6));
    String before = fixture.makeReady(name).getStatus().activePlan();
    stopRoutersForACutover(name);
    fixture.apply(name, spec);
    fixture.startOperator();
    var _ =
        fixture
            .client
            .apps()
            .statefulSets()
            .inNamespace(fixture.namespace)
            .withName(name + "-router")
            .waitUntilCondition(set -> set.getSpec().getReplicas() == 1, 60, TimeUnit.SECONDS);
    var _ =
        fixture
            .client
            .pods()
            .inNamespace(fixture.namespace)
            .withLabel(ObjectLabels.ROLE, "router")
            .withLabel(ObjectLabels.MOVE)
            .informOnCondition(List::isEmpty)
            .get(60, TimeUnit.SECONDS);
    fixture.apply(name, STORE.formatted(6));
    assertEquals(before, fixture.makeReady(name).getStatus().activePlan());
  }

  /** Leaves the objects as an operator up to 0.6.0 did in a cutover without fences. */
  private void stopRoutersForACutover(String name) throws Exception {
    FailingStateTransfer transfer =
        new FailingStateTransfer(fixture, name, FailingStateTransfer.Stage.STARTED, 0);
    restart(transfer);
    fixture.apply(name, STORE.formatted(8));
    try (SimulatedHosts hosts =
        new SimulatedHosts(fixture, name, SimulatedHosts.Stage.STARTING_ROUTERS)) {
      hosts.start();
      hosts.await(
          "a new router",
          () ->
              hosts.pods().stream()
                  .anyMatch(
                      pod -> SimulatedHosts.isRouter(pod) && SimulatedHosts.move(pod) != null));
      fixture.stopOperator();
    }
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    fixture
        .client
        .apps()
        .statefulSets()
        .inNamespace(fixture.namespace)
        .withName(name + "-router")
        .patch(merge, "{\"spec\": {\"replicas\": 0}}");
    fixture
        .client
        .services()
        .inNamespace(fixture.namespace)
        .withName(name)
        .patch(merge, "{\"spec\": {\"selector\": {\"" + ObjectLabels.REVISION + "\": null}}}");
  }

  @Test
  void anotherVersionOfTheProgramTakesOverWhatMayStay() throws Exception {
    String shop =
        """
        plan: {discard: [%s]}
        program:
          inline: |
            program shop;
            request put(id: int, key: string) -> stored;
            reply stored(id: int);
            component store {
              table items(key: string);
              table seen(%s: int);
              items(k)     :- put(_, _, k).
              seen(id)     :- put(_, id, _).
              stored@c(id) :~ put(c, id, _).
            }
        """;
    fixture.apply("shop", shop.formatted("", "id"));
    String before = fixture.makeReady("shop").getStatus().activePlan();
    FailingStateTransfer transfer =
        new FailingStateTransfer(fixture, "shop", FailingStateTransfer.Stage.STARTED, 1);
    restart(transfer);
    fixture.apply("shop", shop.formatted("", "request"));
    fixture.await("shop", ConditionType.Stalled, Reason.StateWouldBeLost);
    String message = fixture.protocol("shop").getStatus().conditions().toString();
    assertTrue(message.contains("spec.plan.discard: [store.seen] allows the loss"), message);
    assertEquals(before, active("shop"));
    fixture.apply("shop", shop.formatted("store.seen", "request"));
    String after = fixture.makeReady("shop").getStatus().activePlan();
    assertNotEquals(before, after);
    String loss = String.valueOf(fixture.protocol("shop").getStatus().lastDataLoss());
    assertTrue(loss.endsWith("plan " + after + " discarded the rows of store.seen"), loss);
    assertEquals(List.of(loss), fixture.warnings("shop", "DataDiscarded"));
    assertEquals(
        List.of("prepare", "hand", "release"), transfer.calls.stream().distinct().toList());
    fixture.apply("shop", shop.formatted("", "request"));
    assertEquals(after, fixture.makeReady("shop").getStatus().activePlan());
  }

  /** Until the pods of the other plan are gone. */
  private void awaitPods(String protocol, int count) throws Exception {
    var _ =
        fixture
            .client
            .apps()
            .statefulSets()
            .inNamespace(fixture.namespace)
            .withLabel(ObjectLabels.PROTOCOL, protocol)
            .informOnCondition(
                sets -> sets.stream().mapToInt(set -> set.getSpec().getReplicas()).sum() == count)
            .get(60, TimeUnit.SECONDS);
  }

  private void restart(StateTransfer transfer) {
    fixture.stopOperator();
    fixture.transfer = transfer;
    fixture.startOperator();
  }

  private static boolean waitsFor(ProtocolResource protocol, String text) {
    String waiting = protocol.getStatus().waitingFor();
    return waiting != null && waiting.contains(text);
  }
}
