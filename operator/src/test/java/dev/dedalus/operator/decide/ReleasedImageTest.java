package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedChannel;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.plan.OperatorSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node image of an earlier release gets no plan with a step that it cannot replay. */
class ReleasedImageTest {
  private static final String RELEASED = "registry:5000/dedalus-node:0.5.0";
  private static final Path PROGRAM =
      Path.of("../optimizer/src/test/resources/dev/dedalus/testing/two-roles.ded");
  private static final Path NUMBERED = PROGRAM.resolveSibling("numbered-votes.ded");

  @ParameterizedTest
  @ValueSource(strings = {RELEASED, "mirror/node:stable", "registry:1/node@sha256:1", "node"})
  void aRunningPlanStaysAndTheNextPlanGetsTheOperatorsImage(String image) throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(8, "Keep"));
    protocol.setNodeImage(image);
    PlanContent before = protocol.deploy().plan().getSpec().current();
    assertEquals(List.of(), before.steps());

    protocol.setNodeImage(Samples.IMAGE);
    assertEquals(before, protocol.deploy().plan().getSpec().current());

    protocol.edit(manifest(9, "Keep"));
    PlanContent after = protocol.migrate().plan().getSpec().current();
    assertEquals(List.of("role-decoupling of server into server_copy"), after.steps());
    assertEquals(Samples.IMAGE, after.nodeImage());
  }

  @Test
  void aPlanDoesNotFollowToAnImageThatLacksItsStep() throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(8, "Follow"));
    protocol.deploy();
    protocol.setNodeImage(RELEASED);
    assertEquals(Samples.IMAGE, protocol.deploy().plan().getSpec().current().nodeImage());
  }

  @Test
  void anUpgradeKeepsAPlanThatAKeyedGateWouldImprove() throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(NUMBERED, 12, "Keep"));
    protocol.setNodeImage(RELEASED);
    PlanContent before = protocol.deploy().plan().getSpec().current();
    assertEquals(List.of(), before.steps());

    protocol.setNodeImage(Samples.IMAGE);
    assertEquals(before, protocol.deploy().plan().getSpec().current());

    protocol.edit(manifest(NUMBERED, 13, "Keep"));
    PlanContent after = protocol.migrate().plan().getSpec().current();
    assertEquals("keyed-decoupling of leader into leader_turn", after.steps().getFirst());
    assertTrue(after.channels().contains(new PlannedChannel("leader", "leader_turn")));
    assertTrue(after.channels().contains(new PlannedChannel("leader_turn", "leader")));
  }

  @Test
  void theNodeBeforeALoggedGateGetsAVolumeWithoutDurableRelations() throws IOException {
    String manifest =
        manifest(NUMBERED, 12, "Keep")
            .replace("component leader {", "component leader keeps open, votes {");
    PlannedPart upstream =
        new InMemoryProtocol(manifest).deploy().plan().getSpec().current().components().get(1);
    assertEquals("leader_turn", upstream.name());
    assertEquals(List.of(), upstream.keeps());
    assertTrue(upstream.hasLogs());
  }

  @Test
  @Tag("tier-2")
  void aGateAtADurablePartNeverGetsAnEarlierImage() {
    String paxos =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: paxos}
        spec:
          program: {library: benchmark/paxos}
          goals: {maxPods: 19}
          plan: {nodeImage: Follow}
        """;
    String durableGate = "asymmetric-decoupling of acceptor into acceptor_settled";
    InMemoryProtocol current = new InMemoryProtocol(paxos);
    assertTrue(current.deploy().plan().getSpec().current().steps().contains(durableGate));
    current.setNodeImage(RELEASED);
    assertEquals(Samples.IMAGE, current.deploy().plan().getSpec().current().nodeImage());

    InMemoryProtocol earlier = new InMemoryProtocol(paxos);
    earlier.setNodeImage(RELEASED);
    PlanContent plan = earlier.deploy().plan().getSpec().current();
    assertEquals(
        "asymmetric-decoupling of proposer into proposer_committed", plan.steps().getFirst());
    assertFalse(plan.steps().contains(durableGate));
    earlier.setNodeImage("mirror/node:stable");
    assertEquals("mirror/node:stable", earlier.deploy().plan().getSpec().current().nodeImage());
  }

  @Test
  void pinnedImagesAreOfOneVersionOnlyIfTheirTagsSaySo() {
    assertEquals(
        List.of("role-decoupling", "keyed-decoupling", "watermark-partitioning", "durable-gates"),
        unsupported("node@sha256:1", "operator@sha256:2"));
    assertEquals(List.of(), unsupported("node:6@sha256:1", "registry:5/operator:6@sha256:2"));
  }

  private static List<String> unsupported(String nodeImage, String operatorImage) {
    return new OperatorSettings(nodeImage, operatorImage, Duration.ZERO, Platform.KUBERNETES, false)
        .unsupportedRewrites();
  }

  private static String manifest(int pods, String policy) throws IOException {
    return manifest(PROGRAM, pods, policy);
  }

  private static String manifest(Path program, int pods, String policy) throws IOException {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: roles}
    spec:
      goals: {maxPods: %d}
      plan: {nodeImage: %s}
      program:
        inline: |
    %s
    """
        .formatted(pods, policy, Files.readString(program).indent(6));
  }
}
