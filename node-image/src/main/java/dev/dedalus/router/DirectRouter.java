package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.TimerWheel;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A router without a peer network, for unsharded nodes that run on its own thread. Methods that
 * block must be called on another thread, and all others on that one.
 */
public final class DirectRouter implements AutoCloseable {

  private final CheckedProgram program;
  private final RouterCore core;
  private final ClientServer clients;
  private final Future<?> clock;
  private boolean isRetired;

  /**
   * Creates a router that does not listen yet.
   *
   * @param nodes receives the messages for the nodes, and must not call this router at once
   */
  public DirectRouter(
      EventLoop loop,
      Placement placement,
      int port,
      CorsPolicy origins,
      ClientPortSecurity security,
      DeploymentId deployment,
      Consumer<Message> nodes) {
    this.program = placement.program();
    RowLinks links =
        new RowLinks(
            program,
            System::nanoTime,
            (_, _) -> true,
            (_, message) -> {
              if (!isRetired) {
                nodes.accept(message);
              }
            });

    FlushPass pass = new FlushPass(loop);
    SessionNumbers numbers = new SessionNumbers(0, 1, new SecureRandom());
    this.core =
        new RouterCore(
            placement,
            Optional.of(deployment),
            RouterLimits.standard(),
            numbers,
            new RouterCore.Peers(links, links, CreditLedger.unlimited(1)),
            pass);
    ClientCounters counters = new ClientCounters();
    this.clients =
        new ClientServer(
            loop, port, origins, core.httpApi(counters), core.binaryApi(counters), pass, security);
    long startNanos = System.nanoTime();
    this.clock =
        loop.scheduleWithFixedDelay(
            () -> core.advance(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), true),
            0,
            TimerWheel.TICK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Binds the client port, and returns it. The future fails if the port is in use. */
  public CompletableFuture<Integer> listen() {
    return clients.listen().thenApply(_ -> clients.port());
  }

  /** Takes a node's message to a client. */
  public void deliver(String node, Message message) {
    core.deliver(
        node, 0, (ClientValue) message.location(), new Fact(message.relation(), message.row()));
  }

  /** Whether this router can also serve another version of its service. */
  public boolean fits(CheckedProgram other) {
    return ServiceContract.isService(other) && interfaceOf(other).equals(interfaceOf(program));
  }

  private static List<Object> interfaceOf(CheckedProgram program) {
    String component = program.components().getFirst().name();
    return List.of(
        component,
        program.requests(),
        program.globals(),
        ServiceContract.of(program),
        program.source().declarations().stream()
            .filter(one ->
                one instanceof Declaration.Request
                    || one instanceof Declaration.Reply
                    || one instanceof Declaration.TypeAlias)
            .toList(),
        program.source().statements(component, Declaration.Table.class).stream()
            .filter(one -> one.name().startsWith(RouterProtocol.LETTERS))
            .toList());
  }

  /** Ends all requests and waits, and asks the clients to connect again. */
  public void retire() {
    isRetired = true;
    clients.retire();
    core.stopNow();
  }

  /** Releases the port. Blocks. */
  public void stopListening() {
    clients.close();
  }

  /** Closes the connections, after their last responses. Blocks. */
  @Override
  public void close() {
    clients.finish();
    clock.cancel(false);
  }
}
