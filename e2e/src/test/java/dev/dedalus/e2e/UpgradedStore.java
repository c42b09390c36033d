package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** A protocol that an earlier release starts, with a client that retries and the keys it wrote. */
final class UpgradedStore implements AutoCloseable {
  /** Writers at full speed would leave a small machine no CPU for the pods that start. */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(250);

  private static final Path MANIFESTS = Path.of("src/test/resources/dev/dedalus/e2e/upgrades");
  private static final int KEYS_PER_STAGE = 10;
  private static final int READERS = 2;

  final SecuredProtocol protocol;
  final RetryingClient http;

  private final KeyValues namespace;
  private final NewKeys keys;
  private final SwitchingTransport transport;

  /** Applies the manifest {@code NAME.yaml}, without waiting for the protocol. */
  UpgradedStore(KeyValues namespace, String name, NewKeys keys) {
    this.namespace = namespace;
    this.keys = keys;
    this.protocol = new SecuredProtocol(namespace, name);
    // The Service gets another address when the protocol is created again, so this uses its name.
    this.transport = new SwitchingTransport(namespace.cluster());
    this.http =
        new RetryingClient(
            transport,
            List.of("http://" + protocol.host() + ".cluster.local:8080"),
            new RetryingClient.Policy(30, 500, true, false));
    create();
  }

  void create() {
    Path manifest = MANIFESTS.resolve(protocol.name() + ".yaml").toAbsolutePath();
    namespace.kubectl("apply", "--filename", manifest.toString());
  }

  /** Takes the changelog's step that keeps the clients of an earlier release working. */
  void stayOpen() {
    protocol.patch("{\"access\":{\"anonymous\":true,\"from\":" + KeyValues.EVERY_SOURCE + "}}");
  }

  /** Waits until the routers serve anonymous clients, after {@link #stayOpen}. */
  void awaitOpen() throws Exception {
    protocol.await(
        "open routers",
        () ->
            condition("Open", "status").equals("True")
                && condition("Ready", "status").equals("True"));
  }

  /** Makes the client send all further requests with the binding. */
  void useBinding(Path folder) throws IOException {
    transport.use(protocol.binding(), folder);
  }

  /** Deletes the protocol, and waits until its pods are gone. Its volumes remain. */
  void delete() throws Exception {
    namespace.kubectl("delete", "ded/" + protocol.name());
    protocol.await("the end of all pods", () -> images().isEmpty());
  }

  void hibernate() throws Exception {
    protocol.patch("{\"hibernated\":true}");
    protocol.await("hibernation", () -> condition("Hibernated", "status").equals("True"));
  }

  void wake() {
    protocol.patch("{\"hibernated\":false}");
  }

  void awaitReady() throws Exception {
    protocol.await("readiness", () -> condition("Ready", "status").equals("True"));
  }

  /** Starts a client that writes new keys. A request that gets no answer fails the load. */
  Load startWriter() {
    return new Load(
        1,
        0,
        (_, _) -> {
          keys.write(http);
          LockSupport.parkNanos(WRITE_PAUSE.toNanos());
        });
  }

  void writeKeys() {
    Load.complete(1, KEYS_PER_STAGE, (_, _) -> keys.write(http));
  }

  /** Reads every key that was written. The writer must have stopped. */
  void requireKeys() {
    keys.requireAll(http, READERS);
  }

  /** Waits for a reason of the condition {@code UpToDate}. */
  void awaitUpgrade(String reason) throws Exception {
    protocol.await(
        reason + " of " + protocol.name(), () -> condition("UpToDate", "reason").equals(reason));
  }

  /** Waits until only pods with this operator's image remain, and run the latest revision. */
  void awaitCurrent() throws Exception {
    awaitUpgrade("Current");
    awaitImage(currentTag());
    awaitReady();
    assertEquals(
        String.valueOf(LibraryRevision.LATEST.number()),
        protocol.status("effective.libraryRevision"));
    assertEquals("", protocol.status("lastDataLoss"));
  }

  void awaitImage(String tag) throws Exception {
    protocol.await(
        "the image " + tag, () -> images().equals(Set.of("dedalus/dedalus-node:" + tag)));
  }

  String condition(String type, String field) {
    return protocol.condition(type, field);
  }

  /** The steps of the active plan. */
  String steps() {
    return namespace.field("dedalusplan/" + protocol.status("activePlan"), "{.spec.plan.steps}");
  }

  /** A changed template shows in its revision before any pod restarts. */
  String planAndPods() {
    return String.join(
        "\n",
        protocol.status("activePlan"),
        all("statefulsets", "status.updateRevision"),
        protocol.incarnations());
  }

  private Set<String> images() {
    String images = all("pods", "spec.containers[0].image");
    return images.isBlank() ? Set.of() : new TreeSet<>(List.of(images.split(" ")));
  }

  private String all(String kind, String field) {
    return namespace.kubectl(
        "get",
        kind,
        "--selector=dedalus.dev/protocol=" + protocol.name(),
        "--output=jsonpath={.items[*]." + field + "}");
  }

  private String currentTag() {
    String image =
        namespace
            .cluster()
            .kubectl(
                "get",
                "deployment/dedalus-operator",
                "--namespace=" + Charts.NAMESPACE,
                "--output=jsonpath={.spec.template.spec.containers[0].image}");
    return image.substring(image.lastIndexOf(':') + 1).strip();
  }

  @Override
  public void close() {
    http.close();
  }
}
