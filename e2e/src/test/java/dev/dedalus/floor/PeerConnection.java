package dev.dedalus.floor;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A connection to a store of {@code src/test/peers}, whose README has the format. */
final class PeerConnection implements StoreConnection {
  private static final int HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES;

  private final Socket socket;
  private final DataOutputStream requests;
  private final Map<Integer, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();
  private final Thread reader;

  PeerConnection(int port, boolean isBatched) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    requests = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
    requests.writeBoolean(isBatched);
    reader = Thread.ofPlatform().daemon().start(this::readReplies);
  }

  @Override
  public CompletableFuture<?> put(int client, long number, int valueBytes) {
    return send(true, client, number, StoreConnection.padded(number, valueBytes));
  }

  @Override
  public CompletableFuture<?> get(int client, long number) {
    return send(false, client, number, "");
  }

  private synchronized CompletableFuture<?> send(
      boolean writes, int client, long number, String value) {
    CompletableFuture<Void> reply = new CompletableFuture<>();
    waiting.put(client, reply);
    String payload = StoreConnection.key(number) + value;
    try {
      requests.writeChar(HEADER_BYTES + payload.length());
      requests.writeBoolean(writes);
      requests.writeInt(client);
      requests.writeLong(number);
      requests.write(payload.getBytes(StandardCharsets.US_ASCII));
      // The requests that follow from one read are sent together, as a router's client sends them.
      if (!Thread.currentThread().equals(reader)) {
        requests.flush();
      }
    } catch (IOException e) {
      reply.completeExceptionally(e);
    }
    return reply;
  }

  private void readReplies() {
    try {
      DataInputStream replies = new DataInputStream(new BufferedInputStream(flushingInput()));
      while (true) {
        int length = replies.readChar();
        int client = replies.readInt();
        replies.skipNBytes(length - Integer.BYTES);
        Objects.requireNonNull(waiting.remove(client)).complete(null);
      }
    } catch (IOException e) {
      waiting.values().forEach(reply -> reply.completeExceptionally(e));
    }
  }

  private InputStream flushingInput() throws IOException {
    return new FilterInputStream(socket.getInputStream()) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        synchronized (PeerConnection.this) {
          requests.flush();
        }
        return super.read(bytes, offset, length);
      }
    };
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
