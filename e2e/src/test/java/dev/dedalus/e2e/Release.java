package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An earlier release, which {@code e2e/slow} builds from its commit.
 *
 * @param tag the tag of its images, and its directory in {@code target/}
 */
record Release(String tag) {
  /** Version 0.5.0, whose running pods this operator leaves alone. */
  static final Release FIFTH = new Release("fifth-release");

  /** Version 0.6.0, the oldest whose running pods this operator upgrades. */
  static final Release SIXTH = new Release("sixth-release");

  /** Skips the current test unless the release is built. */
  void require() {
    assumeTrue(
        Files.exists(root().resolve("built")),
        tag + " is not built; run ./build slow cluster-upgrades");
  }

  /** Installs this release in a cluster without protocols, and makes a namespace for a test. */
  void prepare(TestCluster cluster, String namespace) {
    require();
    Images.load(cluster);
    new Charts(cluster).installResources();
    // An earlier release cannot read what other tests have left in terminating namespaces.
    cluster.kubectl("delete", "ded,dedplan", "--all", "--all-namespaces", "--ignore-not-found");
    install(cluster);
    Namespaces.create(cluster, namespace);
  }

  /** Replaces both installed charts with those of this release. */
  void install(TestCluster cluster) {
    Images.load(cluster, root());
    Charts charts = new Charts(cluster, root());
    charts.installResources();
    charts.installOperator("--set=image.tag=" + tag + ",nodeImage.tag=" + tag);
  }

  private Path root() {
    return Repository.ROOT.resolve("target").resolve(tag);
  }
}
