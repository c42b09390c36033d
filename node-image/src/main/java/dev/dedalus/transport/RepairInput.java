package dev.dedalus.transport;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.deployment.DeploymentCheck;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.deployment.PlanClaim;
import dev.dedalus.transport.tls.PeerTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads the response to a {@link RepairRequest} from a blocking socket. The stream ends only if the
 * peer has marked the response as complete. A refusal or a broken connection is an exception.
 */
public final class RepairInput extends InputStream {
  private static final int CONNECT_MILLIS_MAX = 3_000;
  private static final int READ_BYTES = 64 * 1024;

  private final Socket socket;
  private final String peer;
  private final Optional<PeerTls> tls;
  private final ByteBuf received = Unpooled.buffer();
  private ByteBuf data = Unpooled.EMPTY_BUFFER;
  private boolean complete;

  private RepairInput(Socket socket, String peer, Optional<PeerTls> tls) {
    this.peer = peer;
    this.tls = tls;
    this.socket = socket;
  }

  /** Connects to the request's receiver, and sends the request with the deployment's identity. */
  public static RepairInput open(
      AddressBook addresses,
      RepairRequest request,
      Optional<DeploymentId> deployment,
      Optional<TransferSecret> secret,
      Optional<PeerTls> tls)
      throws IOException {
    String claim = new PlanClaim(request.plan(), deployment).text();
    AddressBook.Address address =
        addresses.find(request.to()).orElseThrow(() -> new IOException("its address is unknown"));
    Socket socket = new Socket();
    try {
      InetAddress host = InetAddress.getAllByName(address.host())[0];
      socket.connect(new InetSocketAddress(host, address.port()), CONNECT_MILLIS_MAX);
      socket.setSoTimeout(RepairOutput.SILENCE_MILLIS_MAX);
      if (secret.isPresent()) {
        socket.getOutputStream().write(secret.get().line());
      }
      if (tls.isPresent()) {
        socket = tls.get().secure(socket, request.to());
      }
      ByteBuf frame = Unpooled.buffer();
      new RepairRequest(claim, request.from(), request.to(), request.action()).write(frame);
      frame.readBytes(socket.getOutputStream(), frame.readableBytes());
      return new RepairInput(socket, request.to(), tls);
    } catch (IOException unreachable) {
      socket.close();
      throw unreachable;
    }
  }

  @Override
  public int read() throws IOException {
    return fill() ? data.readUnsignedByte() : -1;
  }

  @Override
  public int read(byte[] to, int at, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int count = Math.min(length, data.readableBytes());
    data.readBytes(to, at, count);
    return count;
  }

  /** Reads frames until there is data, and returns false at the end of the response. */
  private boolean fill() throws IOException {
    while (!data.isReadable() && !complete) {
      try {
        accept(nextFrame());
      } catch (MalformedFrameException malformed) {
        throw new IOException("it sent a malformed frame: " + malformed.getMessage(), malformed);
      }
    }
    return data.isReadable();
  }

  private Frame nextFrame() throws IOException, MalformedFrameException {
    if (tls.isPresent()) {
      tls.get().verify(socket, peer);
    }
    received.discardReadBytes();
    while (received.readableBytes() < FrameLayout.HEADER_BYTES || !FrameLayout.isWhole(received)) {
      if (received.writeBytes(socket.getInputStream(), READ_BYTES) < 0) {
        throw new EOFException("it closed the connection");
      }
    }
    return FrameLayout.take(received);
  }

  private void accept(Frame frame) throws IOException, MalformedFrameException {
    boolean isForeign = DeploymentCheck.isMismatch(frame);
    ByteBuf body = Unpooled.copiedBuffer(frame.body());
    frame.body().release();
    if (isForeign) {
      throw new IOException("its address leads to another deployment");
    }
    if (frame.type() != FrameType.REPAIR_DATA || !body.isReadable()) {
      throw new MalformedFrameException("a " + frame.type() + " frame in a repair");
    }
    switch (body.readUnsignedByte()) {
      case RepairOutput.DATA -> data = body;
      case RepairOutput.END -> complete = true;
      case RepairOutput.REFUSED -> throw new IOException(body.toString(StandardCharsets.UTF_8));
      default -> throw new MalformedFrameException("a REPAIR_DATA frame of an unknown kind");
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
