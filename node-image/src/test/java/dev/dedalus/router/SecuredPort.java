package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import dev.dedalus.certificates.TestIssuer;
import dev.dedalus.client.Authenticate;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Open;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TlsIdentity;
import dev.dedalus.tls.TrustBundle;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;

/** The files of a client port with TLS and rules, and clients that fit them. */
final class SecuredPort {
  static final TestIssuer ISSUER = TestIssuer.ec("key");
  static final TestAuthority ROUTERS = TestAuthority.create("routers");
  static final TestAuthority CLIENTS = TestAuthority.create("clients");
  static final String RULES =
      """
      {"serviceAccounts": ["shop/web", "shop/api"], "certificateNames": ["billing"], "requests": ["*"]},
      {"serviceAccounts": ["shop/notes"], "requests": ["note"]}\
      """;

  final List<String> logged = new CopyOnWriteArrayList<>();
  final Path directory;
  final Instant start = Instant.now();
  volatile Instant now = start;

  SecuredPort(Path directory) throws IOException {
    this.directory = directory;
    ROUTERS.issue("localhost").writeTo(directory);
    TestAuthority.writeBundle(directory.resolve("ca.crt"), CLIENTS);
    TestAuthority.writeBundle(directory.resolve("routers.crt"), ROUTERS);
    writeRules(RULES);
  }

  void writeRules(String rules) throws IOException {
    Files.writeString(directory.resolve("access.json"), TestIssuer.accessFile(rules, ISSUER));
  }

  ClientPortSecurity load(boolean tls, boolean rules) throws IOException {
    ClientPortFiles files =
        new ClientPortFiles(
                Optional.empty(), Optional.of(directory.resolve("access.json")).filter(_ -> rules))
            .orFrom(tls ? Map.of(ClientPortFiles.TLS_VARIABLE, directory.toString()) : Map.of());
    return ClientPortSecurity.load(files, () -> now, logged::add);
  }

  /** Returns a token that is valid for ten minutes from now. */
  String token(String account) {
    return ISSUER.token(account, now.plusSeconds(600));
  }

  String bearer(String account) {
    return "Authorization: Bearer " + token(account) + "\r\n";
  }

  ClientSecurity tls() {
    return ClientSecurity.tls(directory.resolve("routers.crt"));
  }

  ClientSecurity as(String account) {
    String token = token(account);
    return tls().withTokens(() -> token);
  }

  ClientSecurity as(TestCertificate certificate) throws IOException {
    Path files = certificate.writeTo(directory.resolve("client"));
    return tls().withCertificate(files.resolve("tls.crt"), files.resolve("tls.key"));
  }

  /** Connects with TLS, without a client certificate. */
  SSLSocket socket(int port) throws IOException {
    return socket(port, Optional.empty());
  }

  SSLSocket socket(int port, TestCertificate certificate) throws IOException {
    Path files = certificate.writeTo(directory.resolve("client"));
    return socket(
        port,
        Optional.of(
            TlsIdentity.parse(
                FileContent.read(files.resolve("tls.crt")),
                FileContent.read(files.resolve("tls.key")))));
  }

  private SSLSocket socket(int port, Optional<TlsIdentity> identity) throws IOException {
    TrustBundle trust =
        TrustBundle.parse(
            FileContent.read(directory.resolve("routers.crt")), InstantSource.system());
    SSLSocket socket =
        (SSLSocket)
            TlsContexts.create(identity, Optional.of(trust))
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    return socket;
  }

  static DedalusClient connect(int port, ClientSecurity security) {
    return connect(port, ClientOptions.newSession(), security);
  }

  static DedalusClient connect(int port, ClientOptions options, ClientSecurity security) {
    return DedalusClient.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), options, security);
  }

  /** Returns an HTTP request for {@code command}, with further header lines. */
  static String command(String headers, String payload) {
    return "POST /v1/requests/command HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\n"
        + (headers + "Content-Length: " + payload.length() + "\r\n\r\n" + payload);
  }

  /** Returns the frames with which a binary client opens a new session. */
  static byte[] opening(String token) {
    ByteBuf out = Unpooled.buffer();
    Authenticate.write(out, token);
    new Open(ClientValue.NOBODY, false, 0).write(out);
    return ByteBufUtil.getBytes(out);
  }

  static void assertStatus(int status, String response) {
    assertTrue(response.startsWith("HTTP/1.1 " + status), response);
  }

  static void assertContains(String expected, Object text) {
    assertTrue(text.toString().contains(expected), text::toString);
  }
}
