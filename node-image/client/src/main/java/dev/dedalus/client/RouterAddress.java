package dev.dedalus.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;

/** The address of a router, whose host name may stand for other hosts later. */
final class RouterAddress {
  private final SocketAddress given;
  private int attempts;

  RouterAddress(SocketAddress given) {
    this.given = given;
  }

  /**
   * Returns the address for the next attempt, without blocking. Every second attempt uses the given
   * address, because the caller may have paired the name with an address that the DNS lacks.
   */
  CompletableFuture<SocketAddress> next() {
    if (attempts++ % 2 == 1 || !(given instanceof InetSocketAddress inet)) {
      return CompletableFuture.completedFuture(given);
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            InetAddress host = InetAddress.getAllByName(inet.getHostString())[0];
            return new InetSocketAddress(host, inet.getPort());
          } catch (UnknownHostException unknown) {
            return given;
          }
        },
        Thread::startVirtualThread);
  }

  /** Makes the next attempt resolve the name. */
  void connected() {
    attempts = 0;
  }
}
