package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;

/** Waits for a protocol or a pod to become ready. */
final class Readiness {
  private static final String TIMEOUT = "--timeout=5m";

  private Readiness() {}

  /** On failure, the error includes the resource's status, the pods and the warning events. */
  static void await(TestCluster cluster, String namespace, String resource) {
    String scope = "--namespace=" + namespace;
    try {
      cluster.kubectl(scope, "wait", "--for=condition=Ready", resource, TIMEOUT);
    } catch (TestClusterException notReady) {
      throw new AssertionError(describe(cluster, scope, resource), notReady);
    }
  }

  private static String describe(TestCluster cluster, String scope, String resource) {
    try {
      return String.join(
          "\n",
          cluster.kubectl(scope, "get", resource, "--output=jsonpath={.status}"),
          cluster.kubectl(scope, "get", "pods", "--output=wide"),
          cluster.kubectl(scope, "get", "events", "--field-selector=type=Warning"));
    } catch (TestClusterException unavailable) {
      return "cannot read the status of " + resource + ": " + unavailable.getMessage();
    }
  }
}
