package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.history.Porcupine;
import dev.dedalus.history.StoreHistory;
import dev.dedalus.history.StoreOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Puts and gets of a few keys, each of which must be a register: two judges look at them. */
final class StoreLoad implements Load {
  private static final int KEYS = 20;

  private final Store store;
  private final Queue<StoreOperation> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong values = new AtomicLong();
  private final long origin = System.nanoTime();

  /** The way in which clients reach the store. */
  interface Store {
    /**
     * Sends a {@code put} or a {@code get} until it is answered. Returns the name of the reply,
     * followed by a space and the value if it has one.
     */
    String ask(int client, String operation, String key, String value)
        throws IOException, InterruptedException;
  }

  StoreLoad(PatientClient service) {
    this((_, operation, key, value) -> overHttp(service, operation, key, value));
  }

  StoreLoad(Store store) {
    this.store = store;
  }

  /** Implements {@link Store#ask} with an idempotency key for each request. */
  static String overHttp(PatientClient service, String operation, String key, String value)
      throws IOException, InterruptedException {
    JsonNode reply =
        service.ask(
            operation,
            operation.equals("put") ? Map.of("key", key, "value", value) : Map.of("key", key));
    String found = reply.path("fields").path("value").asText();
    return (reply.path("reply").asText() + " " + found).strip();
  }

  @Override
  public void ask(int client, SplittableRandom random) throws IOException, InterruptedException {
    ask(client, random.nextBoolean() ? "put" : "get", "key" + random.nextInt(KEYS));
  }

  /** Returns a load that adds only reads to this history, with higher client numbers. */
  Load readsOnly(int clientOffset) {
    return new Load() {
      @Override
      public void ask(int client, SplittableRandom random)
          throws IOException, InterruptedException {
        StoreLoad.this.ask(clientOffset + client, "get", "key" + random.nextInt(KEYS));
      }

      @Override
      public String judge(Path folder) throws IOException, InterruptedException {
        return StoreLoad.this.judge(folder);
      }
    };
  }

  /** Returns the number of puts that have been sent. */
  long writes() {
    return values.get();
  }

  private void ask(int client, String operation, String key)
      throws IOException, InterruptedException {
    boolean put = operation.equals("put");
    String value = put ? "value" + values.incrementAndGet() : "";
    long start = System.nanoTime() - origin;
    String answer = store.ask(client, operation, key, value);
    long end = System.nanoTime() - origin;
    history.add(new StoreOperation(client, operation, key, value, start, end, answer));
  }

  @Override
  public String judge(Path folder) throws IOException, InterruptedException {
    for (int key = 0; key < KEYS; key++) {
      ask(0, "get", "key" + key);
    }
    Path file = folder.resolve("history.json");
    StoreHistory all = new StoreHistory(List.copyOf(history));
    all.write(file);
    all.assertLinearizable();
    if (!Porcupine.isThere()) {
      return history.size() + " answers are linearizable";
    }
    assertEquals("Ok", new Porcupine(CliProcess.ROOT.resolve("e2e/histories")).judge(file));
    return history.size() + " answers are linearizable, as porcupine says, too";
  }
}
