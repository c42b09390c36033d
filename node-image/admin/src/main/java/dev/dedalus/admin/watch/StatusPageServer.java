package dev.dedalus.admin.watch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Serves the status page and its snapshots to browsers on this host. */
public final class StatusPageServer implements AutoCloseable {
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final int MISDIRECTED = 421;

  private final StatusPage page;
  private final HttpHandler data;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Serves a page on loopback, and passes all other requests for this host to a handler. */
  public StatusPageServer(int port, StatusPage page, HttpHandler data) throws IOException {
    this.page = page;
    this.data = data;
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  /**
   * Starts to listen on loopback.
   *
   * @param port 0: any free one
   * @param picture as JSON
   * @throws IOException if the port is in use
   */
  public static StatusPageServer start(int port, Supplier<String> picture) throws IOException {
    return new StatusPageServer(
        port,
        StatusPage.load(),
        exchange -> {
          if (!exchange.getRequestMethod().equals("GET")) {
            send(exchange, METHOD_NOT_ALLOWED, "text/plain", "only GET is allowed\n");
          } else if (exchange.getRequestURI().getPath().equals("/picture.json")) {
            send(exchange, 200, "application/json", picture.get());
          } else {
            send(exchange, 404, "text/plain", "not found: the paths are / and /picture.json\n");
          }
        });
  }

  /** Where browsers find the page. */
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      page.headers().forEach(exchange.getResponseHeaders()::set);
      if (!isForUs(exchange)) {
        send(
            exchange,
            MISDIRECTED,
            "text/plain",
            "this page is served only for the hosts 127.0.0.1 and localhost\n");
      } else if (exchange.getRequestMethod().equals("GET")
          && exchange.getRequestURI().getPath().equals("/")) {
        send(exchange, 200, "text/html", page.html());
      } else {
        data.handle(exchange);
      }
    }
  }

  /** Another site's name that leads to this machine would let that site read what is said here. */
  private static boolean isForUs(HttpExchange exchange) {
    String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
    return host.matches("(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]+)?");
  }

  /** Sends a whole response. */
  public static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);

    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.sendResponseHeaders(status, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    var _ = threads.shutdownNow();
  }
}
