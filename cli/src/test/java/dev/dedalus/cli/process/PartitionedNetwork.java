package dev.dedalus.cli.process;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.cli.local.LocalCluster;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireText;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.transport.address.AddressFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Proxies in front of the peer ports of a local cluster, which can split it into two sides. Bytes
 * between the sides are held back, and arrive late when the partition heals.
 */
public final class PartitionedNetwork implements AutoCloseable {
  private static final int BODY_LENGTH_OFFSET = 8;
  private static final byte[] ANY_SECRET = TransferSecret.random().line();

  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory());
  private final List<ServerSocket> servers = new ArrayList<>();
  private Set<String> isolated = Set.of();
  private Set<String> silentLink = Set.of();

  /** Replaces the cluster's addresses. Connections that are already open bypass the proxies. */
  PartitionedNetwork(LocalCluster cluster) throws IOException {
    this(cluster.runDirectory().resolve("addresses.json"), cluster.processes().values());
  }

  /** Writes the addresses of proxies for these processes to a file. */
  public PartitionedNetwork(Path addressFile, Collection<PortAnnouncement> processes)
      throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    for (var process : processes) {
      ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      servers.add(server);
      addresses.put(process.name(), "127.0.0.1:" + server.getLocalPort());
      threads.execute(() -> accept(server, process.name(), process.port()));
    }
    new AddressFile(addressFile).write(addresses);
  }

  /** Separates these processes from all others. An empty set heals the partition. */
  synchronized void isolate(Set<String> side) {
    isolated = Set.copyOf(side);
    notifyAll();
  }

  /** Holds back the bytes between two processes only. An empty set heals the link. */
  public synchronized void silence(Set<String> ends) {
    silentLink = Set.copyOf(ends);
    notifyAll();
  }

  private synchronized void awaitLink(String from, String to) throws InterruptedException {
    while (isolated.contains(from) != isolated.contains(to)
        || (silentLink.contains(from) && silentLink.contains(to))) {
      wait();
    }
  }

  private void accept(ServerSocket server, String name, int port) {
    try {
      while (true) {
        Socket incoming = server.accept();
        threads.execute(() -> relay(incoming, name, port));
      }
    } catch (IOException closed) {
      // The network is being closed.
    }
  }

  /** The first frame, which may follow a secret, names the plan and then the sender. */
  private void relay(Socket incoming, String to, int port) {
    try (incoming) {
      PushbackInputStream in = new PushbackInputStream(incoming.getInputStream());
      byte[] secret = readSecret(in);
      ByteBuf first = readFrame(new DataInputStream(in));
      var _ = WireText.read(first.skipBytes(FrameLayout.HEADER_BYTES));
      String from = WireText.read(first);
      awaitLink(from, to);
      Socket outgoing = new Socket(InetAddress.getLoopbackAddress(), port);
      outgoing.getOutputStream().write(secret);
      outgoing.getOutputStream().write(first.array());
      threads.execute(() -> copy(outgoing, incoming, to, from));
      copy(incoming, outgoing, from, to);
    } catch (IOException | MalformedFrameException | InterruptedException ended) {
      // The sender sees a broken connection, and opens another.
    }
  }

  /** Returns no bytes if the socket starts with a frame, as those of release 0.6.0 do. */
  private static byte[] readSecret(PushbackInputStream in) throws IOException {
    int first = in.read();
    if (first < 0) {
      throw new EOFException();
    }
    in.unread(first);
    return in.readNBytes(first == ANY_SECRET[0] ? ANY_SECRET.length : 0);
  }

  private static ByteBuf readFrame(DataInputStream in) throws IOException {
    byte[] header = new byte[FrameLayout.HEADER_BYTES];
    in.readFully(header);
    byte[] body = new byte[Unpooled.wrappedBuffer(header).getIntLE(BODY_LENGTH_OFFSET)];
    in.readFully(body);
    return Unpooled.copiedBuffer(header, body);
  }

  private void copy(Socket source, Socket target, String from, String to) {
    byte[] bytes = new byte[16 * 1024];
    try (source;
        target) {
      target.setTcpNoDelay(true);
      for (int read; (read = source.getInputStream().read(bytes)) >= 0; ) {
        awaitLink(from, to);
        target.getOutputStream().write(bytes, 0, read);
      }
    } catch (IOException | InterruptedException ended) {
      // Closing both sockets passes the failure on.
    }
  }

  /** Does not wait for the open connections, which end only with their processes. */
  @Override
  public void close() throws IOException {
    for (ServerSocket server : servers) {
      server.close();
    }
    var _ = threads.shutdownNow();
  }
}
