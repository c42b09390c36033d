package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The node image of an earlier release gets no plan with a step that it cannot replay. */
class ReleasedImageTest {
  private static final String RELEASED = "registry:5000/dedalus-node:0.5.0";
  private static final Path PROGRAM =
      Path.of("../optimizer/src/test/resources/dev/dedalus/testing/two-roles.ded");

  @Test
  void aRunningPlanStaysAndTheNextPlanGetsTheOperatorsImage() throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest(8, "Keep"));
    protocol.setNodeImage(RELEASED);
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

  private static String manifest(int pods, String policy) throws IOException {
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
        .formatted(pods, policy, Files.readString(PROGRAM).indent(6));
  }
}
