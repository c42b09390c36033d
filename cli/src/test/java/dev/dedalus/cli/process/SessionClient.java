package dev.dedalus.cli.process;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends the requests of many threads to a store in one binary session, and waits for replies. */
final class SessionClient implements AutoCloseable, LastingSession.Listener {
  private static final int WAIT_MINUTES_MAX = 5;

  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final LastingSession session;

  private record Call(String name, Row fields, CompletableFuture<String> answer)
      implements LastingSession.Request {}

  SessionClient(SocketAddress router) {
    session = new LastingSession(loop, router, this);
    loop.execute(session::connect);
  }

  /** Sends a put or a get, and returns the answer in the form of {@link StoreLoad.Store}. */
  String ask(String operation, String key, String value) {
    Row fields =
        operation.equals("put") ? Row.of(Value.of(key), Value.of(value)) : Row.of(Value.of(key));
    Call call = new Call(operation, fields, new CompletableFuture<>());
    loop.execute(() -> session.ask(call));
    return call.answer().orTimeout(WAIT_MINUTES_MAX, TimeUnit.MINUTES).join();
  }

  @Override
  public void answered(LastingSession.Request request, String reply, Row row) {
    String found = reply.equals("found") ? " " + ((Value.StringValue) row.get(1)).value() : "";
    ((Call) request).answer().complete(reply + found);
  }

  @Override
  public void answeredAgain() {
    // A history has only the first answer to each request.
  }

  @Override
  public void close() {
    loop.submit(session::close).syncUninterruptibly();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
