package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.dedalus.admin.transfer.Scheduler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses that a healthy object store does not give, from HTTP servers on loopback. */
@Tag("slow-object-storage")
@Timeout(300)
class S3ConnectionIT {
  private static final S3Url OBJECT = S3Url.parse("s3://backups/kv.backup");

  private static final int ATTEMPTS_MAX =
      SdkClients.ATTEMPTS_MAX * (1 + S3Connection.PAUSES.size());

  private final Scheduler clock = new PausesOnly();
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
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
            bodies.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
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

  private static void answer(HttpExchange exchange, int status, String xml) throws IOException {
    byte[] body = xml.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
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
  void noProfileIsRead() throws IOException {
    Path malformed = Files.writeString(directory.resolve("config"), "[default]\nno property");
    System.setProperty("aws.configFile", malformed.toString());
    System.setProperty("aws.sharedCredentialsFile", malformed.toString());
    String message = failedDownload(serve("store", exchange -> answer(exchange, 403)));
    assertTrue(message.contains("answered 403"), message);
  }

  private static String error(String code) {
    return "<Error><Code>" + code + "</Code><Message>the reason</Message></Error>";
  }

  /** Uploads an object with some parts of 1.5 MB, the size from which the SDK expects a 100. */
  private static void upload(S3Settings settings, int parts) throws IOException {
    int partBytes = 1_500_000;
    try (S3Connection s3 = new S3Connection(settings);
        S3Upload upload = new S3Upload(s3, OBJECT, new S3Upload.Limits(partBytes, parts))) {
      upload.write(new byte[parts * partBytes]);
      var _ = upload.commit();
    }
  }

  @ParameterizedTest
  @CsvSource({"200, InternalError", "400, RequestTimeout", "408, ''", "429, ''", "503, SlowDown"})
  void aTransientErrorDoesNotAbortAnUpload(int status, String code) throws IOException {
    AtomicInteger completions = new AtomicInteger();
    String endpoint =
        serve(
            "store",
            exchange -> {
              exchange.getResponseHeaders().add("ETag", "tag");
              if (!exchange.getRequestMethod().equals("POST")) {
                answer(exchange, 200);
              } else if (exchange.getRequestURI().getQuery().equals("uploads")) {
                answer(exchange, 200, "<Result><UploadId>1</UploadId></Result>");
              } else if (completions.incrementAndGet() == 1) {
                answer(exchange, status, error(code));
              } else {
                answer(exchange, 200, "<Result><ETag>tag</ETag></Result>");
              }
            });
    upload(settings(endpoint), 2);
    assertEquals(2, completions.get());
  }

  @Test
  void aRefusedUploadKeepsItsExplanation() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(() -> refuseBeforeTheBody(server));
      String message =
          failure(() -> upload(settings("http://127.0.0.1:" + server.getLocalPort()), 1));
      assertTrue(message.endsWith("answered 400 WrongRegion (the reason)"), message);
    }
  }

  /** The JDK's server would answer "100 Continue" by itself. */
  private static void refuseBeforeTheBody(ServerSocket server) {
    try (Socket client = server.accept()) {
      BufferedReader request =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
      var _ = request.lines().anyMatch(String::isEmpty);
      String body = error("WrongRegion");
      String head =
          "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: " + body.length();
      client.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
      request.transferTo(Writer.nullWriter());
    } catch (IOException closed) {
      // The client has its response.
    }
  }

  @Test
  void requestsGoThroughTheConfiguredProxyWithItsCredentials() throws IOException {
    String store = serve("store", exchange -> answer(exchange, 200));
    String proxy =
        serve(
            "proxy",
            exchange -> {
              String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
              requests.add(exchange.getRequestURI() + " " + login);
              answer(exchange, 403);
            });
    String message =
        failedDownload(
            settings(
                store,
                Map.of(
                    S3Settings.PROXY,
                    proxy,
                    S3Settings.PROXY_USERNAME,
                    "a",
                    S3Settings.PROXY_PASSWORD,
                    "b")));
    assertEquals(List.of("proxy own-id", store + "/backups/kv.backup Basic YTpi"), requests);
    assertTrue(message.contains(store + " through the proxy " + proxy + " answered 403"), message);
  }

  private S3Settings withRole(String store, String sts) throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "the-token");
    return S3Settings.of(
        Map.of(
            S3Settings.ENDPOINT,
            store,
            S3Settings.STS_ENDPOINT,
            sts,
            S3Settings.ROLE_ARN,
            "backups",
            S3Settings.WEB_IDENTITY_TOKEN_FILE,
            token.toString()));
  }

  @Test
  void aWebIdentityIsExchangedOnceForTheCredentialsOfItsRole() throws IOException {
    String credentials =
        """
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>role-id</AccessKeyId><SecretAccessKey>a</SecretAccessKey>
        <SessionToken>b</SessionToken><Expiration>2200-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
        """;
    String sts = serve("sts", exchange -> answer(exchange, 200, credentials));
    var _ = failedRead(withRole(serve("store", exchange -> answer(exchange, 500)), sts));
    assertEquals(List.of("sts null", "store role-id"), requests.subList(0, 2));
    assertEquals(1 + ATTEMPTS_MAX, requests.size());
    assertTrue(bodies.getFirst().contains("RoleArn=backups"), bodies::toString);
    assertTrue(bodies.getFirst().contains("WebIdentityToken=the-token"), bodies::toString);
  }

  @Test
  void aRefusedRoleNamesTheTokenService() throws IOException {
    String refusal = "<ErrorResponse>" + error("AccessDenied") + "</ErrorResponse>";
    String sts = serve("sts", exchange -> answer(exchange, 403, refusal));
    S3Settings settings = withRole(serve("store", exchange -> answer(exchange, 200)), sts);
    String message = failedDownload(settings);
    assertTrue(
        message.contains("cannot assume the role backups: " + sts + " answered 403 AccessDenied"),
        message);
    Files.delete(directory.resolve("token"));
    assertTrue(failedDownload(settings).endsWith("token is not readable"));
    assertEquals(List.of("sts null"), requests);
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
        failedRead(settings(endpoint)));
    assertEquals(ATTEMPTS_MAX, requests.size());
    assertEquals(Duration.ofMinutes(1).toNanos(), clock.nanos());
  }

  @ParameterizedTest
  @CsvSource({"429, ''", "503, SlowDown"})
  void throttlingThatOutlastsTheQuickRetriesIsAwaited(int status, String code) throws IOException {
    String endpoint =
        serve(
            "store",
            exchange -> {
              if (clock.nanos() < Duration.ofSeconds(10).toNanos()) {
                answer(exchange, status, error(code));
              } else {
                answer(exchange, 200, "rows");
              }
            });
    try (S3Connection s3 = new S3Connection(settings(endpoint), clock)) {
      assertEquals("rows", read(s3));
    }
  }

  @Test
  void aServerThatStopsAfterItsFirstResponseIsAwaited() throws IOException {
    String endpoint = serve("store", exchange -> answer(exchange, 200, "rows"));
    try (S3Connection s3 = new S3Connection(settings(endpoint), clock)) {
      assertEquals("rows", read(s3));
      servers.getFirst().stop(0);
      assertTrue(failure(() -> read(s3)).contains("no valid response"));
    }
    assertEquals(Duration.ofMinutes(1).toNanos(), clock.nanos());
  }

  private String failedRead(S3Settings settings) throws IOException {
    try (S3Connection s3 = new S3Connection(settings, clock)) {
      return failure(() -> read(s3));
    }
  }

  private static String read(S3Connection s3) throws IOException {
    return s3.call(
            "read",
            OBJECT,
            client -> client.getObjectAsBytes(get -> get.bucket(OBJECT.bucket()).key(OBJECT.key())))
        .asUtf8String();
  }

  /** A clock that advances only by the pauses. */
  private static final class PausesOnly implements Scheduler {
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public void sleep(long pauseNanos) {
      nanos.addAndGet(pauseNanos);
    }

    @Override
    public <T> List<Future<T>> invokeAll(List<Callable<T>> tasks) throws InterruptedException {
      return SYSTEM.invokeAll(tasks);
    }
  }

  @Test
  void aStoppedServerIsNamed() throws IOException {
    String endpoint = serve("store", exchange -> answer(exchange, 200));
    servers.getFirst().stop(0);
    String message = failedDownload(endpoint);
    assertTrue(message.contains("no valid response from " + endpoint), message);
    assertTrue(message.endsWith("Connection refused)"), message);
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
