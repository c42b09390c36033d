package dev.dedalus.operator.validate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.crds.manifest.ManifestReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class AffinityCheckTest {
  @Test
  void whatAPodMayHaveIsTaken() {
    String terms = "[{topologyKey: rack, labelSelector: {matchLabels: {noisy: \"true\"}}}]";
    assertEquals(List.of(), check("requiredDuringSchedulingIgnoredDuringExecution: " + terms));
  }

  @Test
  void aFieldThatKubernetesDoesNotHaveIsNamedWithItsPlace() {
    ManifestProblem problem = check("requiredDuringScheduling: []").getFirst();
    assertEquals("spec.pods.podTemplate.affinity.podAffinity", problem.path());
    assertEquals(
        "spec.pods.podTemplate.affinity.podAffinity is not a valid Kubernetes affinity:"
            + " .requiredDuringScheduling is wrong",
        problem.message());
  }

  private static List<ManifestProblem> check(String affinity) {
    String text =
        "{apiVersion: dedalus.dev/v1alpha1, kind: DedalusProtocol, metadata: {name: a}, spec: {"
            + "program: {library: x}, pods: {podTemplate: {affinity: {podAffinity: {"
            + affinity
            + "}}}}}}";
    return AffinityCheck.of(ManifestReader.read("test", text).manifest().orElseThrow());
  }
}
