package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.jar.JarFile;

/** The operator as it is deployed: the process that its image runs. */
final class OperatorProcess implements AutoCloseable {
  private static final int LOOKS_MAX = 600;

  /** What the process calls itself at the API server. */
  static final String USER_AGENT = "operator-process";

  /** The variable that limits the watched namespaces. Without it the process watches all. */
  static final String NAMESPACES = "QUARKUS_OPERATOR_SDK_NAMESPACES";

  private static final Path JAR = Path.of("target/quarkus-app/quarkus-run.jar");
  private static final Path ARGUMENTS = Path.of("../dist/images/operator.args");
  private static final int SECONDS_MAX = 120;
  private static final long LOOK_NANOS = 50_000_000;
  private static final String LISTENS = "Listening on: http://0.0.0.0:";

  private final Process process;
  private final Path log;

  private OperatorProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /**
   * Starts it.
   *
   * @param name of its pod, and of its log in {@code target/}
   * @param heapMebibytes in its pod, three fifths of the memory limit
   */
  static OperatorProcess start(Path kubeconfig, String name, int heapMebibytes) throws IOException {
    return start(kubeconfig, name, heapMebibytes, Map.of());
  }

  /** The same with more variables in its environment. */
  static OperatorProcess start(
      Path kubeconfig, String name, int heapMebibytes, Map<String, String> variables)
      throws IOException {
    List<String> options = new ArrayList<>(List.of("@" + ARGUMENTS));
    options.add("-Xmx" + heapMebibytes + "m");
    options.add("-XX:TieredStopAtLevel=1"); // it ends before better code would pay
    return start(kubeconfig, name, options, variables);
  }

  /** Starts it with only the JVM options of its image, and sized for a pod's memory limit. */
  static OperatorProcess startAsInPod(
      Path kubeconfig, String name, int limitMebibytes, Map<String, String> variables)
      throws IOException {
    List<String> options =
        List.of(
            "@" + ARGUMENTS,
            "-XX:MaxRAM=" + limitMebibytes + "m",
            "-Ddedalus.memory-mebibytes=" + limitMebibytes);
    return start(kubeconfig, name, options, variables);
  }

  /** Starts it as in the default pod, for one namespace, and with the tests' custom functions. */
  static OperatorProcess startWithFunctions(Path kubeconfig, String namespace) throws IOException {
    String classPath = JAR + File.pathSeparator + "target/test-classes";
    return startAsInPod(
        kubeconfig,
        namespace,
        512,
        Map.of("DEDALUS_LEASE_NAME", namespace, NAMESPACES, namespace, "CLASSPATH", classPath));
  }

  private static OperatorProcess start(
      Path kubeconfig, String name, List<String> options, Map<String, String> variables)
      throws IOException {
    Path log = Path.of("target", name + ".log").toAbsolutePath();
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(options);
    words.add("-Dkubernetes.user.agent=" + USER_AGENT);
    words.add("-Dquarkus.http.port=0");
    if (variables.containsKey("CLASSPATH")) {
      words.add("--add-opens=java.base/java.lang=ALL-UNNAMED"); // as in the jar's manifest
      try (JarFile jar = new JarFile(JAR.toFile())) {
        words.add(jar.getManifest().getMainAttributes().getValue("Main-Class"));
      }
    } else {
      words.addAll(List.of("-jar", JAR.toString()));
    }
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("KUBECONFIG", kubeconfig.toAbsolutePath().toString());
    builder.environment().put("POD_NAMESPACE", "default");
    builder.environment().put("POD_NAME", name);
    builder.environment().putAll(variables);
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    return new OperatorProcess(builder.start(), log);
  }

  String log() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the log is as it should be; fails if the process ends before, or never. */
  String await(Predicate<String> wanted) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    while (!wanted.test(log())) {
      assertTrue(process.isAlive() && System.nanoTime() < deadline, this::log);
      LockSupport.parkNanos(LOOK_NANOS);
    }
    return log();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** The planner process, if one runs. */
  Optional<ProcessHandle> planner() {
    return process.children().findFirst();
  }

  /** Ends it without a chance to clean up. */
  void kill() {
    process.destroyForcibly();
  }

  /** Asks it to end, as a kubelet does. */
  void stop() {
    process.destroy();
  }

  /** The status with which it ends. */
  int awaitEnd() throws InterruptedException {
    assertTrue(process.waitFor(SECONDS_MAX, TimeUnit.SECONDS), this::log);
    return process.exitValue();
  }

  /** Waits until its server listens, and returns the port. */
  int port() throws Exception {
    String text = await(log -> log.contains(LISTENS));
    return Integer.parseInt(
        text.substring(text.indexOf(LISTENS) + LISTENS.length()).split("\\D", 2)[0]);
  }

  /** What a path of its own server says. */
  String get(String path) throws Exception {
    int port = port();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  /** Memory in use, in MiB. */
  long residentMebibytes() throws IOException {
    return mebibytes("VmRSS:");
  }

  /** The most resident memory since the start, in MiB. */
  long peakMebibytes() throws IOException {
    return mebibytes("VmHWM:");
  }

  private long mebibytes(String field) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    stop();
    process.onExit().join();
  }

  /** Waits until a page contains a text, and returns that page. */
  String await(String path, String text) throws Exception {
    String last = "";
    for (int i = 0; i < LOOKS_MAX && !last.contains(text); i++) {
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      last = get(path);
    }
    assertTrue(last.contains(text), last);
    return last;
  }
}
