package dev.dedalus.floor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;

/** The closed loop of {@code etcdload}, for our stores and for those on Raft libraries. */
final class StoreLoad implements AutoCloseable {
  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final AtomicInteger CLIENTS = new AtomicInteger();

  private final Servers servers;
  private final Workload workload;
  private final int firstClient;
  private final List<StoreConnection> connections = new ArrayList<>();
  private final Recorder micros = new Recorder(3);
  private volatile boolean isStopping;

  /** The share of reads, the number of requests in flight, and the size of a value. */
  record Workload(int readPercent, int outstanding, int valueBytes, boolean overHttp) {
    /** Parses {@code READS:OUTSTANDING:BYTES}, which {@code :http} may follow. */
    static Workload parse(String text) {
      String[] parts = text.split(":", -1);
      return new Workload(
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]),
          Integer.parseInt(parts[2]),
          text.endsWith(":http"));
    }
  }

  StoreLoad(Servers servers, Callable<StoreConnection> connector, Workload workload)
      throws Exception {
    this.servers = servers;
    this.workload = workload;
    firstClient = CLIENTS.getAndAdd(workload.outstanding());
    for (int i = 0; i < Math.min(LibraryBench.CONNECTIONS, workload.outstanding()); i++) {
      connections.add(connector.call());
    }
  }

  /** Connects to the router of a store, over the binary protocol. */
  StoreLoad(LocalStore store, RouterConnection.Schema schema, Workload workload) throws Exception {
    this(store, () -> new RouterConnection(store.router(), schema), workload);
  }

  /** Applies the load, and fails if a request does. */
  Figures run(Duration warmUp, Duration measured) throws Exception {
    isStopping = false;
    CompletableFuture<?>[] clients = new CompletableFuture<?>[workload.outstanding()];
    Arrays.setAll(clients, client -> loop(client, new CompletableFuture<>()));
    servers.runFor(warmUp);
    Processes processes = servers.measure();
    micros.reset();
    servers.runFor(measured);
    Figures figures = processes.figures(micros.getIntervalHistogram(), measured.toMillis() / 1e3);
    isStopping = true;
    var _ = CompletableFuture.allOf(clients).get(1, TimeUnit.MINUTES);
    return figures;
  }

  /** Sends a client's next request, and continues on the thread that receives the reply. */
  private CompletableFuture<?> loop(int client, CompletableFuture<?> end) {
    StoreConnection connection = connections.get(client % connections.size());
    long number = NUMBERS.incrementAndGet();
    long start = System.nanoTime();
    CompletableFuture<?> reply =
        ThreadLocalRandom.current().nextInt(100) < workload.readPercent()
            ? connection.get(firstClient + client, number)
            : connection.put(firstClient + client, number, workload.valueBytes());
    var _ =
        reply.whenComplete((_, failure) -> {
          micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
          if (failure != null) {
            end.completeExceptionally(failure);
          } else if (isStopping) {
            end.complete(null);
          } else {
            var _ = loop(client, end);
          }
        });
    return end;
  }

  @Override
  public void close() {
    connections.forEach(StoreConnection::close);
  }
}
