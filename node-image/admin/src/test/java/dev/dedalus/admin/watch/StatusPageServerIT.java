package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StatusPageServerIT {
  private StatusPageServer server;

  @BeforeEach
  void start() throws IOException {
    server = StatusPageServer.start(0, () -> "{\"protocol\": \"µ\"}");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private int port() {
    return URI.create(server.url()).getPort();
  }

  private String ask(String method, String path, String host) throws IOException {
    return send(method, URI.create(server.url()).getPath() + path.substring(1), host);
  }

  private String send(String method, String path, String host) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
      String request =
          "%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(method, path, host);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void assertStatus(int status, String answer) {
    assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
  }

  @Test
  void thePageAndItsPicturesAreServed() throws IOException {
    String page = ask("GET", "/", "localhost");
    assertStatus(200, page);
    assertTrue(page.contains("<!doctype html>"), page);
    assertTrue(page.contains("script-src 'sha256-"), page);
    String picture = ask("GET", "/picture.json", "127.0.0.1:" + port());
    assertStatus(200, picture);
    assertTrue(picture.endsWith("\r\n\r\n{\"protocol\": \"µ\"}"), picture);
    assertStatus(404, ask("GET", "/else", "localhost"));
    assertStatus(405, ask("POST", "/", "localhost"));
  }

  @Test
  void otherNamesOfThisMachineAreRefused() throws IOException {
    assertStatus(421, ask("GET", "/picture.json", "elsewhere.example"));
    assertStatus(421, ask("GET", "/picture.json", "localhost.elsewhere.example"));
  }

  @Test
  void aPortInUseIsTold() {
    assertThrows(IOException.class, () -> StatusPageServer.start(port(), () -> ""));
  }

  @Test
  void nothingIsServedWithoutTheSecretOfTheLink() throws IOException {
    for (String path : List.of("/", "/picture.json", "/" + "0".repeat(32) + "/picture.json")) {
      assertStatus(403, send("GET", path, "localhost"));
    }
  }
}
