package dev.dedalus.router.succession;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Opened;
import dev.dedalus.router.request.Cutover;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.SuccessorLinks;
import dev.dedalus.transport.Refuse;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.transport.forwarding.ForwardOpen;
import dev.dedalus.transport.tls.PeerNames;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Keeps a connection to each router of the next plan, and reconnects until it is dropped. */
public final class Successors implements SuccessorLinks {
  private static final long RECONNECT_MILLIS = 200;

  /** How long {@link #connect} waits for a router that neither answers nor refuses. */
  private static final int CONNECT_SECONDS_MAX = 3;

  private final String self;
  private final EventLoop loop;
  private final RouterChannels channels;
  private final FlushPass pass;
  private final Opened greeting;
  private final List<ReplyType> replies;
  private final Cutover cutover;
  private final List<SuccessorConnection> connections = new ArrayList<>();

  /** Why the last attempt has failed, by router. */
  private final Map<Integer, String> failures = new TreeMap<>();

  private String plan = "";
  private List<Address> addresses = List.of();
  private CompletableFuture<Void> connected = CompletableFuture.completedFuture(null);

  /**
   * Creates an empty set.
   *
   * @param self the name of this router
   * @param greeting has the catalogue of this router's plan
   */
  public Successors(
      String self,
      EventLoop loop,
      RouterChannels channels,
      FlushPass pass,
      Opened greeting,
      List<ReplyType> replies,
      Cutover cutover) {
    this.self = self;
    this.loop = loop;
    this.channels = channels;
    this.pass = pass;
    this.greeting = greeting;
    this.replies = replies;
    this.cutover = cutover;
  }

  /**
   * Connects to the routers of a plan, and drops any others. The future completes when one router
   * is connected, and every other is connected or has failed once. After three seconds it completes
   * if any router is connected, and fails otherwise. The attempts continue in either case.
   */
  public CompletableFuture<Void> connect(String planHash, List<Address> routers) {
    if (connected.isDone()) {
      CompletableFuture<Void> waiting = new CompletableFuture<>();
      connected = waiting;
      var _ = loop.schedule(() -> expire(waiting), CONNECT_SECONDS_MAX, TimeUnit.SECONDS);
    }
    if (!planHash.equals(plan) || !routers.equals(addresses)) {
      close();
      plan = planHash;
      addresses = List.copyOf(routers);
      IntStream.range(0, routers.size()).forEach(number -> connections.add(create(number)));
      List.copyOf(connections).forEach(this::open);
    }
    completeIfSettled();
    return connected;
  }

  /** Closes all connections, and opens no more. */
  public void drop() {
    close();
    connected.completeExceptionally(new IOException("the routers of the next plan were dropped"));
  }

  private void close() {
    List<SuccessorConnection> old = List.copyOf(connections);
    connections.clear();
    failures.clear();
    addresses = List.of();
    for (SuccessorConnection connection : old) {
      connection.close();
      cutover.disconnected(connection.number());
    }
  }

  private SuccessorConnection create(int number) {
    String claim = channels.deployment().claim(plan);
    return new SuccessorConnection(
        this, number, new ForwardOpen(claim, self, PeerNames.router(number)));
  }

  private void open(SuccessorConnection connection) {
    int number = connection.number();
    if (isCurrent(connection)) {
      channels.connect(
          PeerNames.router(number),
          addresses.get(number),
          connection,
          () -> failed(connection, "it is unreachable"));
    }
  }

  boolean isCurrent(SuccessorConnection connection) {
    return connections.contains(connection);
  }

  void opened() {
    completeIfSettled();
    cutover.flush();
  }

  void refused(ForwardOpen sent, Refuse refusal) {
    if (refusal.reason() == Refuse.Reason.DEPLOYMENT) {
      channels.deployment().refusedBy(sent.to() + " of the next plan");
    }
  }

  void failed(SuccessorConnection connection, String cause) {
    if (!isCurrent(connection) || loop.isShuttingDown()) {
      return;
    }
    int number = connection.number();
    SuccessorConnection next = create(number);
    connections.set(number, next);
    failures.put(number, cause);
    var _ = loop.schedule(() -> open(next), RECONNECT_MILLIS, TimeUnit.MILLISECONDS);
    cutover.disconnected(number);
    completeIfSettled();
  }

  private boolean isAnyOpen() {
    return connections.stream().anyMatch(SuccessorConnection::isOpen);
  }

  private void completeIfSettled() {
    if (isAnyOpen()
        && connections.stream()
            .allMatch(one -> one.isOpen() || failures.containsKey(one.number()))) {
      connected.complete(null);
    }
  }

  private void expire(CompletableFuture<Void> waiting) {
    if (isAnyOpen()) {
      waiting.complete(null);
      return;
    }
    StringBuilder message = new StringBuilder(self + " reaches no router of the next plan");
    for (int number = 0; number < addresses.size(); number++) {
      Address address = addresses.get(number);
      String cause = failures.getOrDefault(number, "it does not answer");
      message.append(
          "; router-" + number + " at " + address.host() + ":" + address.port() + ": " + cause);
    }
    waiting.completeExceptionally(new IOException(message.toString()));
  }

  Opened greeting() {
    return greeting;
  }

  ReplyType reply(int number) {
    return replies.get(number);
  }

  Cutover cutover() {
    return cutover;
  }

  @Override
  public int count() {
    return connections.size();
  }

  @Override
  public boolean isOpen(int successor) {
    return connections.get(successor).isOpen();
  }

  @Override
  public boolean isWritable(int successor) {
    return connections.get(successor).isWritable();
  }

  @Override
  public boolean accepts(int successor, RequestType entry) {
    return connections.get(successor).accepts(entry);
  }

  @Override
  public void send(int successor, Forward request) {
    SuccessorConnection connection = connections.get(successor);
    connection.send(request);
    pass.add(connection);
  }
}
