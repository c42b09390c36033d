package dev.dedalus.transport;

import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.relay.Detour;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the connection that carries the channel to a peer. It connects when there is something
 * to send, and reconnects with the same generation after a failure. Used by the network's thread.
 */
final class OutgoingLink implements Detour.Link {
  private enum State {
    /** Nothing to send. */
    IDLE,
    /** The address lookup, connection attempt or handshake is in progress. */
    OPENING,
    OPEN,
    /** Backing off until the next attempt. */
    WAITING,
    CLOSED
  }

  /** At the rate of a router's queries, this is about three seconds of silence. */
  private static final int QUERIES_UNANSWERED_MAX = 60;

  /** A router that is unreachable for this many acknowledgement timeouts loses its messages. */
  private static final int ROUTER_SILENCES_MAX = 10;

  /** More than an empty frame takes in the buffer of a connection, also with TLS. */
  private static final int WORKING_ROOM_BYTES = 4_096;

  private final Peer peer;
  private final PeerNetwork network;
  private final Backoff backoff = new Backoff();
  private final AckTimeout ackTimeout;
  private final Detour detour;
  private State state = State.IDLE;
  private @Nullable Channel connection;
  private int attempt;
  private boolean failed;
  private boolean attemptFailed;
  private long failedSinceNanos;
  private boolean keptOpen;
  private @Nullable WalPosition reported;
  private int queriesUnanswered;

  OutgoingLink(Peer peer, PeerNetwork network) {
    this.peer = peer;
    this.network = network;
    this.ackTimeout = new AckTimeout(this, peer.outbox(), network);
    long patienceMillis = network.settings().silenceMillisMax() / 3;
    this.detour =
        new Detour(peer.name(), this, network.connector().tunnels(), patienceMillis, network.log());
  }

  /**
   * Sends the outbox's messages in one write, or starts to connect if the link is idle. Without a
   * connection the batch stays open, so that many small passes share one batch.
   */
  void flush() {
    Channel open = connection;
    if (state == State.IDLE && isWanted()) {
      connect();
    } else if (state == State.OPEN && open != null) {
      write(open);
    }
  }

  private boolean isWanted() {
    return keptOpen
        || !peer.outbox().isEmpty()
        || (peer.isRouter() && peer.hasConnected() && network.settings().routers() > 0)
        || network.group().keepsOpen(peer)
        || network.witnesses().wants(peer);
  }

  private void write(Channel to) {
    if (network.storage().isFenced()) {
      return;
    }
    Outbox outbox = peer.outbox();
    if (network.staged().isWithheld()) {
      network.staged().add(peer);
    } else {
      outbox.seal();
    }
    if (!canWrite(to)) {
      return;
    }
    if (peer.incoming().mayConfirmWithBatch()) {
      ByteBuf confirm = to.alloc().ioBuffer(FrameLayout.HEADER_BYTES + 16);
      peer.incoming().confirmWithBatch().write(confirm);
      var _ = to.write(confirm, to.voidPromise());
    }
    var _ = writePosition(to);
    while (canWrite(to)) {
      outbox.writeNext(frame -> {
        peer.counters().bytesSent.add(frame.readableBytes());
        var _ = to.write(frame, to.voidPromise());
      });
    }
    network.counters().writes.increment();
    to.flush();
    ackTimeout.watch();
  }

  private boolean canWrite(Channel to) {
    Outbox outbox = peer.outbox();
    return (network.staged().isWithheld() ? outbox.hasReleased() : outbox.hasWaiting())
        && to.isWritable();
  }

  /** Writes this node's WAL position, and returns whether the peer did not have it yet. */
  private boolean writePosition(Channel to) {
    WalPosition position = network.storage().position();
    if (position == null || position.equals(reported)) {
      return false;
    }
    reported = position;
    ByteBuf out = to.alloc().ioBuffer(WalPosition.FRAME_BYTES);
    position.write(out);
    var _ = to.write(out, to.voidPromise());
    return true;
  }

  /** Reports this node's WAL position on an open connection, if no batch has done so. */
  void report() {
    Channel open = connection;
    if (state == State.OPEN
        && open != null
        && open.isWritable()
        && !network.witnesses().isBlocking()
        && writePosition(open)) {
      open.flush();
    }
  }

  /** Handles the position of this node's WAL that the peer remembers. */
  void remembered(WalPosition position) {
    network.storage().check(peer.name(), position);
  }

  private void connect() {
    state = State.OPENING;
    attempt++;
    int mine = attempt;
    detour.attempting();
    network
        .connector()
        .connect(
            peer.name(),
            new OutgoingConnection(this, network),
            () -> {
              if (mine == attempt && state == State.OPENING && connection == null) {
                retryLater();
                network.witnesses().stopWaitingFor(peer);
                detour.unreachable();
              }
            });
  }

  @Override
  public boolean isOpening() {
    return state == State.OPENING;
  }

  @Override
  public boolean acceptsTunnels() {
    return peer.isKnown();
  }

  @Override
  public List<String> relays() {
    return network.peers().stream()
        .filter(other -> !other.equals(peer) && other.canBeNextHop())
        .filter(other -> other.link().isOpen() || other.hasConnected())
        .map(Peer::name)
        .sorted()
        .toList();
  }

  @Override
  public void adopt(Channel tunnel) {
    if (state == State.CLOSED) {
      var _ = tunnel.close();
      return;
    }
    Channel old = connection;
    connection = null;
    if (old != null) {
      var _ = old.close();
      peer.linkBroke();
      peer.outbox().rewind();
    }
    state = State.OPENING;
    attempt++;
    detour.attempting();
    network.connector().initialize(tunnel, peer.name(), new OutgoingConnection(this, network));
    tunnel.pipeline().fireChannelActive();
  }

  /** Whether the connection passes through another process. */
  boolean isRelayed() {
    return detour.isRelayed();
  }

  /** Adopts a newly established connection. */
  void connected(Channel opened) {
    if (state != State.OPENING || connection != null) {
      var _ = opened.close();
      return;
    }
    connection = opened;
  }

  /** Sends HELLO with the given plan field, unless the connection has been given up. */
  void greet(Channel opened, String plan) {
    if (!opened.equals(connection) || state != State.OPENING) {
      return;
    }
    ByteBuf out = opened.alloc().ioBuffer();
    NetworkSettings settings = network.settings();
    new Hello(
            plan,
            settings.self(),
            peer.name(),
            network.life(),
            peer.epoch(),
            peer.outbox().generation())
        .write(out);
    var _ = opened.writeAndFlush(out, opened.voidPromise());
  }

  /** Completes the handshake after the peer has accepted the connection. */
  void welcomed(Channel by, Welcome welcome) throws MalformedFrameException {
    if (!by.equals(connection) || state != State.OPENING) {
      return;
    }
    if (!welcome.epoch().isSupported()) {
      String text = "closing the connection, because " + Peer.tooOld(peer.name());
      network.warnings().warn(text, text);
      network.counters().connectionsRefused.increment();
      var _ = by.close();
      return;
    }
    peer.acceptedUs();
    if (!peer.meet(welcome.epoch())) {
      network.log().warn(peer.name() + " answered with an outdated epoch; closing the connection");
      network.counters().connectionsRefused.increment();
      var _ = by.close();
      return;
    }
    if (by.equals(connection)) {
      peer.outbox().confirm(welcome.taken());
      peer.outbox().rewind();
      network.confirmed(peer);
      state = State.OPEN;
      failed = false;
      attemptFailed = false;
      reported = null;
      queriesUnanswered = 0;
      detour.opened();
      peer.counters().relayed.set(isRelayed() ? 1 : 0);
      backoff.reset();
      network.group().opened(peer);
      network.witnesses().answered(peer);
      report();
      write(by);
      announceChange();
    }
  }

  /** Sends a group's frame. Without an open connection, the group repeats it when one opens. */
  void state(Consumer<ByteBuf> frame) {
    Channel open = connection;
    if (state == State.OPEN && open != null && !network.storage().isFenced()) {
      ByteBuf out = open.alloc().ioBuffer();
      frame.accept(out);
      var _ = open.writeAndFlush(out, open.voidPromise());
    }
  }

  /**
   * Sends WORKING to a node. The frame must not change the connection's writability, because that
   * event would write messages whose step is not durable yet.
   */
  void reportWorking() {
    Channel open = connection;
    if (open != null && open.bytesBeforeUnwritable() > WORKING_ROOM_BYTES && !peer.isRouter()) {
      state(out -> FrameLayout.end(out, FrameLayout.begin(out, FrameType.WORKING)));
    }
  }

  /** Sends a query, or starts to connect if there is no connection. */
  QuotaQuery.Outcome query(QuotaQuery query) {
    Channel open = connection;
    if (state != State.OPEN || open == null) {
      connectIfIdle();
      return failed ? QuotaQuery.Outcome.UNREACHABLE : QuotaQuery.Outcome.CONNECTING;
    }
    if (++queriesUnanswered > QUERIES_UNANSWERED_MAX && peer.outbox().isEmpty()) {
      // The peer may have moved to another host. Only messages are covered by the ack timeout.
      queriesUnanswered = 0;
      reconnect();
      return QuotaQuery.Outcome.UNREACHABLE;
    }
    if (open.isWritable()) {
      query.send(open);
    }
    return QuotaQuery.Outcome.SENT;
  }

  /** Handles the answer to a query. */
  void granted(Channel by, QuotaGrant grant) {
    if (by.equals(connection) && state == State.OPEN) {
      queriesUnanswered = 0;
      network.receiver().quotaGranted(peer.name(), grant);
    }
  }

  /** Handles the peer's refusal of the connection. */
  void refused(Channel by, Refuse refuse) {
    if (by.equals(connection)) {
      String text = peer.name() + " refuses the connection: " + refuse.text();
      network.warnings().warn(text, text);
      if (refuse.reason() == Refuse.Reason.EPOCH) {
        var _ = network.group().handleKnownEpoch(peer, refuse.known());
      }
    }
  }

  /** Resumes writing when the connection becomes writable again. */
  void writable(Channel to) {
    if (to.equals(connection) && state == State.OPEN) {
      write(to);
    }
  }

  /** Handles an acknowledgement that arrived over this connection. */
  void confirmed(Channel by, Ack ack) throws MalformedFrameException {
    if (by.equals(connection) && state == State.OPEN) {
      peer.confirmed(ack);
    }
  }

  /** Schedules a reconnect after the connection has closed. */
  void closed(Channel ended) {
    if (ended.equals(connection)) {
      connection = null;
      detour.closed();
      peer.counters().relayed.set(0);
      if (state != State.CLOSED) {
        peer.linkBroke();
        retryLater();
      }
    }
  }

  /** Closes the connection, if any, and opens another if there is something to send. */
  void reconnect() {
    Channel old = connection;
    if (old != null) {
      var _ = old.close();
      closed(old);
    }
  }

  /** Connects, and from now on reconnects even if there is nothing to send. */
  void keepOpen() {
    keptOpen = true;
    connectIfIdle();
  }

  /** Makes one attempt to connect, even if there is nothing to send. */
  void connectIfIdle() {
    if (state == State.IDLE) {
      connect();
    }
  }

  /** Ends the wait for the next attempt, because the peer has shown that it runs. */
  void skipBackoff() {
    failedSinceNanos = System.nanoTime();
    endBackoff();
  }

  /** Tries the peer's current address. An attempt on the previous one may hang for seconds. */
  void retryNow() {
    if (state == State.OPENING && connection == null) {
      connect();
    } else {
      endBackoff();
    }
  }

  private void endBackoff() {
    backoff.reset();
    if (state == State.WAITING || state == State.IDLE) {
      state = State.IDLE;
      flush();
    }
  }

  /** Whether a connection has closed or an attempt has failed since the last handshake. */
  boolean hasFailed() {
    return failed;
  }

  /** Whether an attempt to connect has failed since the last handshake. */
  boolean isDown() {
    return attemptFailed;
  }

  /** Closes the link permanently. */
  void close() {
    state = State.CLOSED;
    if (connection != null) {
      var _ = connection.close();
    }
  }

  /** Whether a connection exists and has completed its handshake. */
  boolean isOpen() {
    return state == State.OPEN;
  }

  /** Whether the last connection failed and the link is still trying to reconnect. */
  boolean isBroken() {
    return failed && (state == State.OPENING || state == State.WAITING);
  }

  /** The number of connection attempts so far. */
  int attempt() {
    return attempt;
  }

  String peerName() {
    return peer.name();
  }

  private void announceChange() {
    if (keptOpen) {
      network.later(0, network.receiver()::routerLinkChanged);
    }
  }

  /**
   * Other routers serve the sessions of a router that is down. Its messages would otherwise pile
   * up, and a forwarded request could arrive after the program has forgotten that it was executed.
   */
  private void dropStaleMessages() {
    long now = System.nanoTime();
    long millisMax = (long) ROUTER_SILENCES_MAX * network.settings().silenceMillisMax();
    if (!failed) {
      failedSinceNanos = now;
    } else if (peer.isRouter()
        && TimeUnit.NANOSECONDS.toMillis(now - failedSinceNanos) > millisMax) {
      failedSinceNanos = now;
      peer.startGeneration();
    }
  }

  private void retryLater() {
    attemptFailed |= state == State.OPENING;
    state = State.WAITING;
    dropStaleMessages();
    if (!failed) {
      network.later(0, network.receiver()::linkBroken);
    }
    failed = true;
    peer.outbox().rewind();
    announceChange();
    if (!isWanted()) {
      // Only a query wanted this connection. Its failures must not delay the first message.
      backoff.reset();
    }
    network.later(
        backoff.nextMillis(),
        () -> {
          if (state == State.WAITING) {
            state = State.IDLE;
            flush();
          }
        });
  }
}
