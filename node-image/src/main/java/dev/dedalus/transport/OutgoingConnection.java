package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.deployment.DeploymentCheck;
import dev.dedalus.transport.deployment.Identify;
import dev.dedalus.transport.tls.ConnectionGuard;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;

/**
 * A connection that this process opened for sending. The peer answers with WELCOME or REFUSE, and
 * later with CONFIRM and DATA_STATE.
 */
final class OutgoingConnection extends PeerConnection {
  private final OutgoingLink link;
  private final PeerNetwork network;
  private boolean identified;
  private boolean greeted;

  OutgoingConnection(OutgoingLink link, PeerNetwork network) {
    super(network);
    this.link = link;
    this.network = network;
  }

  @Override
  void opened(Channel channel) {
    link.connected(channel);
    if (!ConnectionGuard.usesTls(channel)) {
      link.greet(channel, network.settings().plan());
    }
  }

  /** HELLO contains the plan's hash, so it waits until the peer has proved its name. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ConnectionGuard.Event.AUTHENTICATED) {
      link.greet(context.channel(), network.settings().plan());
    }
  }

  @Override
  void closed(Channel channel) {
    link.closed(channel);
  }

  @Override
  boolean isGreeted() {
    return greeted;
  }

  @Override
  String peerName(Channel channel) {
    return link.peerName();
  }

  @Override
  void frame(Channel channel, Frame frame) throws MalformedFrameException {
    switch (frame.type()) {
      case IDENTIFY -> identify(channel, Identify.read(frame));
      case WELCOME -> {
        greeted = true;
        link.welcomed(channel, Welcome.read(frame));
      }
      case POSITION -> link.remembered(WalPosition.read(frame));
      case DATA_STATE -> network.witnesses().reported(link.peerName(), DataState.read(frame));
      case CONFIRM -> link.confirmed(channel, Ack.read(frame));
      case REFUSE -> {
        greeted = true;
        if (DeploymentCheck.isMismatch(frame)) {
          network.connector().deployment().refusedBy(link.peerName());
        } else {
          link.refused(channel, Refuse.read(frame));
        }
        var _ = channel.close();
      }
      case QUOTA_GRANT -> link.granted(channel, QuotaGrant.read(frame));
      case QUOTA_QUERY,
          HELLO,
          BATCH,
          LIVES,
          STORAGE,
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
          WORKING,
          REPAIR,
          REPAIR_DATA ->
          throw new MalformedFrameException("a " + frame.type() + " frame from a receiver");
    }
  }

  /** Each process opens its own channels, so peers with other inputs refuse each other. */
  private void identify(Channel channel, Identify request) throws MalformedFrameException {
    if (identified) {
      throw new MalformedFrameException("a second IDENTIFY frame");
    }
    identified = true;
    NetworkSettings settings = network.settings();
    String peer = link.peerName();
    Optional<String> mismatch = settings.inputs().mismatch(request.inputs(), peer + " runs with");
    if (mismatch.isEmpty()) {
      link.greet(channel, network.connector().deployment().claim(settings.plan()));
    } else {
      network.counters().connectionsRefused.increment();
      network
          .warnings()
          .warn("inputs of " + peer, "not connecting to " + peer + ": " + mismatch.get());
      var _ = channel.close();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      link.writable(context.channel());
    }
  }
}
