package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The charts of this build, installed as docs/start/installation.md says. */
final class Charts {
  static final String NAMESPACE = "dedalus";

  private final TestCluster cluster;
  private final Path root;

  Charts(TestCluster cluster) {
    this(cluster, Repository.ROOT);
  }

  /** The charts of another source tree. */
  Charts(TestCluster cluster, Path root) {
    this.cluster = cluster;
    this.root = root;
  }

  /** Installs everything of this build, and makes a namespace for a test's protocols. */
  void prepare(String namespace) {
    Images.load(cluster);
    installResources();
    installOperator();
    Namespaces.create(cluster, namespace);
  }

  String installResources() {
    return cluster.helm(
        "upgrade",
        "--install",
        "dedalus-crds",
        chart("dedalus-crds"),
        "--namespace",
        NAMESPACE,
        "--create-namespace");
  }

  /** Installs the operator, or changes how it is installed, and waits until it is ready. */
  String installOperator(String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "upgrade",
                "--install",
                "--reset-values",
                "dedalus-operator",
                chart("dedalus-operator")));
    words.addAll(
        List.of("--namespace", NAMESPACE, "--create-namespace", "--wait", "--timeout", "5m"));
    words.addAll(Arrays.asList(options));
    return cluster.helm(words.toArray(String[]::new));
  }

  /** Sets the number of the operator's pods. With 0, it returns when they have stopped. */
  void scaleOperator(int replicas) {
    String namespace = "--namespace=" + NAMESPACE;
    cluster.kubectl(namespace, "scale", "deployment/dedalus-operator", "--replicas=" + replicas);
    if (replicas == 0) {
      cluster.kubectl(
          namespace,
          "delete",
          "pods",
          "--selector=dedalus.dev/role=operator",
          "--ignore-not-found");
    }
  }

  private String chart(String name) {
    return root.resolve("helm/" + name).toString();
  }
}
