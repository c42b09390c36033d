package dev.dedalus.transport;

import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.tls.PeerNames;
import io.netty.channel.Channel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Another process, with the channel to it, the channel from it, and its latest known epoch. Used by
 * the network's thread.
 */
final class Peer {
  private final String name;
  private final boolean isRouter;
  private final PeerNetwork network;
  private final PeerCounters counters;
  private final Outbox outbox;
  private final OutgoingLink link;
  private final PeerFlow flow;
  private final InboundSequence incoming = new InboundSequence();

  /**
   * Whether the peer may send only what routers send. Without TLS, its name would prove nothing.
   */
  private final boolean restrictedToRouter;

  private @Nullable Channel incomingConnection;
  private Epoch epoch = Epoch.NONE;
  private DataState reportedState = DataState.UNKNOWN;
  private boolean accepted;
  private boolean staged;
  private long echoes;

  Peer(String name, PeerNetwork network, Outbox outbox) {
    this.name = name;
    this.network = network;
    this.outbox = outbox;
    this.counters = network.counters().peer(name);
    this.isRouter = PeerNames.isRouter(name);
    this.restrictedToRouter = network.settings().tls().isPresent() && isRouter;
    this.link = new OutgoingLink(this, network);
    this.flow = new PeerFlow(this, network);
  }

  boolean isRouter() {
    return isRouter;
  }

  /** Whether the peer has a connection to this process. */
  boolean hasConnected() {
    return incomingConnection != null;
  }

  /** Returns the reason for refusing a peer whose epoch is not {@link Epoch#isSupported}. */
  static String tooOld(String name) {
    return name
        + " is older than version 0.6.0; stop all processes, and start them with one version";
  }

  /** Whether a handshake with the peer has ever completed. */
  boolean isKnown() {
    return !epoch.equals(Epoch.NONE);
  }

  /** Whether the peer is known, and the direct path to it is not known to have failed. */
  boolean canBeNextHop() {
    return isKnown() && !link.isBroken() && !link.isRelayed();
  }

  String name() {
    return name;
  }

  /** Marks the peer as having data to write, and returns true if it was not marked before. */
  boolean stage() {
    boolean before = staged;
    staged = true;
    return !before;
  }

  /** Clears the mark that {@link #stage} set. */
  void unstage() {
    staged = false;
  }

  PeerCounters counters() {
    return counters;
  }

  Outbox outbox() {
    return outbox;
  }

  OutgoingLink link() {
    return link;
  }

  PeerFlow flow() {
    return flow;
  }

  InboundSequence incoming() {
    return incoming;
  }

  /**
   * Records the epoch that the peer reports. A newer epoch resets the channels in both directions.
   *
   * @return false if the epoch is older than the known epoch
   */
  boolean meet(Epoch met) {
    int order = met.compareTo(epoch);
    if (order > 0) {
      boolean first = !isKnown();
      epoch = met;
      echoes = 0;
      if (!first) {
        network.log().info(name + " has restarted");
        startLife();
      }
      network.met(this);
    }
    return order >= 0;
  }

  /** Records that the peer has accepted this process. */
  void acceptedUs() {
    accepted = true;
  }

  /** Whether the peer has ever accepted this process, in any incarnation. */
  boolean hasAcceptedUs() {
    return accepted;
  }

  /** Resets the channels in both directions, because one side is a new incarnation. */
  void startLife() {
    incoming.reset();
    closeIncoming();
    startGeneration();
    link.reconnect();
  }

  /** The peer's latest known epoch. */
  Epoch epoch() {
    return epoch;
  }

  /** Drops the messages in the channel to the peer and starts the channel's next generation. */
  void startGeneration() {
    if (!outbox.isFresh()) {
      counters.messagesLost.add(outbox.startGeneration());
      counters.bytesUnconfirmed.set(0);
      link.reconnect();
      network.confirmed(this);
    }
  }

  /**
   * Opens the channel from the peer over a connection, which replaces any earlier connection.
   *
   * @return the reply to send, or null if a later generation is open
   */
  @Nullable Welcome open(Channel connection, long generation, Epoch own) {
    if (!incoming.open(generation)) {
      return null;
    }
    closeIncoming();
    incomingConnection = connection;
    reportedState = DataState.UNKNOWN;
    connection.config().setAutoRead(network.mayRead(this));
    if (isRouter) {
      link.skipBackoff();
    }
    return new Welcome(own, incoming.confirm().taken());
  }

  /**
   * Tells a node of a change in this process's durable state. The frame uses the peer's own
   * connection, because a node that waits reads no other.
   */
  void reportDataState() {
    Channel connection = incomingConnection;
    DataState state = network.storage().dataState();
    if (connection != null && state != reportedState && !isRouter) {
      reportedState = state;
      var out = connection.alloc().ioBuffer(FrameLayout.HEADER_BYTES + 1);
      state.write(out);
      var _ = connection.writeAndFlush(out, connection.voidPromise());
    }
  }

  /** Forgets an incoming connection that has closed. */
  void closed(Channel connection) {
    if (connection.equals(incomingConnection)) {
      incomingConnection = null;
    }
  }

  /** Handles the epochs that the peer reports, unless the connection has been replaced. */
  void stated(Channel connection, GroupEpochs epochs) throws MalformedFrameException {
    if (connection.equals(incomingConnection)) {
      network.group().stated(this, epochs);
    }
  }

  /** Handles what the peer states about its disk, unless the connection has been replaced. */
  void stated(Channel connection, GroupStorage statement) throws MalformedFrameException {
    if (connection.equals(incomingConnection)) {
      network.group().stated(this, statement);
    }
  }

  /** Remembers the peer's WAL position, unless the connection has been replaced. */
  void reported(Channel connection, WalPosition position) {
    if (connection.equals(incomingConnection)) {
      network.storage().positions().remember(name, position);
    }
  }

  /** Decodes a batch and returns its messages without the duplicates. */
  List<WireMessage> receive(Channel connection, Batch batch) throws MalformedFrameException {
    if (!connection.equals(incomingConnection)) {
      return List.of();
    }
    accepted = true;
    List<WireMessage> messages = batch.messages(network.relations());
    if (restrictedToRouter) {
      WireRelations relations = network.relations();
      for (WireMessage message : messages) {
        relations.requireSentByRouters(relations.number(message.relation().name()));
      }
    }
    int before = incoming.receive(batch);
    counters.messagesReceived.add(messages.size() - before);
    counters.bytesReceived.add(batch.bytes());
    return messages.subList(before, messages.size());
  }

  /** Passes the new messages of a batch to a sink as bytes. */
  void receive(Channel connection, Batch batch, RowSink sink) throws MalformedFrameException {
    if (connection.equals(incomingConnection)) {
      accepted = true;
      int before = incoming.before(batch);
      batch.read(
          network.input(),
          network.relations(),
          restrictedToRouter,
          before,
          sink,
          network.counters().received);
      incoming.receive(batch);
      counters.messagesReceived.add(batch.count() - before);
      counters.bytesReceived.add(batch.bytes());
    }
  }

  /** The number of probes that the peer's current incarnation has echoed. */
  long echoes() {
    return echoes;
  }

  /** Handles a CONFIRM frame of an incoming connection, which may be a probe. */
  void confirmedOrProbed(Channel connection, Ack ack) throws MalformedFrameException {
    if (!ack.equals(Ack.PROBE)) {
      confirmed(ack);
    } else if (connection.isWritable()) {
      var out = connection.alloc().ioBuffer();
      ack.write(out);
      var _ = connection.writeAndFlush(out, connection.voidPromise());
    }
  }

  /** Handles an acknowledgement from the peer, unless it belongs to another generation. */
  void confirmed(Ack ack) throws MalformedFrameException {
    if (ack.equals(Ack.PROBE)) {
      echoes++;
    } else if (ack.generation() == outbox.generation()) {
      outbox.confirm(ack.taken());
      flow.acknowledged();
      counters.bytesUnconfirmed.set(outbox.bytes());
      network.confirmed(this);
    }
  }

  /**
   * Acknowledges the consumed messages over the incoming connection. If there is none, the next
   * handshake carries the acknowledgement.
   */
  void confirmBack() {
    Channel connection = incomingConnection;
    if (connection != null && incoming.isConfirmDue()) {
      var out = connection.alloc().ioBuffer(FrameLayout.HEADER_BYTES + 16);
      incoming.confirm().write(out);
      var _ = connection.writeAndFlush(out, connection.voidPromise());
      network.counters().writes.increment();
    }
  }

  /** Repeats the last acknowledgement, which the broken outgoing connection may have lost. */
  void linkBroke() {
    incoming.confirmAgain();
    network.confirmSoon(this);
  }

  /** Whether no message is in flight on an open connection. */
  boolean isSettled() {
    return outbox.isEmpty() || !link.isOpen();
  }

  /** Pauses or resumes reading from the peer, according to the current flow control. */
  void read() {
    if (incomingConnection != null) {
      incomingConnection.config().setAutoRead(network.mayRead(this));
    }
  }

  void close() {
    closeIncoming();
    link.close();
    outbox.close();
  }

  private void closeIncoming() {
    if (incomingConnection != null) {
      var _ = incomingConnection.close();
      incomingConnection = null;
    }
  }
}
