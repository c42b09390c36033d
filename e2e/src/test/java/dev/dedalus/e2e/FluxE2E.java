package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manages the sample with Flux's own library, through the program in {@code e2e/flux}. */
@Tag("slow-cluster-install")
@NeedsCluster(nodes = 3)
class FluxE2E {
  private static final String NAMESPACE = "flux";

  private final TestCluster cluster;
  private final Path manifest;

  FluxE2E(TestCluster cluster, @TempDir Path folder) {
    this.cluster = cluster;
    this.manifest = folder.resolve("trial.yaml");
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void aServiceIsHealthyAndHasNoDriftAfterEachChange() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    String small =
        Files.readString(Repository.ROOT.resolve("crds/samples/trial.yaml"))
            .replace("{name: trial}", "{name: trial, namespace: " + NAMESPACE + "}");
    String large = small.replace("maxPods: 4", "maxPods: 7");

    apply(small, "created", "4/4 AllReady");
    apply(large, "configured", "7/7 AllReady");
    apply(large + "  hibernated: true\n", "configured", "0/0 Hibernated");
    apply(large, "configured", "7/7 AllReady");
  }

  private void apply(String text, String action, String status) throws Exception {
    Files.writeString(manifest, text);
    Process flux =
        new ProcessBuilder(
                "go",
                "run",
                "-gcflags=all=-N -l -dwarf=false",
                ".",
                cluster.kubeconfig().toAbsolutePath().toString(),
                manifest.toString())
            .directory(Repository.ROOT.resolve("e2e/flux").toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String object = "DedalusProtocol/" + NAMESPACE + "/trial ";
    assertEquals(
        List.of(object + action, object + "unchanged"),
        flux.inputReader(StandardCharsets.UTF_8).lines().toList());
    assertEquals(0, flux.waitFor());
    assertEquals(
        status,
        new KeyValues(cluster, NAMESPACE)
            .field("ded/trial", "{.status.pods} {.status.conditions[0].reason}"));
  }
}
