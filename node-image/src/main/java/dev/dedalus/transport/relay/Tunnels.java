package dev.dedalus.transport.relay;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.deployment.DeploymentCheck;
import dev.dedalus.transport.tls.ConnectionGuard;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the tunnels that start at, pass through or end at this process. Used by the network's
 * thread.
 *
 * <p>Each hop is authenticated like any connection, and carries one {@link RelayRequest} and its
 * echo. Both sides then discard their handlers, including TLS. The ends treat the byte stream as a
 * new connection with its own TLS handshake, so a relay can neither read nor forge messages.
 */
public final class Tunnels {
  /** The limit of the tunnels through one process. Each holds at most 128 KiB. */
  public static final int RELAYED_MAX = 32;

  /** The time for setting up a tunnel. */
  private static final int SETUP_MILLIS_MAX = 3_000;

  /** Opens a direct connection to a process of the plan. */
  @FunctionalInterface
  public interface Dialer {
    void connect(String peer, ChannelHandler handler, Runnable failed);
  }

  private final String plan;
  private final String self;
  private final DeploymentCheck deployment;
  private final EventLoop loop;
  private final Optional<ConnectionGuard> guard;
  private final Dialer dialer;
  private int relayed;

  public Tunnels(
      String plan,
      String self,
      DeploymentCheck deployment,
      EventLoop loop,
      Optional<ConnectionGuard> guard,
      Dialer dialer) {
    this.plan = plan;
    this.self = self;
    this.deployment = deployment;
    this.loop = loop;
    this.guard = guard;
    this.dialer = dialer;
  }

  /**
   * Opens a tunnel, and calls exactly one of the two actions.
   *
   * @param via the first hop's responder: a relay, or the target itself
   * @param opened receives a connection without handlers
   */
  void open(
      String via,
      String target,
      boolean targetUnderstands,
      Consumer<Channel> opened,
      Runnable failed) {
    RelayRequest request =
        new RelayRequest(deployment.claim(plan), self, via, target, targetUnderstands);
    Hop hop = new Hop(request, opened, failed);
    later(SETUP_MILLIS_MAX, hop::fail);
    dialer.connect(request.to(), hop, hop::fail);
  }

  /** Extends an authorized request's connection to the target, or else closes it. */
  public void relay(Channel near, RelayRequest request) {
    Runnable close =
        () -> {
          var _ = near.close();
        };
    if (relayed >= RELAYED_MAX) {
      close.run();
      return;
    }
    relayed++;
    var _ = near.closeFuture().addListener(_ -> relayed--);
    open(
        request.target(),
        request.target(),
        true,
        far -> {
          request.send(near);
          clear(near);
          Splice.join(near, far);
        },
        close);
  }

  /**
   * Ends a tunnel at this process.
   *
   * @param restart adds the handlers of a newly accepted connection
   */
  public void accept(Channel channel, RelayRequest request, Runnable restart) {
    loop.execute(() -> {
      if (channel.isActive()) {
        request.send(channel);
        clear(channel);
        restart.run();
      }
    });
  }

  void later(long millis, Runnable action) {
    var _ = loop.schedule(action, millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Removes all handlers, none of which may be running. The last goes first, so that no handler
   * receives the leftover bytes of another.
   */
  private void clear(Channel channel) {
    while (channel.pipeline().last() != null) {
      channel.pipeline().removeLast();
    }
    guard.ifPresent(tls -> tls.forget(channel));
  }

  /** The initiator's side of a hop, until the echo arrives. */
  private final class Hop extends SimpleChannelInboundHandler<Frame> {
    private final RelayRequest request;
    private final Consumer<Channel> opened;
    private final Runnable failed;
    private @Nullable Channel connection;
    private boolean ended;

    Hop(RelayRequest request, Consumer<Channel> opened, Runnable failed) {
      super(Frame.class, false);
      this.request = request;
      this.opened = opened;
      this.failed = failed;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      connection = context.channel();
      if (ended) {
        var _ = context.close();
      } else if (!ConnectionGuard.usesTls(context.channel())) {
        request.send(context.channel());
      }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event == ConnectionGuard.Event.AUTHENTICATED) {
        request.send(context.channel());
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame)
        throws MalformedFrameException {
      try {
        if (frame.type() == FrameType.RELAY && RelayRequest.read(frame).equals(request)) {
          loop.execute(() -> succeed(context.channel()));
        } else if (DeploymentCheck.isMismatch(frame)) {
          deployment.refusedBy(request.to());
          fail();
        } else {
          fail();
        }
      } finally {
        frame.body().release();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail();
    }

    private void succeed(Channel channel) {
      if (!ended && channel.isActive()) {
        ended = true;
        clear(channel);
        opened.accept(channel);
      }
    }

    void fail() {
      if (!ended) {
        ended = true;
        if (connection != null) {
          var _ = connection.close();
        }
        failed.run();
      }
    }
  }
}
