package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command and the images take their version from pom.xml, and these files must repeat it. */
class VersionTest {
  @ParameterizedTest
  @CsvSource({
    "clients/python/pyproject.toml, version =",
    "helm/dedalus-crds/Chart.yaml, version:",
    "helm/dedalus-crds/Chart.yaml, appVersion:",
    "helm/dedalus-operator/Chart.yaml, version:",
    "helm/dedalus-operator/Chart.yaml, appVersion:",
    "e2e/src/test/resources/dev/dedalus/e2e/one-node.yaml, image: dedalus/dedalus-node:"
  })
  void aFileHasTheVersionOfTheProject(String file, String key) {
    assertEquals(Repository.version(), Repository.valueAfter(Path.of(file), key).replace("\"", ""));
  }
}
