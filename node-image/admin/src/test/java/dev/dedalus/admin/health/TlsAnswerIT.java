package dev.dedalus.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** The operator lowers the TLS mode for an old image, so no other error may look like one. */
class TlsAnswerIT {
  @Test
  void onlyNotFoundMeansThatAProcessHasNoTls() throws IOException {
    assertEquals(new TlsStatus.Unsupported(), answerTo(404));
    assertEquals(new TlsStatus.Silent(), answerTo(503));
  }

  private static TlsStatus.Answer answerTo(int status) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    try {
      return TlsStatus.ask(server.getAddress(), 20_000);
    } finally {
      server.stop(0);
    }
  }
}
