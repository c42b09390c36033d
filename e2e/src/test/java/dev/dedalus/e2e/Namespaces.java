package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;

/**
 * Creates and deletes the namespace of a test. Deletion takes about 15 seconds, most of it idle, so
 * it overlaps with the next test unless that test uses the same name.
 */
final class Namespaces {
  private Namespaces() {}

  /** Creates an empty namespace, after an earlier one of that name is gone. */
  static void create(TestCluster cluster, String name) {
    cluster.kubectl("delete", "namespace", name, "--ignore-not-found");
    cluster.kubectl("create", "namespace", name);
  }

  /** Starts the deletion and returns at once. */
  static void delete(TestCluster cluster, String name) {
    cluster.kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found");
  }
}
