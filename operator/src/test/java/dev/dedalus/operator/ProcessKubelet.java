package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.build.Ports;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs the pods of a namespace as real processes, each with a loopback address of its own. It needs
 * Linux. Only the volume record is refreshed after a pod has started, and a process that exits is
 * not restarted.
 */
final class ProcessKubelet implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PROBE_MILLIS_MAX = 1_000;

  private final KubernetesClient client;
  private final String namespace;
  private final Path directory;
  private final String classPath;
  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, Running> running = new ConcurrentHashMap<>();

  private record Running(String uid, Process process, Path root) {}

  private interface VolumeWriter {
    void write(Volume volume, Path target) throws IOException;
  }

  ProcessKubelet(KubernetesClient client, String namespace, Path directory) throws Exception {
    this.client = client;
    this.namespace = namespace;
    this.directory = directory;
    this.classPath = nodeClassPath();
  }

  /** The launcher compiles the node, whose Netty version differs from the operator's. */
  private static String nodeClassPath() throws Exception {
    assertEquals(0, new ProcessBuilder("../dedalus", "version").start().waitFor());
    List<String> entries = new ArrayList<>();
    Stream.of(
            "optimizer/values",
            "optimizer/language",
            "optimizer/evaluator",
            "optimizer/runtime",
            "optimizer/rewrites",
            "node-image/client",
            "node-image/admin",
            "node-image")
        .forEach(module -> entries.add("../" + module + "/target/classes"));
    entries.add(Files.readString(Path.of("../cli/target/dependencies.txt")).strip());
    return String.join(":", entries);
  }

  /** Starts and stops processes to match the pods, and reports their readiness. */
  void sync() throws IOException {
    List<Pod> pods = client.pods().inNamespace(namespace).list().getItems();
    List<String> uids = pods.stream().map(pod -> pod.getMetadata().getUid()).toList();
    List.copyOf(running.entrySet()).stream()
        .filter(entry -> !uids.contains(entry.getValue().uid()))
        .forEach(entry -> stop(entry.getKey()));
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      try {
        forEachMount(pod, this::refreshRecord);
        if (!running.containsKey(name)) {
          running.put(name, start(pod));
        }
        report(pod, address(name));
      } catch (KubernetesClientException changed) {
        // The pod has changed, or a volume does not exist yet. The next call tries again.
      }
    }
  }

  /** Returns the loopback port that stands for the copy port or the control port of a pod. */
  int loopbackPort(String pod, int podPort) {
    String field = podPort == ControlProtocol.POD_PORT ? "controlPort" : "copyPort";
    try {
      Path output = Objects.requireNonNull(running.get(pod), pod).root().resolve("stdout");
      return JSON.readTree(Files.readAllLines(output).getLast()).path(field).asInt();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path root(Pod pod) {
    return directory.resolve(pod.getMetadata().getName() + "-" + pod.getMetadata().getUid());
  }

  private void forEachMount(Pod pod, VolumeWriter writer) throws IOException {
    for (VolumeMount mount : pod.getSpec().getContainers().getFirst().getVolumeMounts()) {
      Path target = Files.createDirectories(Path.of(root(pod) + mount.getMountPath()));
      for (Volume volume : pod.getSpec().getVolumes()) {
        if (volume.getName().equals(mount.getName())) {
          writer.write(volume, target);
        }
      }
    }
  }

  private Running start(Pod pod) throws IOException {
    String name = pod.getMetadata().getName();
    Path root = root(pod);
    Container container = pod.getSpec().getContainers().getFirst();
    forEachMount(pod, this::fill);
    UnaryOperator<String> inRoot = word -> word.startsWith("/") ? root + word : word;
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
    words.add("-Djdk.net.hosts.file=" + hostsFile());
    words.add("-Ddedalus.bind.address=" + address(name));
    words.add("-Ddedalus.client.bind.address=" + address(name));
    container.getArgs().stream().map(inRoot).forEach(words::add);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("HOSTNAME", name);
    container.getEnv().stream()
        .filter(variable -> variable.getValue() != null)
        .forEach(one -> builder.environment().put(one.getName(), inRoot.apply(one.getValue())));
    builder.redirectOutput(root.resolve("stdout").toFile());
    builder.redirectError(root.resolve("stderr").toFile());
    return new Running(pod.getMetadata().getUid(), builder.start(), root);
  }

  /** Writes the plan, the certificates or the access file. */
  private void fill(Volume volume, Path target) throws IOException {
    if (volume.getName().equals("plan")) {
      String name = volume.getConfigMap().getName();
      ConfigMap plan = client.configMaps().inNamespace(namespace).withName(name).require();
      decode(plan.getBinaryData(), target);
      Files.writeString(
          target.resolve(PlanResource.ADDRESSES),
          resolve(Objects.requireNonNull(plan.getData().get(PlanResource.ADDRESSES))));
    } else if (volume.getProjected() != null) {
      for (VolumeProjection source : volume.getProjected().getSources()) {
        if (source.getSecret() != null) {
          String name = source.getSecret().getName();
          decode(
              client.secrets().inNamespace(namespace).withName(name).require().getData(), target);
        } else {
          String name = source.getConfigMap().getName();
          ConfigMap map = client.configMaps().inNamespace(namespace).withName(name).require();
          for (Map.Entry<String, String> file : map.getData().entrySet()) {
            Files.writeString(target.resolve(file.getKey()), file.getValue());
          }
        }
      }
    }
  }

  /** A node with an empty volume waits for the record, which may be created after its pod. */
  private void refreshRecord(Volume volume, Path target) throws IOException {
    if (!volume.getName().equals("storage-records")) {
      return;
    }
    String name = volume.getConfigMap().getName();
    ConfigMap record = client.configMaps().inNamespace(namespace).withName(name).get();
    Map<String, String> files = record == null ? Map.of() : record.getData();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path staged = Files.writeString(directory.resolve("staged"), file.getValue());
      Files.move(staged, target.resolve(file.getKey()), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void decode(Map<String, String> files, Path target) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.write(target.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
    }
  }

  /** Replaces the DNS names of pods in an address file, and adds them to the hosts file. */
  private String resolve(String file) throws IOException {
    ObjectNode resolved = JSON.createObjectNode();
    for (var node : JSON.readTree(file).properties()) {
      String host = node.getValue().asText().split(":", 2)[0];
      String pod = host.split("\\.", 2)[0];
      Files.writeString(
          hostsFile(),
          address(pod) + " " + host + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      resolved.put(node.getKey(), address(pod) + ":" + Ports.PEERS);
    }
    return resolved.toString();
  }

  /** Old routers get the DNS names of their successors from the operator. */
  private Path hostsFile() {
    return directory.resolve("hosts");
  }

  private String address(String pod) {
    int next = addresses.size();
    return addresses.computeIfAbsent(pod, _ -> "127.77." + next / 250 + "." + (next % 250 + 1));
  }

  private void report(Pod pod, String address) {
    boolean hasStarted = "Running".equals(pod.getStatus().getPhase());
    if (SimulatedHosts.isReady(pod) || !(hasStarted || answers(address, "/healthz"))) {
      return;
    }
    boolean isReady = answers(address, "/readyz");
    if (isReady || !hasStarted) {
      Pod reported =
          new PodBuilder(pod)
              .withNewStatus()
              .withPhase("Running")
              .withPodIP(address)
              .addNewCondition()
              .withType("Ready")
              .withStatus(isReady ? "True" : "False")
              .endCondition()
              .endStatus()
              .build();
      client.resource(reported).subresource("status").update();
    }
  }

  private static boolean answers(String address, String path) {
    try {
      URI uri = URI.create("http://" + address + ":" + Ports.HEALTH + path);
      HttpURLConnection probe = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      probe.setReadTimeout(PROBE_MILLIS_MAX);
      try {
        return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        probe.disconnect();
      }
    } catch (IOException starting) {
      return false;
    }
  }

  private void stop(String pod) {
    Objects.requireNonNull(running.remove(pod)).process().destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }
}
