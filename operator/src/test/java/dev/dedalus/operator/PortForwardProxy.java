package dev.dedalus.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToIntBiFunction;
import javax.net.ssl.SSLContext;

/**
 * A TLS proxy to the test API server that serves port forwards itself, because that server has no
 * kubelets. Each forward has a connection of its own, so the first request line tells them apart.
 */
final class PortForwardProxy implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int LINE_BYTES_MAX = 8_192;
  private static final byte DATA = 0;
  private static final byte ERRORS = 1;

  private final Vertx vertx = Vertx.vertx();
  private final NetClient nodes = vertx.createNetClient();
  private final URI apiServer;
  private final SSLContext tls;
  private final ServerSocket listener;
  private final int forwardPort;

  /** Takes the administrator's configuration, and the loopback port for each port of a pod. */
  PortForwardProxy(Config config, ToIntBiFunction<String, Integer> ports) throws Exception {
    apiServer = URI.create(config.getMasterUrl());
    tls = SSLUtils.sslContext(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config));
    listener =
        tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    forwardPort =
        vertx
            .createHttpServer(new HttpServerOptions().addWebSocketSubProtocol("v4.channel.k8s.io"))
            .webSocketHandler(socket -> forward(socket, ports))
            .listen(0, LOOPBACK)
            .toCompletionStage()
            .toCompletableFuture()
            .get()
            .actualPort();
    Thread.ofVirtual().start(this::accept);
  }

  /** Writes a kubeconfig for the proxy, whose certificate is the administrator's. */
  Path writeKubeconfig(Path original, Path copy) throws IOException {
    return Files.writeString(
        copy,
        Files.readString(original)
            .replaceAll("server: .*", "server: https://" + LOOPBACK + ":" + listener.getLocalPort())
            .replaceAll("certificate-authority-data: .*", "insecure-skip-tls-verify: true"));
  }

  private void accept() {
    try {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      InputStream requests = new BufferedInputStream(client.getInputStream());
      try (Socket server =
          isPortForward(requests)
              ? new Socket(InetAddress.getLoopbackAddress(), forwardPort)
              : tls.getSocketFactory().createSocket(apiServer.getHost(), apiServer.getPort())) {
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        InputStream responses = server.getInputStream();
        Thread.ofVirtual().start(() -> copy(responses, client));
        copy(requests, server);
      }
    } catch (IOException closed) {
      // One side has closed its connection.
    }
  }

  private static boolean isPortForward(InputStream requests) throws IOException {
    requests.mark(LINE_BYTES_MAX);
    byte[] head = new byte[LINE_BYTES_MAX];
    int length = Math.max(0, requests.read(head));
    requests.reset();
    return new String(head, 0, length, StandardCharsets.US_ASCII).contains("/portforward?");
  }

  private static void copy(InputStream from, Socket to) {
    try (to) {
      from.transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // One side has closed its connection.
    }
  }

  private void forward(ServerWebSocket socket, ToIntBiFunction<String, Integer> ports) {
    String pod = socket.path().replaceAll(".*/pods/|/portforward", "");
    int port = Integer.parseInt(socket.query().replaceAll(".*ports=(\\d+).*", "$1"));
    socket.pause();
    nodes
        .connect(ports.applyAsInt(pod, port), LOOPBACK)
        .onSuccess(node -> join(socket, node, port))
        .onFailure(_ -> socket.close());
  }

  /** The first byte of a message is its channel. Each channel begins with the port. */
  private static void join(ServerWebSocket socket, NetSocket node, int port) {
    for (byte channel : new byte[] {DATA, ERRORS}) {
      socket.writeBinaryMessage(Buffer.buffer().appendByte(channel).appendUnsignedShortLE(port));
    }
    node.handler(
        data -> socket.writeBinaryMessage(Buffer.buffer().appendByte(DATA).appendBuffer(data)));
    node.closeHandler(_ -> socket.close());
    socket.binaryMessageHandler(message -> node.write(message.getBuffer(1, message.length())));
    socket.endHandler(_ -> node.close());
    socket.resume();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
