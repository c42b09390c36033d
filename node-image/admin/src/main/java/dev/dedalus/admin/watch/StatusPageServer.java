package dev.dedalus.admin.watch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.dedalus.admin.access.RandomToken;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Serves the status page and its snapshots to browsers on this host. Every user of the host can
 * connect, so all paths start with a secret that only the {@link #url} has.
 */
public final class StatusPageServer implements AutoCloseable {
  private static final int FORBIDDEN = 403;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final int MISDIRECTED = 421;

  private final String root = "/" + RandomToken.generate() + "/";
  private final StatusPage page;
  private final Handler data;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Answers the requests that a page sends. */
  @FunctionalInterface
  public interface Handler {
    /** Answers a request for a path that is relative to the page. */
    void handle(String path, HttpExchange exchange) throws IOException;
  }

  /** Serves a page on loopback, and passes all other requests for this host to a handler. */
  public StatusPageServer(int port, StatusPage page, Handler data) throws IOException {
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
        (path, exchange) -> {
          if (!exchange.getRequestMethod().equals("GET")) {
            send(exchange, METHOD_NOT_ALLOWED, "text/plain", "only GET is allowed\n");
          } else if (path.equals("picture.json")) {
            send(exchange, 200, "application/json", picture.get());
          } else {
            send(
                exchange,
                404,
                "text/plain",
                "not found: the only path below the page is picture.json\n");
          }
        });
  }

  /** Where browsers find the page. */
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + root;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      page.headers().forEach(exchange.getResponseHeaders()::set);
      String path = exchange.getRequestURI().getPath();
      if (!isForUs(exchange)) {
        send(
            exchange,
            MISDIRECTED,
            "text/plain",
            "this page is served only for the hosts 127.0.0.1 and localhost\n");
      } else if (!hasSecret(path)) {
        send(
            exchange,
            FORBIDDEN,
            "text/plain",
            "open the whole link that the command has printed\n");
      } else if (exchange.getRequestMethod().equals("GET") && path.length() == root.length()) {
        send(exchange, 200, "text/html", page.html());
      } else {
        data.handle(path.substring(root.length()), exchange);
      }
    }
  }

  private boolean hasSecret(String path) {
    return path.length() >= root.length()
        && MessageDigest.isEqual(
            root.getBytes(StandardCharsets.UTF_8),
            path.substring(0, root.length()).getBytes(StandardCharsets.UTF_8));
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
