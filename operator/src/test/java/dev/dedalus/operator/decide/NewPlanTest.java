package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedChannel;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.InMemoryProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image, the channels and the volumes of a plan with roles or gates. */
class NewPlanTest {
  private static final Path PROGRAM =
      Path.of("../optimizer/src/test/resources/dev/dedalus/testing/two-roles.ded");
  private static final Path NUMBERED = PROGRAM.resolveSibling("numbered-votes.ded");

  @ParameterizedTest
  @ValueSource(strings = {"mirror/node:stable", "registry:1/node@sha256:1", "node"})
  void theNameOfTheImageDoesNotLimitTheRewrites(String image) throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(8));
    protocol.setNodeImage(image);
    PlanContent plan = protocol.deploy().plan().getSpec().current();
    assertEquals(List.of("role-decoupling of server into server_copy"), plan.steps());
    assertEquals(image, plan.nodeImage());
  }

  @Test
  void aKeyedGateHasChannelsInBothDirections() throws IOException {
    PlanContent plan =
        new InMemoryProtocol(manifest(NUMBERED, 13)).deploy().plan().getSpec().current();
    assertEquals("keyed-decoupling of leader into leader_turn", plan.steps().getFirst());
    assertTrue(plan.channels().contains(new PlannedChannel("leader", "leader_turn")));
    assertTrue(plan.channels().contains(new PlannedChannel("leader_turn", "leader")));
  }

  @Test
  void theNodeBeforeALoggedGateGetsAVolumeWithoutDurableRelations() throws IOException {
    String manifest =
        manifest(NUMBERED, 12)
            .replace("component leader {", "component leader keeps open, votes {");
    PlannedPart upstream =
        new InMemoryProtocol(manifest).deploy().plan().getSpec().current().components().get(1);
    assertEquals("leader_turn", upstream.name());
    assertEquals(List.of(), upstream.keeps());
    assertTrue(upstream.hasLogs());
  }

  private static String manifest(int pods) throws IOException {
    return manifest(PROGRAM, pods);
  }

  private static String manifest(Path program, int pods) throws IOException {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: roles}
    spec:
      workload: {transport: Binary}
      goals: {maxPods: %d}
      program:
        inline: |
    %s
    """
        .formatted(pods, Files.readString(program).indent(6));
  }
}
