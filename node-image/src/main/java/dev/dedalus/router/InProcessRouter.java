package dev.dedalus.router;

import dev.dedalus.health.Log;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.tls.PeerTls;
import java.io.IOException;
import java.util.Optional;

/** A router that runs as a thread of another process, on ephemeral ports. */
public final class InProcessRouter implements AutoCloseable {
  private final RouterProcess router;

  private InProcessRouter(RouterProcess router) {
    this.router = router;
  }

  /**
   * Starts a router of a plan.
   *
   * @param number the router's number, from 0
   * @param peerTls the credentials of the peer port, or empty for plaintext; the caller closes them
   * @param log receives log messages
   * @throws IOException if a port cannot be bound
   */
  public static InProcessRouter start(Plan plan, int number, Optional<PeerTls> peerTls, Log log)
      throws IOException {
    RouterSettings settings =
        new RouterSettings(
            plan.placement(),
            plan.hash(),
            number,
            plan.routers(),
            0,
            0,
            0,
            RouterLimits.standard(),
            CorsPolicy.NONE);
    return new InProcessRouter(RouterProcess.start(settings, peerTls, log));
  }

  /** Returns the router's name and ports. */
  public PortAnnouncement announcement() {
    return router.announcement();
  }

  /** Supplies the peer addresses, which makes the router ready. */
  public void connect(AddressBook addresses) {
    router.connect(addresses);
  }

  @Override
  public void close() {
    router.close();
  }
}
