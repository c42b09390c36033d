package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A pod that mounts a binding, in which curl and the three clients each repeat a request. The test
 * cluster has no images with them, so the pod also mounts the host's programs.
 */
final class BindingClients implements AutoCloseable {
  static final Path SOURCES =
      Path.of("src/test/resources/dev/dedalus/e2e/binding").toAbsolutePath();

  private final SecuredProtocol protocol;
  private final Path folder;
  private final Map<String, Process> clients = new TreeMap<>();

  /** Starts the pod and the clients, which write their output into a folder. */
  BindingClients(SecuredProtocol protocol, Path folder) throws Exception {
    this.protocol = protocol;
    this.folder = folder;
    String go = "cd clients/go && CGO_ENABLED=0 go build -trimpath -o %s/go-client %s/client.go";
    var _ = Plugin.run(List.of("sh", "-c", go.formatted(folder, SOURCES)));
    String python =
        Plugin.run(List.of("python3", "-c", "import sys; print(sys.base_prefix)")).strip();
    String java = System.getProperty("java.home");
    String classPath = System.getProperty("java.class.path");
    Stream<String> libraries =
        Stream.of(classPath.split(":"))
            .filter(entry -> !entry.startsWith(Repository.ROOT.toString()));
    startPod(
        Stream.concat(
                Stream.of(
                    "/usr",
                    "/lib",
                    "/lib64",
                    python,
                    Repository.ROOT.toString(),
                    folder.toString()),
                Stream.concat(
                    Stream.of(java),
                    libraries.filter(
                        entry -> entry.contains("netty") || entry.contains("jackson"))))
            .distinct()
            .toList());
    start("curl", "sh " + SOURCES.resolve("client.sh"));
    start("go", "./go-client");
    start(
        "python",
        "PYTHONPATH=%s/clients/python %s/bin/python3 -B %s/client.py"
            .formatted(Repository.ROOT, python, SOURCES));
    start(
        "java",
        "%s/bin/java -XX:TieredStopAtLevel=1 -cp %s --source 25 %s/Client.java.txt"
            .formatted(java, classPath, SOURCES));
  }

  private void startPod(List<String> hostPaths) throws IOException {
    String manifest =
        """
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "clients"},
         "spec": {"terminationGracePeriodSeconds": 0,
          "containers": [{"name": "clients", "image": "testcluster.local/busybox:1",
            "command": ["sleep", "3600"], "volumeMounts": [{"name": "binding", "mountPath": "/binding"}]}],
          "volumes": [{"name": "binding", "secret": {"secretName": "%s"}}]}}
        """;
    ObjectNode pod =
        (ObjectNode)
            new ObjectMapper().readTree(manifest.formatted(protocol.status("binding.name")));
    ArrayNode volumes = pod.withArray("/spec/volumes");
    for (String path : hostPaths.stream().filter(one -> Files.exists(Path.of(one))).toList()) {
      String name = "host-" + volumes.size();
      volumes.addObject().put("name", name).putObject("hostPath").put("path", path);
      pod.withArray("/spec/containers/0/volumeMounts")
          .addObject()
          .put("name", name)
          .put("mountPath", path)
          .put("readOnly", true);
    }
    Path file = Files.writeString(folder.resolve("pod.json"), pod.toString());
    protocol.store().kubectl("apply", "--filename", file.toString());
    protocol.store().kubectl("wait", "--for=condition=Ready", "pod/clients", "--timeout=120s");
  }

  private void start(String name, String command) throws IOException {
    List<String> words = new ArrayList<>(protocol.store().cluster().kubectlCommand());
    words.addAll(List.of("--namespace", protocol.store().namespace(), "exec", "clients", "--"));
    words.addAll(List.of("sh", "-c", "cd " + folder + " && " + command));
    clients.put(
        name,
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(output(name).toFile())
            .start());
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
