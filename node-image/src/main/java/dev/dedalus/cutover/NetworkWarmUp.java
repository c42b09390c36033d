package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.Log;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.JitCompilers;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.NetworkSettings;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.Receiver;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Passes a message back and forth between two temporary networks on the loopback interface. The new
 * processes of a live migration do this before the cutover. Their clients would otherwise wait
 * while the JVM compiles the code of sockets, TLS and frames.
 *
 * <p>The networks have their own thread, ports, metrics and plan hash, so they share only code and
 * credentials with the real network.
 */
public final class NetworkWarmUp {
  /** Enough for the JVM's fast compiler to take up every method that a batch runs. */
  static final int BATCHES = 2_000;

  private static final Duration JIT_WAIT_MAX = Duration.ofSeconds(12);

  private final Placement placement;
  private final String name;
  private final Optional<PeerTls> tls;
  private final Log log;
  private final Duration limit;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicInteger batches = new AtomicInteger();

  /** Prepares the warm-up of the process with this physical name. */
  public NetworkWarmUp(Placement placement, String name, Optional<PeerTls> tls, Log log) {
    this(placement, name, tls, log, CutoverAttempt.PAUSE_MAX);
  }

  /** Prepares a warm-up that fails after another time, for tests. */
  NetworkWarmUp(Placement placement, String name, Optional<PeerTls> tls, Log log, Duration limit) {
    this.placement = placement;
    this.name = name;
    this.tls = tls;
    this.log = log;
    this.limit = limit;
  }

  /** Returns how many batches have arrived, for tests. */
  int batches() {
    return batches.get();
  }

  /** The coordinator ignores a failure, so only this process's log has its cause. */
  void runOnceAndLog() throws IOException {
    try {
      runOnce();
    } catch (IOException failed) {
      log.warn(
          "the network's warm-up failed, so the first steps may be slow: "
              + Causes.describe(failed));
      throw failed;
    }
  }

  private void runOnce() throws IOException {
    if (started.getAndSet(true)) {
      return;
    }
    MultiThreadIoEventLoopGroup group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("warm-up", true), NioIoHandler.newFactory());
    String plan = UUID.randomUUID().toString();
    CompletableFuture<Void> done = new CompletableFuture<>();
    try (Echo first = new Echo(group.next(), plan, done);
        Echo second = new Echo(group.next(), plan, done)) {
      first.network.listenOnLoopback();
      second.network.listenOnLoopback();
      first.connectTo(second);
      second.connectTo(first);
      group.execute(first::send);
      Commands.await(done, limit);
    } finally {
      var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
    JitCompilers.awaitIdle(JIT_WAIT_MAX);
  }

  /** Answers each batch with one message. Both ends have the name in the process's certificate. */
  private final class Echo implements Receiver, RowSink, AutoCloseable {
    private final WireRelations relations = new WireRelations(placement);
    private final int tag = relations.tag(relations.number(RouterRelations.ANSWER.name()), 0);
    private final RowBytes message = new RowBytes(0);
    private final EventLoop loop;
    private final PeerNetwork network;
    private final CompletableFuture<Void> done;

    Echo(EventLoop loop, String plan, CompletableFuture<Void> done) {
      this.loop = loop;
      this.done = done;
      Epoch epoch = Epoch.starting(System.currentTimeMillis(), new SecureRandom());
      NetworkSettings settings = NetworkSettings.of(plan, name, epoch, 0).withTls(tls);
      network =
          new PeerNetwork(loop, settings, relations, this, new SimpleMeterRegistry(), _ -> {});
      Row row = Row.of(Value.of(0), Value.of(0), Value.BytesValue.wrap(new byte[64]));
      WireInput encoded = relations.rows(relations.relationOf(tag)).bytes(row);
      message.writeBytes(encoded.array(), encoded.position(), encoded.left());
    }

    void connectTo(Echo other) {
      String host = InetAddress.getLoopbackAddress().getHostAddress();
      AddressBook.Address address = new AddressBook.Address(host, other.network.port());
      network.addresses(_ -> Optional.of(address));
    }

    void send() {
      network.taken();
      network.send(network.number(name), tag, message);
      network.flush();
    }

    @Override
    public Optional<RowSink> rows(String from) {
      return Optional.of(this);
    }

    @Override
    public void arrived(String from, WireMessage unexpected) {
      throw new IllegalStateException("a message bypassed the sink");
    }

    @Override
    public void begin() {}

    @Override
    public void read(int shard, int relation, WireInput in, boolean isNew)
        throws MalformedFrameException {
      relations.rows(relation).pass(in);
    }

    @Override
    public void drop() {}

    @Override
    public void end() {
      if (batches.incrementAndGet() < BATCHES) {
        loop.execute(this::send);
      } else {
        done.complete(null);
      }
    }

    @Override
    public void close() {
      network.close();
    }
  }
}
