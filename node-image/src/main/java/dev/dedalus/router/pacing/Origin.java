package dev.dedalus.router.pacing;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The client connection from which requests come, or one call on a connection that clients share.
 */
public final class Origin {
  /** A hash of the client's IP address. */
  final int address;

  /** The number of its requests that wait in a {@link Lane}. */
  int waiting;

  /** The connection of a call, or null if this is a connection. */
  private final @Nullable Origin shared;

  private boolean hasLeft;

  public Origin(@Nullable SocketAddress remote) {
    this(
        remote instanceof InetSocketAddress known ? Objects.hashCode(known.getAddress()) : 0, null);
  }

  private Origin(int address, @Nullable Origin shared) {
    this.address = address;
    this.shared = shared;
  }

  /** Returns the origin of a batch, whose requests can come from many callers. */
  public Origin pooled() {
    return new Origin(address, this);
  }

  /** Returns the origin of a call that a proxy forwards for a client with this address. */
  public Origin proxiedFor(String client) {
    return new Origin(client.hashCode(), this);
  }

  /** Returns a hash of the connection, or 0 if it does not identify a client. */
  int connection() {
    return shared == null ? System.identityHashCode(this) : 0;
  }

  /** Records that the client has closed the connection, or its own half of it. */
  public void leave() {
    hasLeft = true;
  }

  public boolean hasLeft() {
    return shared == null ? hasLeft : shared.hasLeft();
  }
}
