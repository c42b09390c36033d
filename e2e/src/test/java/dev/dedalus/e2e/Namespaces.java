package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;

/**
 * Creates and deletes the namespace of a test. Deletion takes about 15 seconds, most of it idle, so
 * it overlaps with the next test unless that test uses the same name.
 */
final class Namespaces {
  /** See "Faster JVMs" in e2e/cluster/README.md. */
  private static final String JIT_LABEL = "testcluster.local/jit";

  private Namespaces() {}

  /**
   * Creates an empty namespace, after an earlier one of that name is gone. Its pods use only the
   * first tier of the JIT compiler.
   */
  static void create(TestCluster cluster, String name) {
    cluster.kubectl("delete", "namespace", name, "--ignore-not-found");
    cluster.kubectl("create", "namespace", name);
    cluster.kubectl("label", "namespace", name, JIT_LABEL + "=quick");
  }

  /** Lets new pods run with the image's own JVM options, for a test of speed or memory. */
  static void useOptimizingJit(TestCluster cluster, String name) {
    cluster.kubectl("label", "namespace", name, JIT_LABEL + "-");
  }

  /** Starts the deletion and returns at once. */
  static void delete(TestCluster cluster, String name) {
    cluster.kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found");
  }
}
