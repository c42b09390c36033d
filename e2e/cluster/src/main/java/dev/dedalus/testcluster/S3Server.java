package dev.dedalus.testcluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A real S3-compatible server on loopback, with one empty bucket and one user. It is SeaweedFS,
 * which the script {@code e2e/cluster/seaweedfs} installs at the first use.
 */
public final class S3Server implements AutoCloseable {
  public static final String BUCKET = "backups";

  private static final String HOST = "127.0.0.1";
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(200);

  private final String accessKeyId = "test";
  private final String secretAccessKey = UUID.randomUUID().toString();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Path directory;
  private final int port;
  private final int filerPort;
  private final Process process;
  private final Thread hook;

  private S3Server(String program, List<Integer> ports) throws IOException {
    directory = Files.createTempDirectory("seaweedfs");
    port = ports.get(0);
    filerPort = ports.get(2);
    List<String> command = new ArrayList<>(List.of(program, "server"));
    command.addAll(options());
    List<String> services = List.of("s3", "filer", "master", "volume");
    for (int i = 0; i < services.size(); i++) {
      command.add("-" + services.get(i) + ".port=" + ports.get(2 * i));
      command.add("-" + services.get(i) + ".port.grpc=" + ports.get(2 * i + 1));
    }
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    hook = new Thread(process::destroyForcibly, "seaweedfs-down");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private List<String> options() throws IOException {
    Path users =
        Files.writeString(
            directory.resolve("users.json"),
            """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """
                .formatted(accessKeyId, secretAccessKey));
    return List.of(
        "-dir=" + directory,
        "-ip=" + HOST,
        "-ip.bind=" + HOST,
        "-master.telemetry=false",
        "-master.peers=none",
        "-master.volumeSizeLimitMB=1024",
        "-volume.max=64",
        "-volume.minFreeSpace=1MiB",
        "-filer.localSocket=" + directory.resolve("filer.sock"),
        "-s3",
        "-s3.config=" + users,
        "-s3.port.iceberg=0",
        "-s3.localSocket=" + directory.resolve("s3.sock"));
  }

  /** Starts a server on a free port, and waits until it stores objects. */
  public static S3Server start() {
    return start(FreePorts.any(1).getFirst());
  }

  /** Starts a server on a given port, such as that of {@link TestCluster#hostPort}. */
  public static S3Server start(int port) {
    List<Integer> ports =
        Stream.concat(Stream.of(port), FreePorts.any(8).stream()).distinct().toList();
    String script = SourceCluster.script().resolveSibling("seaweedfs").toString();
    String program = new Command(List.of(script), Map.of(), LIMIT).output().strip();
    try {
      S3Server server = new S3Server(program, ports);
      server.awaitReady();
      return server;
    } catch (IOException e) {
      throw new TestClusterException("cannot start " + program + ": " + e.getMessage(), e);
    }
  }

  private void awaitReady() throws IOException {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      try {
        put("ready", new byte[1]);
        send(HttpRequest.newBuilder(file("ready")).DELETE());
        send(HttpRequest.newBuilder(URI.create(endpoint() + "/healthz")));
        return;
      } catch (IOException notYet) {
        if (!process.isAlive() || System.nanoTime() - deadline > 0) {
          String log = Files.readString(directory.resolve("log"));
          close();
          throw new IOException(notYet + "\n" + log, notYet);
        }
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }

  /** Returns the URL of the server. */
  public String endpoint() {
    return "http://" + HOST + ":" + port;
  }

  /** Returns the variables with which the commands reach the server. */
  public Map<String, String> environment() {
    return Map.of(
        "DEDALUS_S3_ENDPOINT", endpoint(),
        "DEDALUS_S3_ACCESS_KEY_ID", accessKeyId,
        "DEDALUS_S3_SECRET_ACCESS_KEY", secretAccessKey);
  }

  /** Writes an object through the server's own API, so without the code under test. */
  public void put(String key, byte[] content) throws IOException {
    send(HttpRequest.newBuilder(file(key)).PUT(HttpRequest.BodyPublishers.ofByteArray(content)));
  }

  /** Reads an object through the server's own API. */
  public byte[] get(String key) throws IOException {
    return send(HttpRequest.newBuilder(file(key)));
  }

  private URI file(String key) {
    return URI.create("http://" + HOST + ":" + filerPort + "/buckets/" + BUCKET + "/" + key);
  }

  private byte[] send(HttpRequest.Builder request) throws IOException {
    try {
      HttpResponse<byte[]> response =
          http.send(
              request.version(HttpClient.Version.HTTP_1_1).timeout(LIMIT).build(),
              HttpResponse.BodyHandlers.ofByteArray());
      if (response.statusCode() / 100 != 2) {
        throw new IOException(
            response + ": " + new String(response.body(), StandardCharsets.UTF_8));
      }
      return response.body();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TestClusterException("interrupted while waiting for SeaweedFS", e);
    }
  }

  /** Stops the server and deletes its data. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    Runtime.getRuntime().removeShutdownHook(hook);
    http.close();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new TestClusterException("cannot delete " + directory, e);
    }
  }
}
