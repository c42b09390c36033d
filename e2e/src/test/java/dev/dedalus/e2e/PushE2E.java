package dev.dedalus.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The images and charts of this build are pushed to a registry as people do it, and are whole
 * there.
 */
class PushE2E {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TEAM = "team";
  private static final String TAG = Repository.version();

  @Test
  void bothImagesAreInTheRegistry() throws Exception {
    assumeTrue(ImageRegistry.isBuilt(), "e2e/cluster, which has the registry, is not built");
    try (ImageRegistry registry = ImageRegistry.start()) {
      String nodeDigest = built("dedalus-node");
      String operatorDigest = built("dedalus-operator");
      push(registry.host() + "/" + TEAM);
      JsonNode node = pulled(registry, "dedalus-node", nodeDigest);
      assertEquals("/opt/java/bin/java", node.path("config").path("Entrypoint").path(0).asText());
      JsonNode operator = pulled(registry, "dedalus-operator", operatorDigest);
      assertTrue(operator.path("config").path("Entrypoint").toString().contains("quarkus-run.jar"));
      for (JsonNode config : List.of(node, operator)) {
        assertEquals("65532:65532", config.path("config").path("User").asText());
        assertEquals("linux", config.path("os").asText());
        String machine = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        assertEquals(machine, config.path("architecture").asText());
      }
      assertTrue(pulledChart(registry, "dedalus-crds").contains("CustomResourceDefinition"));
      assertNamesImages(registry, "");
    }
  }

  @Test
  @Tag("slow-cluster-install")
  void aPushedChartHasTheTagOfItsImages() throws Exception {
    try (ImageRegistry registry = ImageRegistry.start()) {
      String script = Repository.ROOT.resolve("dist/push-charts").toString();
      var _ =
          Plugin.run(
              List.of(script, registry.host() + "/" + TEAM, "--tag", "1.10", "--plain-http"));
      assertNamesImages(registry, "1.10");
    }
  }

  private static void assertNamesImages(ImageRegistry registry, String tag) throws Exception {
    String files = pulledChart(registry, "dedalus-operator");
    for (String image : List.of("dedalus-operator", "dedalus-node")) {
      String values =
          "  repository: %s/%s/%s\n  tag: \"%s\"\n".formatted(registry.host(), TEAM, image, tag);
      assertTrue(files.contains(values), values);
    }
  }

  /** Returns the tar file of a chart as text. */
  private static String pulledChart(ImageRegistry registry, String chart) throws Exception {
    String repository = TEAM + "/charts/" + chart;
    JsonNode manifest = JSON.readTree(registry.get(repository, "manifests", TAG).body());
    assertTrue(manifest.toString().contains("cncf.helm.chart"), chart);
    byte[] archive = blob(registry, repository, manifest.at("/layers/0"));
    try (var tar = new GZIPInputStream(new ByteArrayInputStream(archive))) {
      return new String(tar.readAllBytes(), UTF_8);
    }
  }

  private static void push(String prefix) throws IOException, InterruptedException {
    Path log = Path.of("target/push.txt");
    List<String> words =
        List.of(
            Repository.ROOT.resolve("build").toString(),
            "push",
            prefix,
            "-Djib.allowInsecureRegistries=true");
    int status =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    assertEquals(0, status, Files.readString(log));
  }

  /** The digest of what is in the tar file. */
  private static String built(String name) throws IOException {
    return Files.readString(Repository.ROOT.resolve("dist/images/target/" + name + ".digest"));
  }

  /** Pulls all of an image and compares digests; its configuration. */
  private static JsonNode pulled(ImageRegistry registry, String name, String built)
      throws Exception {
    String repository = TEAM + "/" + name;
    HttpResponse<byte[]> manifest = registry.get(repository, "manifests", TAG);
    assertEquals(built, digest(manifest.body()));
    JsonNode content = JSON.readTree(manifest.body());
    assertTrue(content.path("layers").size() > 1, content.toString());
    for (JsonNode layer : content.path("layers")) {
      blob(registry, repository, layer);
    }
    return JSON.readTree(blob(registry, repository, content.path("config")));
  }

  private static byte[] blob(ImageRegistry registry, String repository, JsonNode description)
      throws Exception {
    String digest = description.path("digest").asText();
    byte[] blob = registry.get(repository, "blobs", digest).body();
    assertEquals(digest, digest(blob));
    assertEquals(description.path("size").asInt(), blob.length);
    return blob;
  }

  private static String digest(byte[] bytes) throws NoSuchAlgorithmException {
    return "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }
}
