package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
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
    return settings(endpoint, Map.of());
  }

  private static S3Settings settings(String endpoint, Map<String, String> more) {
    Map<String, String> variables = new HashMap<>(more);
    variables.put(S3Settings.ENDPOINT, endpoint);
    variables.put(S3Settings.ACCESS_KEY_ID, "own-id");
    variables.put(S3Settings.SECRET_ACCESS_KEY, "own-secret");
    return S3Settings.of(variables);
  }

  private static String failure(Executable action) {
    return String.valueOf(assertThrows(IOException.class, action).getMessage());
  }

  private String failedDownload(String endpoint) throws IOException {
    return failedDownload(settings(endpoint));
  }

  private String failedDownload(S3Settings settings) throws IOException {
    try (BackupStore store = new BackupStore(settings)) {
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
  void aPrivateAuthorityIsTrustedOnlyThroughTheCaFile() throws Exception {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(selfSigned("store")));
    server.createContext("/", exchange -> answer(exchange, 403));
    server.start();
    servers.add(server);
    String endpoint = "https://127.0.0.1:" + server.getAddress().getPort();
    var _ = selfSigned("other");

    assertTrue(failedDownload(endpoint).contains("no valid response"));
    assertTrue(failedDownload(endpoint, "other.pem").contains("no valid response"));
    assertTrue(failedDownload(endpoint, "store.pem").contains("answered 403"));
    assertTrue(failure(() -> failedDownload(endpoint, "none.pem")).endsWith("it does not exist"));
  }

  private String failedDownload(String endpoint, String caFile) throws IOException {
    Map<String, String> more = Map.of(S3Settings.CA_FILE, directory.resolve(caFile).toString());
    return failedDownload(settings(endpoint, more));
  }

  /** Returns the context of a server on loopback, and writes its certificate to NAME.pem. */
  private SSLContext selfSigned(String name) throws Exception {
    keytool(name, "-genkeypair -keyalg EC -dname CN=" + name + " -ext san=ip:127.0.0.1");
    keytool(name, "-exportcert -rfc -file " + name + ".pem");
    char[] password = "password".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(directory.resolve(name).toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private void keytool(String keyStore, String arguments) throws Exception {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    words.addAll(List.of(arguments.split(" ", -1)));
    words.addAll(List.of("-keystore", keyStore, "-storepass", "password", "-alias", "own"));
    assertEquals(0, new ProcessBuilder(words).directory(directory.toFile()).start().waitFor());
  }

  /** Only the URL is built, because no subdomain is certain to resolve to loopback. */
  @Test
  void virtualAddressingPutsTheBucketIntoTheHostName() throws IOException {
    assertEquals("https://backups.store.invalid/kv.backup", objectUrl("virtual"));
    assertEquals("https://store.invalid/backups/kv.backup", objectUrl("path"));
  }

  private static String objectUrl(String addressing) throws IOException {
    S3Settings settings =
        settings("https://store.invalid", Map.of(S3Settings.ADDRESSING, addressing));
    try (S3Connection s3 = new S3Connection(settings)) {
      return s3.call(
              "address",
              OBJECT,
              client ->
                  client.utilities().getUrl(url -> url.bucket(OBJECT.bucket()).key(OBJECT.key())))
          .toString();
    }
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
