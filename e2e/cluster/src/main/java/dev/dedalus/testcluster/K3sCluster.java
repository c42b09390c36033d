package dev.dedalus.testcluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * K3s in containers of a Docker engine. The server is {@code node-1}, and the other nodes join it.
 * It has the node names, the storage class {@code local} and the busybox image that tests know from
 * {@link SourceCluster}, but no {@link Capability}.
 */
final class K3sCluster implements TestCluster {
  static final String IMAGE = "rancher/k3s:v1.34.1-k3s1";

  private static final String BUSYBOX = "busybox:1.37";
  private static final String SERVER = "k3s-server";
  private static final String TOKEN = "test-cluster";
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final String TIMEOUT = "--timeout=240s";
  private static final String LOCAL_VOLUMES =
      """
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: local}
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      """;

  private final Network network = Network.newNetwork();
  private final List<GenericContainer<?>> containers = new ArrayList<>();
  private final Set<Path> loadedImages = new HashSet<>();
  private final Path kubeconfig;
  private final int nodes;

  private K3sCluster(Path kubeconfig, int nodes) {
    this.kubeconfig = kubeconfig;
    this.nodes = nodes;
  }

  /**
   * Open if a Docker engine has the K3s image. It asks the {@code docker} command, because
   * Testcontainers pulls and starts a container of its own when it first connects.
   */
  static Offer offer(int nodes) {
    for (String program : List.of("docker", "kubectl", "helm")) {
      if (!Command.isInstalled(program)) {
        return new Offer.Closed("K3s needs the command " + program);
      }
    }
    if (!succeeds("docker", "version")) {
      return new Offer.Closed("the Docker engine does not answer");
    }
    if (!succeeds("docker", "image", "inspect", IMAGE)) {
      return new Offer.Closed("K3s needs its image (docker pull " + IMAGE + ")");
    }
    return new Offer.Open(() -> start(nodes));
  }

  private static boolean succeeds(String... words) {
    return new Command(List.of(words), Map.of(), LIMIT).run().status() == 0;
  }

  private static K3sCluster start(int nodes) {
    try {
      K3sCluster cluster = new K3sCluster(Files.createTempFile("k3s", ".kubeconfig"), nodes);
      try {
        cluster.startServer();
        if (nodes > 0) {
          cluster.startNodes();
        }
        return cluster;
      } catch (IOException | RuntimeException e) {
        cluster.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void startServer() throws IOException {
    K3sContainer server = new K3sContainer(DockerImageName.parse(IMAGE));
    containers.add(server);
    List<String> command = new ArrayList<>(List.of(server.getCommandParts()));
    // Namespaces cannot be deleted while the API of the metrics server is unavailable.
    command.addAll(List.of("--node-name=node-1", "--disable=servicelb,metrics-server"));
    if (nodes == 0) {
      // These tests write the statuses of pods, which a scheduler or a kubelet would overwrite.
      command.addAll(
          List.of("--disable-agent", "--disable-scheduler", "--disable=coredns,local-storage"));
    }
    server
        .withCommand(command.toArray(String[]::new))
        .withNetwork(network)
        .withNetworkAliases(SERVER)
        .withEnv("K3S_TOKEN", TOKEN)
        .withCopyToContainer(
            Transferable.of(LOCAL_VOLUMES), "/var/lib/rancher/k3s/server/manifests/local.yaml")
        // This account exists once the API server answers and the controllers run.
        .waitingFor(
            Wait.forSuccessfulCommand("kubectl get serviceaccount default")
                .withStartupTimeout(LIMIT))
        .start();
    Files.writeString(kubeconfig, server.getKubeConfigYaml());
  }

  /** An agent exposes no port, so Testcontainers does not wait for it. */
  private void startNodes() {
    for (int node = 2; node <= nodes; node++) {
      GenericContainer<?> agent = new GenericContainer<>(DockerImageName.parse(IMAGE));
      containers.add(agent);
      agent
          .withNetwork(network)
          .withPrivilegedMode(true)
          .withTmpFs(Map.of("/run", "", "/var/run", ""))
          .withEnv("K3S_TOKEN", TOKEN)
          .withCommand("agent", "--server=https://" + SERVER + ":6443", "--node-name=node-" + node)
          .start();
    }
    for (int node = 1; node <= nodes; node++) {
      await("node/node-" + node, "Ready");
    }
    await("deployment/coredns", "Available");
    await("deployment/local-path-provisioner", "Available");
    for (GenericContainer<?> node : containers) {
      run(node, "crictl", "pull", BUSYBOX);
      String pulled = run(node, "ctr", "-n", "k8s.io", "images", "list", "-q", "name~=" + BUSYBOX);
      run(node, "ctr", "-n", "k8s.io", "images", "tag", pulled, "testcluster.local/busybox:1");
    }
  }

  private void await(String object, String condition) {
    kubectl("wait", "--namespace=kube-system", "--for=create", object, TIMEOUT);
    kubectl("wait", "--namespace=kube-system", "--for=condition=" + condition, object, TIMEOUT);
  }

  @Override
  public Path kubeconfig() {
    return kubeconfig;
  }

  @Override
  public int nodes() {
    return nodes;
  }

  @Override
  public synchronized void loadImage(Path archive) {
    if (!loadedImages.contains(archive.toAbsolutePath())) {
      for (GenericContainer<?> node : containers.subList(0, nodes)) {
        node.copyFileToContainer(MountableFile.forHostPath(archive), "/tmp/image.tar");
        run(node, "ctr", "-n", "k8s.io", "images", "import", "/tmp/image.tar");
      }
      loadedImages.add(archive.toAbsolutePath());
    }
  }

  @Override
  public String kubectl(String... arguments) {
    return runOnHost("kubectl", arguments);
  }

  @Override
  public List<String> kubectlCommand() {
    return List.of("env", "KUBECONFIG=" + kubeconfig, "kubectl");
  }

  @Override
  public String helm(String... arguments) {
    return runOnHost("helm", arguments);
  }

  @Override
  public void close() {
    containers.reversed().forEach(GenericContainer::stop);
    network.close();
    try {
      Files.deleteIfExists(kubeconfig);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String runOnHost(String program, String... arguments) {
    List<String> words = new ArrayList<>(List.of(program));
    words.addAll(Arrays.asList(arguments));
    return new Command(words, Map.of("KUBECONFIG", kubeconfig.toString()), LIMIT).output();
  }

  /** Runs a command on a node, and returns its output. */
  private static String run(GenericContainer<?> node, String... command) {
    String words = String.join(" ", command);
    try {
      ExecResult result = node.execInContainer(command);
      if (result.getExitCode() != 0) {
        throw new TestClusterException(
            words + " ended with status " + result.getExitCode() + ":\n" + result.getStderr());
      }
      return result.getStdout().strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TestClusterException(words + " was interrupted", e);
    }
  }
}
