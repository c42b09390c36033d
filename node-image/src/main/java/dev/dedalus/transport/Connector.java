package dev.dedalus.transport;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.frame.FrameDecoder;
import dev.dedalus.health.Log;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.address.NameLookup;
import dev.dedalus.transport.deployment.DeploymentCheck;
import dev.dedalus.transport.deployment.PeerSecret;
import dev.dedalus.transport.relay.Tunnels;
import dev.dedalus.transport.tls.ConnectionGuard;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to peers. Every attempt looks up the address again. Host names are resolved
 * outside the network's thread, which must not block.
 */
final class Connector {
  private static final int CONNECT_MILLIS_MAX = 5_000;
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(1024 * 1024, 4 * 1024 * 1024);

  private final EventLoop loop;
  private final NetworkCounters counters;
  private final Optional<TransferSecret> secret;
  private final Optional<ConnectionGuard> guard;
  private final DeploymentCheck deployment;
  private final Tunnels tunnels;
  private volatile @Nullable AddressBook addresses;

  Connector(
      EventLoop loop,
      NetworkSettings settings,
      NetworkCounters counters,
      Optional<ConnectionGuard> guard,
      Log log) {
    this.loop = loop;
    this.counters = counters;
    this.secret = settings.secret();
    this.guard = guard;
    this.deployment =
        new DeploymentCheck(settings.deployment(), counters.deploymentMismatches, log);
    this.tunnels =
        new Tunnels(settings.plan(), settings.self(), deployment, loop, guard, this::connect);
  }

  DeploymentCheck deployment() {
    return deployment;
  }

  Tunnels tunnels() {
    return tunnels;
  }

  /**
   * Sets the address book. Connection attempts fail until it is set.
   *
   * @param changed runs on the event loop's thread when the book has new addresses
   */
  void addresses(AddressBook book, Runnable changed) {
    addresses = book;
    book.onChange(() -> {
      try {
        loop.execute(changed);
      } catch (RejectedExecutionException closed) {
        // A closed network opens no connection.
      }
    });
  }

  /**
   * Connects to a peer.
   *
   * @param handler handles the established connection
   * @param failed runs on the event loop's thread if the attempt fails
   */
  void connect(String peer, ChannelHandler handler, Runnable failed) {
    AddressBook book = addresses;
    Optional<Address> address = book == null ? Optional.empty() : book.find(peer);
    if (address.isEmpty()) {
      failed.run();
      return;
    }
    connect(peer, address.get(), handler, failed);
  }

  /** Connects to a process that is not in the address book. */
  void connect(String peer, Address address, ChannelHandler handler, Runnable failed) {
    AddressBook book = addresses;
    String host = (book == null ? address : book.locate(address)).host();
    int port = address.port();
    byte[] number = NetUtil.createByteArrayFromIpAddressString(host);
    if (number != null) {
      try {
        open(peer, InetAddress.getByAddress(number), port, handler, failed);
      } catch (UnknownHostException impossible) {
        failed.run();
      }
      return;
    }
    Thread.ofVirtual()
        .name("lookup-" + peer)
        .start(() -> {
          try {
            InetAddress found = NameLookup.now(host);
            loop.execute(() -> open(peer, found, port, handler, failed));
          } catch (UnknownHostException unknown) {
            loop.execute(failed);
          }
        });
  }

  private void open(
      String peer, InetAddress host, int port, ChannelHandler handler, Runnable failed) {
    ChannelFuture connected =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.SO_KEEPALIVE, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
            .handler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    secret.map(PeerSecret::present).ifPresent(channel.pipeline()::addLast);
                    initialize(channel, peer, handler);
                  }
                })
            .connect(new InetSocketAddress(host, port));
    connected.addListener(done -> {
      if (!done.isSuccess()) {
        failed.run();
      }
    });
  }

  /** Adds the handlers of a connection to a peer. */
  void initialize(Channel channel, String peer, ChannelHandler handler) {
    channel.pipeline().addLast(new SocketReadCounter(counters));
    guard.ifPresent(tls -> tls.connect(channel, peer));
    channel.pipeline().addLast(new FrameDecoder(), handler);
  }
}
