package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import java.util.List;

/** The images of this build, which {@code ./build e2e} makes before the tests run. */
final class Images {
  private Images() {}

  /** Puts them on every node. */
  static void load(TestCluster cluster) {
    load(cluster, Repository.ROOT);
  }

  /** The same for the images of another source tree. */
  static void load(TestCluster cluster, Path root) {
    for (String name : List.of("dedalus-node", "dedalus-operator")) {
      cluster.loadImage(root.resolve("dist/images/target/" + name + ".tar"));
    }
  }
}
