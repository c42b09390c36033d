package dev.dedalus.e2e;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RequestException;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Writes to a {@code quorum-write} at a rate, by a process on a node of the cluster. */
final class OfferedLoad implements AutoCloseable {
  private static final int ITEMS = 500;
  private static final int UNANSWERED_MAX = 1_000;
  private static final long SECOND_NANOS = 1_000_000_000;

  private static final Value CONTENT = Value.BytesValue.wrap(new byte[] {'x'});

  private final Process process;
  private final PrintStream rates;

  private OfferedLoad(Process process) {
    this.process = process;
    this.rates = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  /** Starts to send nothing yet. */
  static OfferedLoad start(TestCluster cluster, int node, String address, int port)
      throws IOException {
    List<String> words = new ArrayList<>(cluster.insideNode(node));
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of("-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path")));
    words.addAll(List.of(OfferedLoad.class.getName(), address, Integer.toString(port)));
    return new OfferedLoad(
        new ProcessBuilder(words)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start());
  }

  /** So many requests a second from now on. */
  void offer(int perSecond) {
    rates.println(perSecond);
  }

  @Override
  public void close() {
    process.destroy();
  }

  /** Sends what standard input says, one number a line, until that ends. */
  static void main(String[] arguments) throws Exception {
    InetSocketAddress router = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    AtomicInteger rate = new AtomicInteger();
    Thread.ofPlatform().daemon().start(() -> read(rate));
    Semaphore free = new Semaphore(UNANSWERED_MAX);
    long number = 0;
    while (rate.get() >= 0) {
      AtomicBoolean lost = new AtomicBoolean();
      try (DedalusClient client = DedalusClient.connect(router, ClientOptions.newSession())) {
        long due = System.nanoTime();
        while (rate.get() >= 0 && !lost.get()) {
          if (rate.get() == 0 || due > System.nanoTime()) {
            LockSupport.parkNanos(1_000_000);
            due = rate.get() == 0 ? System.nanoTime() : due;
            continue;
          }
          // A backlog from a rate that was too high must not outlast that rate.
          due = Math.max(due, System.nanoTime() - SECOND_NANOS) + SECOND_NANOS / rate.get();
          free.acquire();
          number++;
          var _ =
              client
                  .send("put", Value.of("item" + number % ITEMS), Value.of(number), CONTENT)
                  .whenComplete((reply, failure) -> {
                    free.release();
                    lost.compareAndSet(false, failure != null);
                  });
        }
      } catch (RequestException movedAway) {
        LockSupport.parkNanos(SECOND_NANOS / 10);
      }
    }
  }

  private static void read(AtomicInteger rate) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        rate.set(Integer.parseInt(line));
      }
    } catch (IOException ended) {
      // It ends, too.
    }
    rate.set(-1);
  }
}
