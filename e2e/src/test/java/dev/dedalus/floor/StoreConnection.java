package dev.dedalus.floor;

import java.util.concurrent.CompletableFuture;

/** A connection with pipelined requests, for 10,000 keys of 16 bytes and distinct values. */
interface StoreConnection extends AutoCloseable {
  int KEYS = 10_000;

  /**
   * Sends a put. The future fails unless the store has acknowledged it.
   *
   * @param client has one request in flight
   * @param number increases with each request, and selects the key
   */
  CompletableFuture<?> put(int client, long number, int valueBytes);

  /** Sends a linearizable get. */
  CompletableFuture<?> get(int client, long number);

  @Override
  void close();

  static String key(long number) {
    return "key-" + padded(number % KEYS, 12);
  }

  static String padded(long number, int length) {
    String digits = Long.toString(number);
    return "0".repeat(length - digits.length()) + digits;
  }
}
