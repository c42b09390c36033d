package dev.dedalus.transport;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.FirstWarnings;
import dev.dedalus.health.Log;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.tls.ConnectionGuard;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The channels between one process and its peers (docs/internals/peer-protocol.md). All work runs
 * on the event loop's thread, and methods must be called on that thread unless they say otherwise.
 *
 * <p>In each pass of its loop, the owner consumes the messages that {@link Receiver#arrived}
 * delivered, calls {@link #taken}, sends its own messages, and calls {@link #flush}.
 */
public final class PeerNetwork implements Transport, AutoCloseable {
  private final EventLoop loop;
  private final NetworkSettings settings;
  private final WireRelations relations;
  private final Receiver receiver;
  private final Log log;
  private final NetworkCounters counters;
  private final Optional<ConnectionGuard> guard;
  private final Connector connector;
  private final Acceptor acceptor;
  private final Map<String, Peer> peers = new HashMap<>();
  private final DelayedAcks acks = new DelayedAcks(this);
  private final RouterChannels routers = new RouterChannels(this);
  private final RestartGroupLinks group;
  private final FlowControl flowControl;
  private final LocalStorage storage;
  private final Witnesses witnesses;
  private final WireInput input = new WireInput();
  private final FirstWarnings warnings;

  /** The peers in the order of the numbers that {@link #number} has assigned. */
  private final List<Peer> numbered = new ArrayList<>();

  private final StagedPeers staged = new StagedPeers();

  /**
   * Creates the network of a process without a WAL. It does not listen yet.
   *
   * @param registry receives the metrics
   * @param log receives log messages about peers
   */
  public PeerNetwork(
      EventLoop loop,
      NetworkSettings settings,
      WireRelations relations,
      Receiver receiver,
      MeterRegistry registry,
      Log log) {
    this(loop, settings, relations, receiver, LocalStorage.none(), registry, log);
  }

  /** Creates a network that also guards against the loss of this process's disk. */
  public PeerNetwork(
      EventLoop loop,
      NetworkSettings settings,
      WireRelations relations,
      Receiver receiver,
      LocalStorage storage,
      MeterRegistry registry,
      Log log) {
    this.storage = storage;
    this.witnesses = new Witnesses(this, storage);
    this.loop = loop;
    this.settings = settings;
    this.relations = relations;
    this.receiver = receiver;
    this.log = log;
    this.warnings = new FirstWarnings(log);
    this.counters = new NetworkCounters(registry, relations);
    this.guard = settings.tls().map(tls -> new ConnectionGuard(tls, loop, registry));
    this.connector = new Connector(loop, settings, counters, guard, log);
    this.group = new RestartGroupLinks(this, settings);
    this.flowControl = new FlowControl(settings.siblings(), group, witnesses);
    this.acceptor =
        new Acceptor(
            loop, counters, settings.secret(), guard, () -> new IncomingConnection(this, guard));
  }

  /**
   * Starts to listen. Outgoing messages are queued until {@link #addresses} has been called. May be
   * called from any thread except the event loop's.
   *
   * @throws IOException if the port is in use
   */
  public void listen() throws IOException {
    acceptor.listen(settings.port());
  }

  /** Like {@link #listen}, on any free port that only this host can reach. */
  public void listenOnLoopback() throws IOException {
    acceptor.listenOnLoopback();
  }

  /** Sets whether the process only shakes hands, because it has no state yet. Thread-safe. */
  public void setLoading(boolean loading) {
    flowControl.loading(loading);
    loop.execute(this::applyFlowControl);
  }

  /** The port that peers connect to. May be called from any thread. */
  public int port() {
    return acceptor.port();
  }

  /** The network's counters. May be called from any thread. */
  public NetworkCounters counters() {
    return counters;
  }

  /** Sets the address book, which makes peers reachable. May be called from any thread. */
  public void addresses(AddressBook book) {
    connector.addresses(book, () -> List.copyOf(peers()).forEach(peer -> peer.link().retryNow()));
    loop.execute(group::open);
    loop.execute(witnesses::open);
  }

  /** Whether the node still waits for its peers' memory of its WAL. Thread-safe. */
  public boolean isCheckingPosition() {
    return witnesses.isWaiting();
  }

  /** Reports this node's WAL position to the connected peers that have not received it. */
  public void reportPosition() {
    peers.values().forEach(peer -> peer.link().report());
  }

  @Override
  public void reportWorking() {
    peers.values().forEach(peer -> peer.link().reportWorking());
  }

  /** Sends a changed {@link LocalStorage#statement} or {@link LocalStorage#dataState}. */
  public void storageChanged() {
    group.stateToAll();
    peers.values().forEach(Peer::reportDataState);
  }

  @Override
  public void send(String to, int tag, @Nullable ClientValue client, Row row) {
    Peer peer = peer(to);
    append(peer, tag, client, row);
    if (!peer.link().isOpen()) {
      routers.substitutes(peer, tag).forEach(other -> append(other, tag, client, row));
    }
  }

  private void append(Peer peer, int tag, @Nullable ClientValue client, Row row) {
    boolean fits = peer.outbox().append(tag, client, row);
    appended(peer, relations.relationOf(tag), fits);
    if (!fits && client != null) {
      OversizedReply.of(relations, tag, client, row).ifPresent(notice -> send(peer, notice));
    }
  }

  @Override
  public int number(String peer) {
    Peer known = peer(peer);
    if (!numbered.contains(known)) {
      numbered.add(known);
    }
    return numbered.indexOf(known);
  }

  @Override
  public void send(int to, int tag, RowBytes row) {
    Peer peer = numbered.get(to);
    append(peer, tag, row);
    if (!peer.link().isOpen()) {
      routers.substitutes(peer, tag).forEach(other -> append(other, tag, row));
    }
  }

  private void append(Peer peer, int tag, RowBytes row) {
    boolean fits = peer.outbox().append(tag, row);
    appended(peer, relations.relationOf(tag), fits);
    if (!fits) {
      OversizedReply.of(relations, tag, row).ifPresent(notice -> send(peer, notice));
    }
  }

  private void send(Peer router, OversizedReply notice) {
    int relation = relations.number(RouterRelations.ANSWER.name());
    appended(router, relation, router.outbox().append(relation, null, notice.row()));
  }

  /**
   * Accounts for a message that a peer's outbox took, or rejected as too large for a frame.
   *
   * @throws StepException if a reliable channel would retransmit such a message forever
   */
  private void appended(Peer peer, int relation, boolean fits) {
    if (!fits) {
      counters.messagesTooLarge.increment();
      String name = relations.relation(relation).name();
      if (name.startsWith(GeneratedNames.RELIABLE)) {
        throw StepException.undeliverable(name);
      }
      warnings.warn(
          "large " + name, "a message of " + name + " is too large for a frame; not sent");
      return;
    }
    counters.sent[relation].increment();
    peer.counters().messagesSent.increment();
    staged.add(peer);
    if (peer.outbox().bytes() > settings.unconfirmedBytesMax()) {
      overflow(peer);
    } else if (peer.outbox().bytes() > PeerFlow.WINDOW_BYTES_MIN) {
      enforceTotalLimit();
    }
  }

  StagedPeers staged() {
    return staged;
  }

  /**
   * Returns false while there are messages for a peer and connections to it fail.
   *
   * @param to the peer's physical name
   */
  public boolean reaches(String to) {
    Peer peer = peers.get(to);
    return peer == null || !peer.link().isBroken();
  }

  /** Handles a peer's new incarnation. */
  void met(Peer peer) {
    group.recordEpoch(peer);
    receiver.met(peer.name());
  }

  /** Sends a query to a node, or starts to connect to the node. */
  public QuotaQuery.Outcome queryQuota(String node, QuotaQuery query) {
    return peer(node).link().query(query);
  }

  void quotaQueried(Peer router, Channel connection, QuotaQuery query) {
    receiver
        .quotaQueried(router.name(), query)
        .filter(_ -> connection.isWritable())
        .ifPresent(grant -> grant.send(connection));
  }

  @Override
  public void taken() {
    acks.take();
  }

  @Override
  public void withhold() {
    staged.withhold();
  }

  @Override
  public void mark() {
    staged.mark();
  }

  @Override
  public void flushMarked() {
    staged.flushMarked();
    enforceTotalLimit();
    acks.flush();
  }

  @Override
  public void flush() {
    staged.flush();
    enforceTotalLimit();
    acks.flush();
  }

  /** If all channels together hold too many unacknowledged bytes, the largest one overflows. */
  private void enforceTotalLimit() {
    long total = 0;
    Peer largest = null;
    for (Peer peer : peers.values()) {
      long bytes = peer.outbox().bytes();
      total += bytes;
      if (largest == null || bytes > largest.outbox().bytes()) {
        largest = peer;
      }
    }
    if (largest != null && total > NetworkSettings.UNCONFIRMED_BYTES_MAX_TOTAL) {
      overflow(largest);
    }
  }

  /** A full channel to a sibling applies backpressure; any other full channel is dropped. */
  private void overflow(Peer peer) {
    if (!flowControl.isSibling(peer)) {
      fail(peer);
    } else if (flowControl.fallBehind(peer)) {
      log.warn(peer.name() + " is behind; pausing arrivals until it has caught up");
      applyFlowControl();
    }
  }

  void fail(Peer peer) {
    peer.counters().failures.increment();
    warnings.warn(
        "failed " + peer.name(),
        peer.name()
            + " has not acknowledged "
            + peer.outbox().bytes()
            + " bytes; treating it as failed and dropping these messages");
    peer.startGeneration();
  }

  /** Schedules an acknowledgement for a peer that may have missed the last one. */
  void confirmSoon(Peer peer) {
    acks.soon(peer);
  }

  @Override
  public boolean isBlocked() {
    return flowControl.isBlocked();
  }

  @Override
  public void hold(boolean tooMany) {
    if (flowControl.hold(tooMany)) {
      applyFlowControl();
    }
  }

  /** The current epoch of this process. */
  public Epoch life() {
    return group.life();
  }

  /**
   * Completes when every connected peer has acknowledged all messages, or after half a second. A
   * process calls this before it exits, from any thread.
   */
  public CompletableFuture<Void> settle() {
    return new ShutdownDrain(this, peers.values()).start();
  }

  /** Closes all connections and stops listening. May be called from any thread. */
  @Override
  public void close() {
    acceptor.close();
    guard.ifPresent(ConnectionGuard::close);
    loop.execute(() -> peers.values().forEach(Peer::close));
  }

  NetworkSettings settings() {
    return settings;
  }

  WireRelations relations() {
    return relations;
  }

  /** The reader that is reused for the body of each frame. */
  WireInput input() {
    return input;
  }

  Connector connector() {
    return connector;
  }

  /** Whether a peer is already known, or the limit on peers allows another. */
  boolean mayKnow(String name) {
    return peers.containsKey(name) || peers.size() < NetworkSettings.PEERS_MAX;
  }

  Peer peer(String name) {
    Peer known = peers.get(name);
    if (known == null) {
      known = new Peer(name, this, new Outbox(relations, PooledByteBufAllocator.DEFAULT));
      peers.put(name, known);
    }
    return known;
  }

  /** Delivers a batch that arrived over a connection to the receiver. */
  void receive(Peer from, Channel connection, Batch batch) throws MalformedFrameException {
    Optional<RowSink> rows = receiver.rows(from.name());
    if (rows.isPresent()) {
      from.receive(connection, batch, rows.get());
    } else {
      for (WireMessage message : from.receive(connection, batch)) {
        counters.received[relations.number(message.relation().name())].increment();
        receiver.arrived(from.name(), message);
      }
    }
    acks.received(from);
  }

  /** Lifts backpressure if an acknowledgement or a new generation has freed half of the channel. */
  void confirmed(Peer peer) {
    if (peer.outbox().bytes() <= settings.unconfirmedBytesMax() / 2 && flowControl.catchUp(peer)) {
      resume();
    }
  }

  void resumeUnlessBlocked() {
    if (!flowControl.isBlocked()) {
      resume();
    }
  }

  private void resume() {
    applyFlowControl();
    receiver.resumed();
  }

  /** Called when the restart group has formed. Resumes unless a sibling is behind. */
  void joined() {
    log.info("all stateful parts of the logical node are connected");
    resumeUnlessBlocked();
  }

  /**
   * Starts a new incarnation, as if this process had crashed: drops all messages in both directions
   * and calls {@link Receiver#startedAgain}.
   *
   * @param because the message to log
   */
  public void restart(String because) {
    group.restart(because);
  }

  /** Drops all volatile state, because this process has become a new incarnation. */
  void startLife(String because) {
    log.warn(because);
    flowControl.clear();
    peers.values().forEach(Peer::startLife);
    receiver.startedAgain();
    resumeUnlessBlocked();
  }

  Receiver receiver() {
    return receiver;
  }

  Collection<Peer> peers() {
    return peers.values();
  }

  /** Pauses or resumes reading from all peers. */
  private void applyFlowControl() {
    peers.values().forEach(Peer::read);
  }

  LocalStorage storage() {
    return storage;
  }

  Witnesses witnesses() {
    return witnesses;
  }

  RestartGroupLinks group() {
    return group;
  }

  boolean mayRead(Peer peer) {
    return flowControl.mayRead(peer);
  }

  void later(long millis, Runnable action) {
    var _ = loop.schedule(action, millis, TimeUnit.MILLISECONDS);
  }

  Log log() {
    return log;
  }

  FirstWarnings warnings() {
    return warnings;
  }
}
