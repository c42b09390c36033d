package dev.dedalus.cli.bench;

import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.Link;
import dev.dedalus.client.Open;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a {@link BenchSession}. When its router retires it, a new connection takes the
 * further requests, provided that the catalogue is the same. Used by the loop's thread.
 */
final class BenchConnection implements LoadConnection {
  private static final long PAUSE_MILLIS = 100;

  private final EventLoop loop;
  private final SocketAddress router;
  private final ClientSecurity security;
  private final BenchSession session;
  private @Nullable Attempt current;
  private boolean closed;

  BenchConnection(
      EventLoop loop, SocketAddress router, ClientSecurity security, BenchSession session) {
    this.loop = loop;
    this.router = router;
    this.security = security;
    this.session = session;
  }

  /** Opens a connection with a new session, because only its home router sends all replies. */
  CompletableFuture<Link> open() {
    Attempt attempt = new Attempt();
    return Link.open(loop, router, security, new Open(ClientValue.NOBODY, true, 0), attempt)
        .thenApplyAsync(attempt::opened, loop);
  }

  /** Returns the connection for new requests. */
  Link link() {
    return Objects.requireNonNull(Objects.requireNonNull(current).link);
  }

  @Override
  public void send(RequestKind kind, long id, Row fields) {
    link().send(kind.number(), id, session.low(), fields);
  }

  @Override
  public void close() {
    closed = true;
    link().close();
  }

  /**
   * Tries for as long as the retired connection is open. Its router closes it once it is unused.
   */
  private void reconnectSoon() {
    Runnable attempt =
        () -> {
          var _ =
              open()
                  .whenComplete((_, failure) -> {
                    if (failure != null) {
                      reconnectSoon();
                    }
                  });
        };
    if (!closed) {
      var _ = loop.schedule(attempt, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private final class Attempt implements Link.Listener {
    private @Nullable Link link;
    private boolean retired;

    Link opened(Link opened) {
      link = opened;
      if (closed || (current != null && !link().catalogue().equals(opened.catalogue()))) {
        opened.close();
      } else {
        current = this;
        if (retired) {
          reconnectSoon();
        }
      }
      return opened;
    }

    @Override
    public void retiring() {
      retired = true;
      if (equals(current)) {
        reconnectSoon();
      }
    }

    @Override
    public void replied(ReplyForm reply, Row row) {
      session.replied(reply, row);
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      session.refused(id, reason, detail);
    }

    @Override
    public void closed(String why) {
      if (equals(current) && !closed) {
        closed = true;
        session.closed(why);
      }
    }
  }
}
