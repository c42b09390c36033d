package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP model of the Konnectivity tunnel behind port-forwards. It has small buffers, and closes a
 * stream as soon as one end has left data unread for too long.
 */
final class ImpatientTunnel implements AutoCloseable {
  private static final int BUFFER_BYTES = 32 * 1024;

  private final Duration unreadMax;
  private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
  private final AtomicInteger closedStreams = new AtomicInteger();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().factory());

  ImpatientTunnel(Duration unreadMax) {
    this.unreadMax = unreadMax;
    timer.setRemoveOnCancelPolicy(true);
  }

  /** Returns the tunnel's entrance to each endpoint. */
  Map<String, Endpoint> to(Map<String, Endpoint> endpoints) throws IOException {
    Map<String, Endpoint> entrances = new TreeMap<>();
    for (Map.Entry<String, Endpoint> node : endpoints.entrySet()) {
      ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
      sockets.add(entrance);
      Thread.ofPlatform().daemon().start(() -> forward(entrance, node.getValue()));
      entrances.put(node.getKey(), LoopbackNodes.endpoint(entrance.getLocalPort()));
    }
    return entrances;
  }

  /** Returns how many streams the tunnel has closed because they were not read. */
  int closedStreams() {
    return closedStreams.get();
  }

  /** Blocks for longer than the tunnel tolerates, as a slow disk or object store does. */
  void stall() {
    var _ =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, unreadMax.toMillis() * 5 / 4, TimeUnit.MILLISECONDS)
            .join();
  }

  private void forward(ServerSocket entrance, Endpoint node) {
    try {
      while (true) {
        Socket client = entrance.accept();
        client.setSendBufferSize(BUFFER_BYTES);
        client.setTcpNoDelay(true);
        ByteStream pod = node.connect(10_000);
        Closeable both =
            () -> {
              client.close();
              pod.close();
            };
        sockets.add(both);
        pump(client.getInputStream(), pod.out(), both);
        pump(pod.in(), client.getOutputStream(), both);
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void pump(InputStream from, OutputStream to, Closeable stream) {
    Callable<Integer> giveUp =
        () -> {
          int closed = closedStreams.incrementAndGet();
          stream.close();
          return closed;
        };
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          byte[] packet = new byte[BUFFER_BYTES];
          try (stream) {
            for (int read = from.read(packet); read > 0; read = from.read(packet)) {
              Future<?> limit = timer.schedule(giveUp, unreadMax.toNanos(), TimeUnit.NANOSECONDS);
              try {
                to.write(packet, 0, read);
              } finally {
                limit.cancel(false);
              }
            }
          } catch (IOException | RejectedExecutionException closed) {
            // One end, or the tunnel, has closed the stream.
          }
        });
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
    timer.shutdownNow();
  }
}
