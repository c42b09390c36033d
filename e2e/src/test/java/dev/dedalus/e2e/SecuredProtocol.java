package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A protocol with TLS, as its status, its Secrets and its pods show it. */
record SecuredProtocol(KeyValues store, String name) {
  /** A switch takes three deliveries by the kubelets, of up to 90 seconds each, and a rollout. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(8);

  private static final Duration POLL = Duration.ofSeconds(2);

  String status(String jsonPath) {
    return store.field("ded/" + name, "{.status." + jsonPath + "}");
  }

  void patch(String spec) {
    store.kubectl("patch", "ded/" + name, "--type=merge", "--patch={\"spec\":" + spec + "}");
  }

  void awaitTlsReason(String reason) throws Exception {
    await(reason, () -> status("conditions[?(@.type==\"TlsReady\")].reason").equals(reason));
  }

  /** Polls, because some waits are longer than a single command of the test cluster may take. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.call()) {
      assertTrue(
          System.nanoTime() - deadline < 0,
          () -> "timed out waiting for " + what + ": " + status("conditions"));
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Copies the published CAs to a file, as a client's kubelet would, and returns them. */
  String copyBundle(Path file) throws IOException {
    String bundle = store.field("configmap/" + name + "-ca", "{.data.ca\\.crt}");
    Path temporary = Files.writeString(file.resolveSibling("bundle.tmp"), bundle);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    return bundle;
  }

  String secretEntry(String secret, String key) {
    String encoded = store.field("secret/" + secret, "{.data." + key.replace(".", "\\.") + "}");
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  /** Returns the entries of the binding that a client needs. */
  Map<String, String> binding() {
    return Stream.of("token", "ca.crt")
        .collect(Collectors.toMap(key -> key, key -> secretEntry(status("binding.name"), key)));
  }

  String condition(String type, String field) {
    return status("conditions[?(@.type==\"%s\")].%s".formatted(type, field));
  }

  /** Changes whenever a pod is replaced or one of its containers restarts. */
  String incarnations() {
    return store.kubectl(
        "get",
        "pods",
        "--selector=dedalus.dev/protocol=" + name,
        "--output=jsonpath={.items[*].metadata.uid} {.items[*].status.containerStatuses[*].restartCount}");
  }

  String address(String pod) {
    return store.field("pod/" + pod, "{.status.podIP}");
  }

  /** Returns the prefix of a command that runs on a pod's node, where no NetworkPolicy applies. */
  List<String> besidePod(String pod) {
    String node = store.field("pod/" + pod, "{.spec.nodeName}");
    int number = Integer.parseInt(node.substring(node.lastIndexOf('-') + 1));
    return new ArrayList<>(store.cluster().insideNode(number));
  }

  String serviceAddress() {
    return store.field("service/" + name, "{.spec.clusterIP}") + ":8080";
  }

  String host() {
    return name + "." + store.namespace() + ".svc";
  }
}
