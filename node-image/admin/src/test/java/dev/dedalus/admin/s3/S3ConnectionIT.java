package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Responses that a healthy object store does not give, from HTTP servers on loopback. */
@Tag("slow-object-storage")
@Timeout(300)
class S3ConnectionIT {
  private static final S3Url OBJECT = S3Url.parse("s3://backups/kv.backup");

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Properties properties = (Properties) System.getProperties().clone();

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
    System.setProperties(properties);
  }

  /** Starts a server that records its requests under a name, and returns its URL. */
  private String serve(String name, HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String signature = exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(
                name + " " + String.valueOf(signature).replaceAll(".*Credential=|/.*", ""));
            var _ = exchange.getRequestBody().readAllBytes();
            handler.handle(exchange);
          }
        });
    server.start();
    servers.add(server);
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static void answer(HttpExchange exchange, int status) throws IOException {
    exchange.sendResponseHeaders(status, -1);
  }

  private static S3Settings settings(String endpoint) {
    return S3Settings.of(
        Map.of(
            S3Settings.ENDPOINT, endpoint,
            S3Settings.ACCESS_KEY_ID, "own-id",
            S3Settings.SECRET_ACCESS_KEY, "own-secret"));
  }

  private static String failure(Executable action) {
    return String.valueOf(assertThrows(IOException.class, action).getMessage());
  }

  private String failedDownload(String endpoint) throws IOException {
    try (BackupStore store = new BackupStore(settings(endpoint))) {
      return failure(() -> store.download(OBJECT, directory.resolve("download")));
    }
  }

  /** The SDK reads these properties wherever it would read the {@code AWS_*} variables. */
  @Test
  void theSettingsOfTheSdkSelectNoOtherServerAndNoOtherIdentity() throws IOException {
    String other = serve("other", exchange -> answer(exchange, 404));
    Path profile =
        Files.writeString(
            directory.resolve("config"),
            """
            [default]
            endpoint_url = %s
            use_fips_endpoint = true
            use_dualstack_endpoint = true
            aws_access_key_id = other-id
            aws_secret_access_key = other-secret
            """
                .formatted(other));
    System.getProperties()
        .putAll(
            Map.of(
                "aws.endpointUrl",
                other,
                "aws.endpointUrlS3",
                other,
                "aws.ec2MetadataServiceEndpoint",
                other,
                "aws.containerCredentialsFullUri",
                other,
                "aws.defaultsMode",
                "auto",
                "aws.useFipsEndpoint",
                "true",
                "aws.accessKeyId",
                "other-id",
                "aws.secretAccessKey",
                "other-secret",
                "aws.configFile",
                profile.toString(),
                "aws.sharedCredentialsFile",
                profile.toString()));
    System.getProperties()
        .putAll(
            Map.of(
                "http.proxyHost", "127.0.0.1",
                "http.proxyPort", other.substring(other.lastIndexOf(':') + 1),
                "http.nonProxyHosts", ""));

    String message = failedDownload(serve("store", exchange -> answer(exchange, 403)));

    assertEquals(List.of("store own-id"), requests, message);
  }

  @Test
  void aMalformedProfileIsNamed() throws IOException {
    Path profile = Files.writeString(directory.resolve("config"), "[default]\nno property");
    System.setProperty("aws.configFile", profile.toString());
    S3Settings settings = settings(serve("store", exchange -> answer(exchange, 403)));
    assertTrue(failure(() -> new BackupStore(settings).close()).contains("~/.aws"));
  }

  @Test
  void aRedirectIsNotFollowed() throws IOException {
    String other = serve("other", exchange -> answer(exchange, 200));
    String message =
        failedDownload(
            serve(
                "store",
                exchange -> {
                  exchange.getResponseHeaders().add("Location", other);
                  answer(exchange, 307);
                }));
    assertTrue(message.contains("redirects are not followed"), message);
    assertEquals(List.of("store own-id"), requests);
  }

  @Test
  void retriesAreLimited() throws IOException {
    String endpoint = serve("store", exchange -> answer(exchange, 500));
    assertEquals(
        "cannot read s3://backups/kv.backup: " + endpoint + " answered 500",
        failedDownload(endpoint));
    assertEquals(S3Connection.ATTEMPTS_MAX, requests.size());
  }

  @Test
  void aStoppedServerIsNamed() throws IOException {
    String endpoint = serve("store", exchange -> answer(exchange, 200));
    servers.getFirst().stop(0);
    String message = failedDownload(endpoint);
    assertTrue(message.contains("no valid response from " + endpoint + " (ConnectExc"), message);
  }

  @Test
  void aDownloadThatEndsEarlyFails() throws IOException {
    String message =
        failedDownload(
            serve(
                "store",
                exchange -> {
                  exchange.sendResponseHeaders(200, 1_000);
                  exchange.getResponseBody().write(new byte[10]);
                  exchange.getResponseBody().flush();
                }));
    assertTrue(message.startsWith("cannot download s3://backups/kv.backup"), message);
  }

  @Test
  void aWebServerThatAcceptsEverythingHasNotStoredABackup() throws IOException {
    try (S3Connection s3 =
            new S3Connection(settings(serve("web", exchange -> answer(exchange, 200))));
        S3Upload upload = new S3Upload(s3, OBJECT, new S3Upload.Limits(10, 10))) {
      upload.write(1);
      assertTrue(failure(upload::commit).endsWith("is not that of S3; check the endpoint"));
    }
  }
}
