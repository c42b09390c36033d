package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.plan.RecentFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node image of an earlier release gets no plan with a step that it cannot replay. */
class ReleasedImageTest {
  private static final String RELEASED = "registry:5000/dedalus-node:0.5.0";
  private static final Path PROGRAM =
      Path.of("../optimizer/src/test/resources/dev/dedalus/testing/two-roles.ded");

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
  void pinnedImagesAreOfOneVersionOnlyIfTheirTagsSaySo() {
    assertEquals(RecentFeatures.REWRITES, unsupported("node@sha256:1", "operator@sha256:2"));
    assertEquals(List.of(), unsupported("node:6@sha256:1", "registry:5/operator:6@sha256:2"));
  }

  private static List<String> unsupported(String nodeImage, String operatorImage) {
    return new OperatorSettings(nodeImage, operatorImage, Duration.ZERO, Platform.KUBERNETES, false)
        .unsupportedRewrites();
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
