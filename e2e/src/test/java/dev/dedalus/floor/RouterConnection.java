package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.value.Value;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** A connection to a router, over the binary protocol. */
final class RouterConnection implements StoreConnection {
  private static final Value BUCKET = Value.of("b");
  private static final Value REGION = Value.of("north");
  private static final int CUSTOMERS = 1_000;

  private final DedalusClient client;
  private final Schema schema;

  /** The requests of a program. */
  enum Schema {
    /** Those of {@code kv} and {@code raft}. */
    KEYS,
    /** Those of {@code store}. */
    BUCKETS,
    /**
     * Those of {@code orders.yaml}. A put replaces an order, and a get reads a customer's total.
     */
    ORDERS
  }

  RouterConnection(URI router, Schema schema) {
    InetSocketAddress address = new InetSocketAddress(router.getHost(), router.getPort());
    this.client = DedalusClient.connect(address, ClientOptions.newSession());
    this.schema = schema;
  }

  @Override
  public CompletableFuture<?> put(int unused, long number, int valueBytes) {
    Value key = Value.of(StoreConnection.key(number));
    Value value = Value.of(StoreConnection.padded(number, valueBytes));
    return expect(
        switch (schema) {
          case KEYS -> client.send("put", key, value);
          case BUCKETS -> client.send("put", BUCKET, key, value, Value.of(0));
          case ORDERS -> {
            Value cents = Value.of(number % 99_991);
            yield client.send(
                "place", Value.of(number % KEYS), customer(number), REGION, cents, value);
          }
        },
        "stored",
        "done");
  }

  @Override
  public CompletableFuture<?> get(int unused, long number) {
    Value key = Value.of(StoreConnection.key(number));
    return expect(
        switch (schema) {
          case KEYS -> client.send("get", key);
          case BUCKETS -> client.send("get", BUCKET, key);
          case ORDERS -> client.send("spent", customer(number));
        },
        "found",
        "absent",
        "total");
  }

  private static Value customer(long number) {
    return Value.of(StoreConnection.key(number % CUSTOMERS));
  }

  private static CompletableFuture<?> expect(CompletableFuture<Reply> sent, String... relations) {
    return sent.thenAccept(
        reply -> assertTrue(Arrays.asList(relations).contains(reply.relation()), reply::toString));
  }

  @Override
  public void close() {
    client.close();
  }
}
