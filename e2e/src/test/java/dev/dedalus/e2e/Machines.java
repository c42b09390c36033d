package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;

/** The three machines of a cluster, by their numbers. */
record Machines(TestCluster cluster) {
  private static final int COUNT = 3;
  private static final String NAME = "node-";

  static String name(int machine) {
    return NAME + machine;
  }

  static int number(String name) {
    return Integer.parseInt(name.substring(NAME.length()));
  }

  /** One that runs neither the cluster's names nor the operator. */
  int expendable() {
    int names = behind("kube-system", "kube-dns");
    int next = names % COUNT + 1;
    return next == behind(Charts.NAMESPACE, "dedalus-operator-metrics") ? next % COUNT + 1 : next;
  }

  /** That of the pod behind a Service that has one. */
  int behind(String namespace, String service) {
    String name =
        cluster.kubectl(
            "--namespace=" + namespace,
            "get",
            "endpointslices",
            "--selector=kubernetes.io/service-name=" + service,
            "--output=jsonpath={.items[0].endpoints[?(@.conditions.ready==true)].nodeName}");
    return number(name);
  }

  /** Waits until Kubernetes says this of a machine: {@code True}, or {@code Unknown}. */
  void await(int machine, String ready) {
    cluster.kubectl(
        "wait",
        "node/" + name(machine),
        "--for=jsonpath={.status.conditions[?(@.type==\"Ready\")].status}=" + ready,
        "--timeout=120s");
  }
}
