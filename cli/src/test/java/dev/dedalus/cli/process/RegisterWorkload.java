package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.history.Porcupine;
import dev.dedalus.history.StoreHistory;
import dev.dedalus.history.StoreOperation;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Puts and gets of a few keys. Two checkers must find that their history is linearizable. */
final class RegisterWorkload implements CheckedWorkload {
  private static final int KEYS = 20;

  private final Store store;
  private final Queue<StoreOperation> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong values = new AtomicLong();
  private final long origin = System.nanoTime();

  /** The way in which clients reach the store. */
  interface Store {
    /**
     * Sends a request until it is answered. The first field is the key. Returns the name of the
     * reply, followed by a space and the value if the key was found.
     */
    String ask(int client, String operation, String... fields) throws Exception;
  }

  RegisterWorkload(Store store) {
    this.store = store;
  }

  /** Returns a store that sends puts and gets over HTTP. */
  static Store overHttp(RetryingClient http) {
    return (_, operation, fields) -> {
      JsonNode reply =
          http.ask(
              operation,
              operation.equals("put")
                  ? Map.of("key", fields[0], "value", fields[1])
                  : Map.of("key", fields[0]));
      return (reply.path("reply").asText() + " " + reply.at("/fields/value").asText()).strip();
    };
  }

  @Override
  public void ask(int client, SplittableRandom random) throws Exception {
    ask(client, random.nextBoolean() ? "put" : "get", "key" + random.nextInt(KEYS));
  }

  /** Returns a workload that adds only reads to this history, with higher client numbers. */
  Load.Workload readsOnly(int clientOffset) {
    return (client, random) -> ask(clientOffset + client, "get", "key" + random.nextInt(KEYS));
  }

  /** Returns the number of puts that have been sent. */
  long writes() {
    return values.get();
  }

  private void ask(int client, String operation, String key) throws Exception {
    boolean put = operation.equals("put");
    String value = put ? "value" + values.incrementAndGet() : "";
    long start = System.nanoTime() - origin;
    String answer =
        put ? store.ask(client, operation, key, value) : store.ask(client, operation, key);
    long end = System.nanoTime() - origin;
    history.add(new StoreOperation(client, operation, key, value, start, end, answer));
  }

  @Override
  public String check(Path folder) throws Exception {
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
