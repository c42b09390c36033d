package dev.dedalus.router.pacing;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The client connection from which requests come. */
public final class Origin {
  /** A hash of the client's IP address. */
  final int address;

  /** The number of its requests that wait in a {@link Lane}. */
  int waiting;

  private boolean hasLeft;

  public Origin(@Nullable SocketAddress remote) {
    address = remote instanceof InetSocketAddress known ? Objects.hashCode(known.getAddress()) : 0;
  }

  /** Records that the client has closed the connection, or its own half of it. */
  public void leave() {
    hasLeft = true;
  }

  public boolean hasLeft() {
    return hasLeft;
  }
}
