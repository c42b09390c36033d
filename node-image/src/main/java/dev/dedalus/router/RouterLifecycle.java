package dev.dedalus.router;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cutover.ControlServer;
import dev.dedalus.cutover.NetworkWarmUp;
import dev.dedalus.cutover.ProcessCommands;
import dev.dedalus.cutover.RouterCommands;
import dev.dedalus.health.Log;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.address.HostHints;
import dev.dedalus.transport.tls.PeerTls;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The lifecycle of a router process: bind, announce the ports, wait for the addresses, and run
 * until stopped.
 */
final class RouterLifecycle {
  private final RouterSettings settings;
  private final Path addresses;
  private final Duration answersMax;
  private final PrintStream out;
  private final Log log;

  /**
   * Prepares a router without starting it.
   *
   * @param answersMax how long in-flight requests may take during a graceful shutdown
   */
  RouterLifecycle(
      RouterSettings settings, Path addresses, Duration answersMax, PrintStream out, Log log) {
    this.settings = settings;
    this.addresses = addresses;
    this.answersMax = answersMax;
    this.out = out;
    this.log = log;
  }

  /** Runs the router. Returns only if it fails, with the exit status. */
  int run(int controlPort) {
    String name = settings.name();
    Optional<PeerTls> peerTls;
    try {
      peerTls = PeerTls.start(System.getenv(), settings.placement(), name, log);
    } catch (IOException invalid) {
      log.error(Causes.describe(invalid));
      return ExitStatus.WRONG_INPUT;
    }
    NetworkWarmUp warmUp = new NetworkWarmUp(settings.placement(), name, peerTls, log);
    HostHints hints = new HostHints();
    try (RouterProcess router = RouterProcess.start(settings, peerTls, log);
        ControlServer control =
            ControlServer.start(
                controlPort, ProcessCommands.addTo(RouterCommands.of(router), warmUp, hints))) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(router), "stop"));
      out.println(router.announcement().withControlPort(control.port()).write());
      out.flush();
      // Promote the start-up objects now, or the first collection under load would copy them all.
      System.gc();
      AddressFile file = new AddressFile(addresses, hints);
      Duration patience = AddressFile.patience();
      if (!file.await(patience)) {
        log.error(
            "the peer addresses did not appear in "
                + addresses
                + " within "
                + patience.toSeconds()
                + " s");
        return ExitStatus.FAILED;
      }
      router.connect(file);
      log.error("stops: " + router.outlived().join());
      return ExitStatus.FAILED;
    } catch (IOException unbound) {
      log.error(Causes.describe(unbound));
      return ExitStatus.FAILED;
    }
  }

  /** Drains the router and exits the process, after a termination signal. */
  private void stop(RouterProcess router) {
    router.drain(answersMax);
    router.close();
    Runtime.getRuntime().halt(ExitStatus.DONE);
  }
}
