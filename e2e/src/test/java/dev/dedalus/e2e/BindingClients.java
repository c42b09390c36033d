package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.Capability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A pod that mounts a binding, and for which curl and the three clients each repeat a request. The
 * test cluster has no images with them, so they are the host's programs. They use the pod's
 * network, its DNS settings and its mounted Secret.
 */
final class BindingClients implements AutoCloseable {
  static final Path SOURCES =
      Path.of("src/test/resources/dev/dedalus/e2e/binding").toAbsolutePath();

  private final SecuredProtocol protocol;
  private final Path folder;
  private final Map<String, Process> clients = new TreeMap<>();

  /** Starts the pod and the clients, which write their output into a folder. */
  BindingClients(SecuredProtocol protocol, Path folder) throws Exception {
    protocol.store().cluster().require(Capability.NODE_NETWORK);
    this.protocol = protocol;
    this.folder = folder;
    var _ =
        Plugin.run(
            List.of(
                "sh",
                "-c",
                "cd clients/go && CGO_ENABLED=0 go build -trimpath -o %s/go-client %s/client.go"
                    .formatted(folder, SOURCES)));
    Files.copy(SOURCES.resolve("Client.java.txt"), folder.resolve("Client.java"));

    Path pod = startPod();
    Files.writeString(
        folder.resolve("resolv.conf"), Files.readString(pod.resolve("root/etc/resolv.conf")));
    start(pod, "curl", "sh " + SOURCES.resolve("client.sh"));
    start(pod, "go", "./go-client");
    start(
        pod,
        "python",
        "env PYTHONPATH=%s/clients/python python3 -B %s/client.py"
            .formatted(Repository.ROOT, SOURCES));
    start(
        pod,
        "java",
        "%s/bin/java -XX:TieredStopAtLevel=1 -cp %s Client.java"
            .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
  }

  /**
   * Returns the directory of the pod's process in {@code /proc}, which a unique argument reveals.
   */
  private Path startPod() throws Exception {
    long seconds = 100_000 + ProcessHandle.current().pid();
    String manifest =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: clients}
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: clients
              image: testcluster.local/busybox:1
              command: [sleep, "%d"]
              volumeMounts: [{name: binding, mountPath: /binding}]
          volumes: [{name: binding, secret: {secretName: %s}}]
        """
            .formatted(seconds, protocol.status("binding.name"));
    protocol
        .store()
        .kubectl("apply", "--filename=" + Files.writeString(folder.resolve("pod.yaml"), manifest));
    protocol.store().kubectl("wait", "--for=condition=Ready", "pod/clients", "--timeout=120s");
    return Path.of("/proc", Plugin.run(List.of("pgrep", "-fx", "sleep " + seconds)).strip());
  }

  private void start(Path pod, String name, String command) throws IOException {
    ProcessBuilder client =
        new ProcessBuilder(
            "nsenter",
            "--net=" + pod.resolve("ns/net"),
            "unshare",
            "--mount",
            "sh",
            "-c",
            "mount --bind resolv.conf /etc/resolv.conf && exec %s %s/root/binding"
                .formatted(command, pod));
    client.environment().keySet().removeIf(key -> key.toLowerCase(Locale.ROOT).endsWith("_proxy"));
    client
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output(name).toFile());
    clients.put(name, client.start());
  }

  private Path output(String name) {
    return folder.resolve(name + ".log");
  }

  /** Waits until every client has read a text once more. A client exits at its first failure. */
  void awaitReads(String text) throws Exception {
    for (Map.Entry<String, Process> client : clients.entrySet()) {
      Path output = output(client.getKey());
      long before = reads(output, text);
      protocol.await(
          "a reply to " + client.getKey(),
          () -> {
            assertTrue(client.getValue().isAlive(), Files.readString(output));
            return reads(output, text) > before;
          });
    }
  }

  private static long reads(Path output, String text) throws IOException {
    return Files.readAllLines(output).stream().filter(line -> line.contains(text)).count();
  }

  /** Stops the clients, none of which may have failed. */
  void finish() throws Exception {
    Files.createFile(folder.resolve("stop"));
    for (Map.Entry<String, Process> client : clients.entrySet()) {
      assertEquals(0, client.getValue().waitFor(), Files.readString(output(client.getKey())));
    }
  }

  @Override
  public void close() {
    clients.values().forEach(Process::destroy);
  }
}
