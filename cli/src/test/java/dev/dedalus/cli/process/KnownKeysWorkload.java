package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.load.Load;
import java.net.SocketAddress;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keys of a store whose values the test knows, because only one client uses a key at a time. It
 * counts the answers that show a lost, repeated or wrong write. Values have 16 bytes.
 */
final class KnownKeysWorkload implements AutoCloseable {
  private static final int SESSIONS = 6;

  private final SessionClient store;
  private final int[] versions;
  private final AtomicLong lost = new AtomicLong();
  private final AtomicLong doubled = new AtomicLong();
  private final AtomicLong wrong = new AtomicLong();

  KnownKeysWorkload(SocketAddress router, int keys) {
    store = new SessionClient(router, SESSIONS);
    versions = new int[keys];
  }

  /** Puts every key once. */
  void putAll(int clients) {
    Load.complete(
        clients, versions.length, (client, key) -> ask(store, client, "put", key, value(key, 0)));
  }

  /** Starts clients that read values, or swap them for the next. A repeated swap would fail. */
  Load start(int clients) {
    return start(clients, store);
  }

  /** Like {@link #start(int)}, with other clients of the same store. */
  Load start(int clients, RegisterWorkload.Store via) {
    int keysPerClient = Math.max(1, versions.length / clients);
    return new Load(
        clients,
        1,
        (client, random) -> {
          int key = client - 1 + clients * random.nextInt(keysPerClient);
          if (random.nextBoolean()) {
            ask(via, client, "get", key);
          } else {
            ask(via, client, "compare", key, value(key, 0), value(key, 1));
          }
        });
  }

  /** Reads every key, and fails if any answer so far was incorrect. */
  void checkAll(int clients) {
    Load.complete(clients, versions.length, (client, key) -> ask(store, client, "get", key));
    assertEquals(
        "lost 0, doubled 0, wrong 0",
        "lost %s, doubled %d, wrong %s"
            .formatted(lost, doubled.get() + store.duplicateReplies(), wrong));
  }

  private void ask(
      RegisterWorkload.Store via, int client, String operation, int key, String... values)
      throws Exception {
    String[] fields = new String[values.length + 1];
    fields[0] = "key-" + key;
    System.arraycopy(values, 0, fields, 1, values.length);
    String answer = via.ask(client, operation, fields);
    switch (answer) {
      case "stored" -> {}
      case "swapped" -> versions[key]++;
      case "unchanged" -> {
        doubled.incrementAndGet();
        versions[key]++;
      }
      case "absent" -> lost.incrementAndGet();
      default -> {
        int order = answer.compareTo("found " + value(key, 0));
        if (order != 0) {
          (order < 0 && answer.startsWith("found ") ? lost : wrong).incrementAndGet();
        }
      }
    }
  }

  /** Returns the value that a key has after a number of further swaps. */
  private String value(int key, int swaps) {
    return String.format(Locale.ROOT, "%08d%08d", versions[key] + swaps, key);
  }

  @Override
  public void close() {
    store.close();
  }
}
