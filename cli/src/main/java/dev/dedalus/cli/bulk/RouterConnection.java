package dev.dedalus.cli.bulk;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.Link;
import dev.dedalus.client.Open;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One session's connection to a router, for a thread that blocks. Each request that is sent gets
 * exactly one outcome.
 */
final class RouterConnection implements AutoCloseable {
  /** The time for a connection, and for a router's own timeout to arrive. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
  private final Destination destination;
  private final Duration timeout;
  private Optional<Attempts> current = Optional.empty();

  /** The end of one attempt. */
  sealed interface Outcome {
    long id();
  }

  record Answered(long id, Reply reply) implements Outcome {}

  record Unanswered(long id, RefusalReason reason, String detail) implements Outcome {}

  RouterConnection(Destination destination, Duration timeout) {
    this.destination = destination;
    this.timeout = timeout;
  }

  /**
   * Replaces the connection.
   *
   * @throws RequestException if the router is unreachable, or refuses the session
   */
  Link open(ClientValue session) throws CommandException {
    current.ifPresent(old -> old.link.join().close());
    current = Optional.empty();
    Attempts attempts = new Attempts();
    try {
      Link link =
          Link.open(
                  loop,
                  destination.router().find(),
                  destination.security(),
                  new Open(session, false, Math.toIntExact(timeout.toMillis())),
                  attempts)
              .orTimeout(GRACE.toSeconds(), TimeUnit.SECONDS)
              .join();
      attempts.link.complete(link);
      current = Optional.of(attempts);
      return link;
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RequestException known
          ? known
          : new RequestException(RefusalReason.UNREACHABLE, "the router does not answer");
    }
  }

  /** Whether new requests can use the connection. */
  boolean isOpen() {
    return current.filter(one -> !one.isEnding).isPresent();
  }

  /** Sends requests by id. The service may forget its replies to all ids below {@code low}. */
  void send(String request, Map<Long, Row> rows, long low) {
    Attempts attempts = current.orElseThrow();
    loop.execute(() -> attempts.send(request, rows, low));
  }

  /** Returns the outcomes that have arrived, and waits a moment for the first. */
  List<Outcome> poll() throws InterruptedException {
    List<Outcome> arrived = new ArrayList<>();
    Optional.ofNullable(outcomes.poll(20, TimeUnit.MILLISECONDS)).ifPresent(arrived::add);
    outcomes.drainTo(arrived);
    current.ifPresent(one -> loop.execute(one::closeIfSilent));
    return arrived;
  }

  /** The requests in flight on one connection. Used by the loop's thread. */
  private final class Attempts implements Link.Listener {
    final CompletableFuture<Link> link = new CompletableFuture<>();
    final SequencedMap<Long, Long> sentNanos = new LinkedHashMap<>();
    volatile boolean isEnding;

    void send(String request, Map<Long, Row> rows, long low) {
      rows.forEach((id, fields) -> {
        sentNanos.put(id, System.nanoTime());
        try {
          if (isEnding) {
            refused(id, RefusalReason.STOPPING, "the router is stopping");
          } else {
            link.join().send(link.join().catalogue().requestNumber(request), id, low, fields);
          }
        } catch (IllegalArgumentException invalid) {
          refused(id, RefusalReason.INVALID, String.valueOf(invalid.getMessage()));
        }
      });
    }

    void closeIfSilent() {
      if (!sentNanos.isEmpty()
          && System.nanoTime() - sentNanos.firstEntry().getValue()
              > timeout.plus(GRACE).toNanos()) {
        link.join().close();
      }
    }

    private void end(Outcome outcome) {
      if (sentNanos.remove(outcome.id()) != null) {
        outcomes.add(outcome);
      }
    }

    @Override
    public void replied(ReplyForm reply, Row row) {
      if (reply.idColumn() >= 0 && row.get(reply.idColumn()) instanceof Value.IntValue(long id)) {
        end(new Answered(id, new Reply(reply, row)));
      }
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      if (reason == RefusalReason.STOPPING) {
        isEnding = true;
      }
      end(new Unanswered(id, reason, detail));
    }

    @Override
    public void retiring() {
      isEnding = true;
    }

    @Override
    public void closed(String why) {
      isEnding = true;
      List.copyOf(sentNanos.keySet()).forEach(id -> refused(id, RefusalReason.UNREACHABLE, why));
    }
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
