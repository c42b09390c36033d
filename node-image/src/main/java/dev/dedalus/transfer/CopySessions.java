package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.QueryPort;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Gives a node one {@link CopySession} at a time. Thread-safe. */
final class CopySessions {
  /** How long a query waits for the previous session, which may be just ending. */
  private static final long WAIT_SECONDS = 2;

  private final PausableNode node;
  private final Supplier<Optional<DataNetwork>> network;
  private final Executor sessions;
  private Closeable latest = () -> {};
  private volatile CountDownLatch ended = new CountDownLatch(0);

  CopySessions(PausableNode node, Supplier<Optional<DataNetwork>> network, Executor sessions) {
    this.node = node;
    this.network = network;
    this.sessions = sessions;
  }

  /** Closes the previous client's connection, and serves this one afterwards. */
  synchronized void displace(ByteStream client) throws IOException {
    CountDownLatch own = new CountDownLatch(1);
    latest.close();
    latest = client;
    ended = own;
    sessions.execute(() -> {
      try {
        CopySession.serve(client, node, network.get());
      } finally {
        own.countDown();
      }
    });
  }

  /** Serves a client of the {@link QueryPort}, unless the node has another client. */
  void offer(ByteStream client) throws IOException, InterruptedException {
    var _ = ended.await(WAIT_SECONDS, TimeUnit.SECONDS);
    synchronized (this) {
      boolean isFree = ended.getCount() == 0;
      try {
        QueryPort.greet(client, isFree);
      } catch (IOException gone) {
        isFree = false;
      }
      if (isFree) {
        displace(client);
      } else {
        client.close();
      }
    }
  }
}
