package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.transport.HomeRouter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The commands of a router's control port. A hold belongs to the connection that asked for it last,
 * and ends with that connection, or when the connection has been silent for the hold's duration.
 */
public final class RouterCommands implements Commands {
  private final Router router;
  private final AtomicReference<Object> owner;

  /** What a cutover needs of a router. All methods are thread-safe. */
  public interface Router {
    /** Connects to the routers of the next plan. Has no effect on a router that forwards. */
    Future<?> connectSuccessors(String planHash, List<String> addresses);

    /** Undoes {@link #connectSuccessors}, unless the router forwards. */
    void dropSuccessors();

    /** Queues new requests. Completes when those in flight have ended, or after a short time. */
    Future<?> hold();

    /** Ends a hold, unless the router forwards. */
    void resume();

    /** Sends all requests to the next plan from now on. */
    Future<?> forward();

    /** Completes when the requests that are in flight now have ended. */
    Future<?> awaitRequests();

    /** Binds the client port, unless it is bound. */
    Future<?> listen();
  }

  private RouterCommands(Router router, AtomicReference<Object> owner) {
    this.router = router;
    this.owner = owner;
  }

  /** Returns the source of the commands of each connection to a router. */
  public static Supplier<Commands> of(Router router) {
    AtomicReference<Object> owner = new AtomicReference<>(router);
    return () -> new RouterCommands(router, owner);
  }

  @Override
  public long highestAttempt() {
    return 0;
  }

  @Override
  public void execute(String word, String arguments, TransferConnection connection)
      throws IOException {
    switch (word) {
      case ControlProtocol.SUCCESSORS -> connect(arguments, connection);
      case ControlProtocol.HOLD -> {
        long millis = TransferConnection.number(arguments, "");
        connection.setReadTimeout(Math.clamp(millis, 1, Integer.MAX_VALUE));
        owner.set(this);
        Commands.await(router.hold());
      }
      case ControlProtocol.RESUME -> disconnected();
      case ControlProtocol.FORWARD -> Commands.await(router.forward());
      case ControlProtocol.AWAIT -> Commands.await(router.awaitRequests());
      case ControlProtocol.LISTEN -> Commands.await(router.listen());
      default -> throw new IOException("a router has no such command");
    }
  }

  private void connect(String arguments, TransferConnection connection) throws IOException {
    String planHash = arguments.split(" ", 2)[0];
    long count = arguments.contains(" ") ? TransferConnection.number(arguments, planHash + " ") : 0;
    if (count < 1 || count > HomeRouter.ROUTERS_MAX) {
      throw new IOException("expected a plan and 1 to " + HomeRouter.ROUTERS_MAX + " routers");
    }
    List<String> addresses = new ArrayList<>();
    while (addresses.size() < count) {
      addresses.add(connection.readLine());
    }
    owner.set(this);
    Commands.await(router.connectSuccessors(planHash, addresses));
  }

  @Override
  public void disconnected() {
    if (owner.compareAndSet(this, router)) {
      router.resume();
      router.dropSuccessors();
    }
  }
}
