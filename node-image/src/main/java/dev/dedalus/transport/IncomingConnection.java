package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.deployment.Identify;
import dev.dedalus.transport.deployment.PlanClaim;
import dev.dedalus.transport.forwarding.ForwardOpen;
import dev.dedalus.transport.relay.RelayRequest;
import dev.dedalus.transport.relay.Tunnels;
import dev.dedalus.transport.tls.ConnectionGuard;
import dev.dedalus.transport.tls.PeerNames;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection that a peer opened for sending. It carries HELLO, and then the sender's other
 * frames.
 */
final class IncomingConnection extends PeerConnection {
  private static final String MISADDRESSED = "its address belongs to another process or plan";
  private static final String WRONG_CERTIFICATE = "the certificate does not have the sender's name";

  private final PeerNetwork network;
  private final Optional<ConnectionGuard> guard;
  private @Nullable Peer peer;
  private boolean askedForIdentity;
  private boolean repairing;
  private boolean forwarding;
  private boolean relaying;

  /** The initiator of the last hop, if this connection has arrived through a tunnel. */
  private @Nullable String lastHop;

  IncomingConnection(PeerNetwork network, Optional<ConnectionGuard> guard) {
    super(network);
    this.network = network;
    this.guard = guard;
  }

  @Override
  void opened(Channel channel) {
    // The peer sends the first frame.
  }

  @Override
  void closed(Channel channel) {
    if (peer != null) {
      peer.closed(channel);
    }
  }

  @Override
  boolean isGreeted() {
    return peer != null || repairing || forwarding || relaying;
  }

  @Override
  String peerName(Channel channel) {
    if (peer != null) {
      return peer.name();
    }
    return channel.remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress()
        : "unknown";
  }

  @Override
  void frame(Channel channel, Frame frame) throws MalformedFrameException {
    Peer greeted = peer;
    if (greeted == null) {
      firstFrame(channel, frame);
      return;
    }
    switch (frame.type()) {
      case BATCH -> network.receive(greeted, channel, Batch.open(frame));
      case CONFIRM -> greeted.confirmedOrProbed(channel, Ack.read(frame));
      case POSITION -> greeted.reported(channel, WalPosition.read(frame));
      case STORAGE -> greeted.stated(channel, GroupStorage.read(frame));
      case LIVES -> greeted.stated(channel, GroupEpochs.read(frame));
      case QUOTA_QUERY -> network.quotaQueried(greeted, channel, QuotaQuery.read(frame));
      case WORKING -> network.receiver().peerWorking(greeted.name());
      case QUOTA_GRANT,
          DATA_STATE,
          IDENTIFY,
          HELLO,
          WELCOME,
          REFUSE,
          OPEN,
          OPENED,
          AUTHENTICATE,
          RETIRE,
          RELEASE,
          REQUESTS,
          REPLIES,
          REFUSED,
          FORWARD_OPEN,
          FORWARD,
          FORWARD_RESULT,
          RELAY,
          REPAIR,
          REPAIR_DATA ->
          throw new MalformedFrameException("a " + frame.type() + " frame from a sender");
    }
  }

  private void firstFrame(Channel channel, Frame frame) throws MalformedFrameException {
    if (repairing) {
      throw new MalformedFrameException("a " + frame.type() + " frame after REPAIR");
    } else if (relaying) {
      throw new MalformedFrameException("a " + frame.type() + " frame before the answer to RELAY");
    } else if (frame.type() == FrameType.RELAY && lastHop == null) {
      relay(channel, RelayRequest.read(frame));
    } else if (frame.type() == FrameType.HELLO) {
      greet(channel, Hello.read(frame));
    } else if (frame.type() == FrameType.REPAIR) {
      repair(channel, RepairRequest.read(frame));
    } else if (frame.type() == FrameType.FORWARD_OPEN) {
      openForwarding(channel, ForwardOpen.read(frame));
    } else {
      throw new MalformedFrameException("a " + frame.type() + " frame before HELLO");
    }
  }

  private boolean authorizes(Channel channel, String claimed) {
    return guard.isEmpty() || guard.get().authorizes(channel, claimed);
  }

  private boolean isOwnPlan(String claim) {
    return PlanClaim.parse(claim).hash().equals(network.settings().plan());
  }

  private boolean isForeign(String claim) {
    return network.connector().deployment().isForeign(PlanClaim.parse(claim));
  }

  private void refuseForeign(Channel channel, String from, String claim) {
    network.connector().deployment().refused(from, peerName(channel), PlanClaim.parse(claim));
    refuse(
        channel,
        new Refuse(Refuse.Reason.DEPLOYMENT, Epoch.NONE, "it belongs to another deployment"));
  }

  private void askForIdentity(Channel channel) {
    askedForIdentity = true;
    ByteBuf out = channel.alloc().ioBuffer();
    new Identify(network.settings().inputs()).write(out);
    var _ = channel.writeAndFlush(out, channel.voidPromise());
  }

  private void repair(Channel channel, RepairRequest request) {
    repairing = true;
    NetworkSettings settings = network.settings();
    RepairOutput out = new RepairOutput(channel);
    if (!authorizes(channel, request.from()) || PeerNames.isRouter(request.from())) {
      network.counters().connectionsRefused.increment();
      out.refuse("the sender may not ask for a repair");
    } else if (isForeign(request.plan())) {
      refuseForeign(channel, request.from(), request.plan());
    } else if (isOwnPlan(request.plan()) && request.to().equals(settings.self())) {
      network.receiver().repairRequested(request, out);
    } else {
      network.counters().connectionsRefused.increment();
      out.refuse(MISADDRESSED);
    }
  }

  private void relay(Channel channel, RelayRequest request) {
    relaying = true;
    NetworkSettings settings = network.settings();
    Tunnels tunnels = network.connector().tunnels();
    if (!authorizes(channel, request.from())) {
      refuse(channel, new Refuse(Refuse.Reason.NAME, Epoch.NONE, WRONG_CERTIFICATE));
    } else if (isForeign(request.plan())) {
      refuseForeign(channel, request.from(), request.plan());
    } else if (!isOwnPlan(request.plan()) || !request.to().equals(settings.self())) {
      refuse(channel, new Refuse(Refuse.Reason.PLAN, Epoch.NONE, MISADDRESSED));
    } else if (request.target().equals(settings.self())) {
      IncomingConnection inner = new IncomingConnection(network, guard);
      inner.lastHop = request.from();
      tunnels.accept(
          channel,
          request,
          () -> {
            Acceptor.initialize(channel, network.counters(), guard, inner);
            channel.pipeline().fireChannelActive();
          });
    } else if (canExtend(request)) {
      tunnels.relay(channel, request);
    } else {
      var _ = channel.close();
    }
  }

  /** Whether the target has been met, and this process may have a direct path to it. */
  private boolean canExtend(RelayRequest request) {
    return network.peers().stream()
        .filter(known -> known.name().equals(request.target()) && known.isKnown())
        .findFirst()
        .map(Peer::canBeNextHop)
        .orElse(request.targetUnderstands());
  }

  /** Passes the connection of a router of the previous plan to the receiver. */
  private void openForwarding(Channel channel, ForwardOpen open) {
    NetworkSettings settings = network.settings();
    if (!authorizes(channel, open.from()) || !PeerNames.isRouter(open.from())) {
      refuse(channel, new Refuse(Refuse.Reason.NAME, Epoch.NONE, "only a router may forward"));
      return;
    }
    if (isForeign(open.plan())) {
      refuseForeign(channel, open.from(), open.plan());
      return;
    }
    Optional<ChannelHandler> handler =
        isOwnPlan(open.plan()) && open.to().equals(settings.self())
            ? network.receiver().predecessorConnected()
            : Optional.empty();
    if (handler.isEmpty()) {
      refuse(channel, new Refuse(Refuse.Reason.PLAN, Epoch.NONE, MISADDRESSED));
    } else {
      forwarding = true;
      channel.pipeline().replace(this, null, handler.get());
    }
  }

  /** The name is checked first, so that a HELLO under a false name changes and reveals nothing. */
  private void greet(Channel channel, Hello hello) {
    NetworkSettings settings = network.settings();
    if (!authorizes(channel, hello.from())) {
      refuse(channel, new Refuse(Refuse.Reason.NAME, Epoch.NONE, WRONG_CERTIFICATE));
    } else if (isForeign(hello.plan())) {
      refuseForeign(channel, hello.from(), hello.plan());
    } else if (!isOwnPlan(hello.plan())) {
      String plans = settings.self() + " runs plan " + settings.plan() + ", ";
      logRefusal(hello, Refuse.Reason.PLAN, plans + hello.from() + " runs " + hello.plan());
      refuse(channel, new Refuse(Refuse.Reason.PLAN, Epoch.NONE, "it runs another plan"));
    } else if (!hello.to().equals(settings.self())) {
      logRefusal(hello, Refuse.Reason.NAME, "this is " + settings.self() + ", not " + hello.to());
      refuse(channel, new Refuse(Refuse.Reason.NAME, Epoch.NONE, MISADDRESSED));
    } else if (!hello.epoch().isSupported()) {
      // Every release knows this reason, and logs the text.
      refuse(channel, hello, Refuse.Reason.PLAN, Peer.tooOld(hello.from()));
    } else if (!askedForIdentity
        && (settings.deployment().isPresent() || !settings.inputs().isEmpty())) {
      askForIdentity(channel);
    } else if (!network.mayKnow(hello.from())) {
      refuse(channel, hello, Refuse.Reason.NAME, "too many peers");
    } else if (network.group().handleKnownEpoch(network.peer(hello.from()), hello.known())) {
      // If this process continues, it has a new epoch, and the peer reconnects to that incarnation.
      var _ = channel.close();
    } else {
      open(channel, hello);
    }
  }

  private void open(Channel channel, Hello hello) {
    Peer from = network.peer(hello.from());
    if (hello.known().equals(network.life())) {
      from.acceptedUs();
    }
    if (!from.meet(hello.epoch())) {
      String text = "a newer incarnation of " + hello.from() + " is known";
      refuse(channel, hello, Refuse.Reason.EPOCH, text);
      return;
    }
    Welcome welcome = from.open(channel, hello.generation(), network.life());
    if (welcome == null) {
      String text = "a later generation of the channel from " + hello.from() + " is open";
      refuse(channel, hello, Refuse.Reason.GENERATION, text);
      return;
    }
    peer = from;
    ByteBuf out = channel.alloc().ioBuffer();
    // The position comes first, so that a rolled-back peer is fenced before it sends a message.
    network.storage().positions().recall(hello.from()).ifPresent(known -> known.write(out));
    welcome.write(out);
    var _ = channel.writeAndFlush(out, channel.voidPromise());
    from.reportDataState();
    boolean isRelayed = lastHop != null && !lastHop.equals(hello.from());
    if (isRelayed && from.link().isOpen() && !from.link().isRelayed()) {
      // The way back has probably failed too. A handshake shows that sooner than the ack timeout.
      from.link().reconnect();
    }
  }

  private void refuse(Channel channel, Hello hello, Refuse.Reason reason, String text) {
    logRefusal(hello, reason, text);
    Epoch known = reason == Refuse.Reason.EPOCH ? network.peer(hello.from()).epoch() : Epoch.NONE;
    refuse(channel, new Refuse(reason, known, text));
  }

  private void refuse(Channel channel, Refuse refusal) {
    network.counters().connectionsRefused.increment();
    ByteBuf out = channel.alloc().ioBuffer();
    refusal.write(out);
    var _ = channel.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
  }

  private void logRefusal(Hello hello, Refuse.Reason reason, String text) {
    network
        .warnings()
        .warn(
            "refused " + hello.from() + reason,
            "connection from " + hello.from() + " refused: " + text);
  }
}
