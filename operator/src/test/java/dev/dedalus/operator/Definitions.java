package dev.dedalus.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The CRDs on the test API server, which all tests share. */
final class Definitions {
  private static final int SECONDS_MAX = 60;
  private static final Path CRDS = Path.of("../helm/dedalus-crds/templates");
  private static final List<String> NAMES = List.of("dedalusprotocols", "dedalusplans");
  private static final Object LOCK = new Object();

  private Definitions() {}

  /** Installs the CRDs if they are missing, and waits until they are established. */
  static void install(KubernetesClient client) {
    for (String name : NAMES) {
      create(client, name);
      client
          .apiextensions()
          .v1()
          .customResourceDefinitions()
          .withName(name + ".dedalus.dev")
          .waitUntilCondition(
              crd ->
                  crd != null
                      && crd.getStatus() != null
                      && crd.getStatus().getConditions() != null
                      && crd.getStatus().getConditions().stream()
                          .anyMatch(one ->
                              one.getType().equals("Established")
                                  && one.getStatus().equals("True")),
              SECONDS_MAX,
              TimeUnit.SECONDS);
    }
  }

  private static void create(KubernetesClient client, String name) {
    var definitions = client.apiextensions().v1().customResourceDefinitions();
    synchronized (LOCK) {
      if (definitions.withName(name + ".dedalus.dev").get() != null) {
        return;
      }
      try (InputStream text = Files.newInputStream(CRDS.resolve(name + ".yaml"))) {
        client.load(text).serverSideApply();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Deletes the CRDs with all their resources. Only an isolated test class may call this. */
  static void delete(KubernetesClient client) {
    for (String name : NAMES) {
      var definition =
          client.apiextensions().v1().customResourceDefinitions().withName(name + ".dedalus.dev");
      definition.delete();
      definition.waitUntilCondition(crd -> crd == null, SECONDS_MAX, TimeUnit.SECONDS);
    }
  }
}
