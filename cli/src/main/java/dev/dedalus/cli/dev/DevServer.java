package dev.dedalus.cli.dev;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryTable;
import dev.dedalus.query.TableSource;
import dev.dedalus.router.DirectRouter;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the current version of a program on one event loop. Its methods block, and may be called
 * from any other thread.
 */
final class DevServer implements AutoCloseable {
  private static final long TIMER_MILLIS = 10;

  /** How long the nodes run before the router has its turn. */
  private static final Duration SLICE = Duration.ofMillis(100);

  /** How long the old version may finish its requests before a reload. */
  private static final Duration DRAIN = Duration.ofSeconds(1);

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final RecentEntries entries = new RecentEntries();
  private final ClientPortFiles files;
  private final Consumer<String> problems;
  private volatile @Nullable Served served;
  private volatile int port;
  private boolean isScheduled;

  /** Changes whenever the data is cleared. */
  private DeploymentId deployment = DeploymentId.random();

  private record Served(
      ProgramVersion version, MemoryNetwork network, DirectRouter router, AdjustableClock clock) {}

  /** A query, with a copy of the rows that it reads. */
  record Selection(Query query, TableSource rows) {}

  /**
   * Creates a server without a program.
   *
   * @param port the client port, or 0 for any free port
   */
  DevServer(int port, ClientPortFiles files, Consumer<String> problems) {
    this.files = files;
    this.port = port;
    this.problems = problems;
    var _ =
        loop.scheduleWithFixedDelay(
            () -> {
              if (served != null) {
                served().network().fireTimers();
                schedule();
              }
            },
            0,
            TIMER_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private Served served() {
    return Objects.requireNonNull(served);
  }

  Optional<ProgramVersion> version() {
    return Optional.ofNullable(served).map(Served::version);
  }

  InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /**
   * Replaces the program. Only one thread may call this.
   *
   * @param keepsData whether to convert the rows of the current version; both must then be services
   * @throws CommandException if the version cannot start; the current one then keeps running
   */
  void load(ProgramVersion next, boolean keepsData, Consumer<String> warnings)
      throws CommandException {
    Optional<DirectRouter> before = Optional.ofNullable(served).map(Served::router);
    DirectRouter router = onLoop(() -> replace(next, keepsData, warnings));
    if (!before.equals(Optional.of(router))) {
      port = await(onLoop(router::listen));
      before.ifPresent(old -> {
        old.stopListening();
        Thread.ofPlatform().daemon().start(old::close);
      });
    }
  }

  private DirectRouter replace(ProgramVersion next, boolean keepsData, Consumer<String> warnings)
      throws IOException {
    Optional<Served> old = Optional.ofNullable(served);
    Map<String, List<Row>> rows = Map.of();
    if (keepsData) {
      MemoryNetwork running = served().network();
      var _ = running.run(DRAIN);
      NodeValue server = running.placement().nodes().getFirst().logical();
      rows =
          next.convert(
              served().version(),
              served().clock().read().wallMillis(),
              relation -> running.rows(server, relation),
              warnings);
    }
    AdjustableClock clock = keepsData ? served().clock() : new AdjustableClock();
    MemoryNetwork network =
        new MemoryNetwork(
            next.placement(),
            next.budget(),
            rows,
            clock,
            entries,
            new MemoryNetwork.Listener() {
              @Override
              public void replied(String node, Message reply) {
                served().router().deliver(node, reply);
              }

              @Override
              public void failed(String problem) {
                problems.accept(problem);
              }
            });
    DirectRouter router;
    if (keepsData
        && served().router().fits(next.program())
        && served().version().origins().equals(next.origins())) {
      router = served().router();
      served().network().takeRequests().forEach(network::submit);
    } else {
      old.ifPresent(one -> one.router().retire());
      deployment = keepsData ? deployment : DeploymentId.random();
      router =
          new DirectRouter(
              loop,
              next.placement(),
              port,
              next.origins(),
              ClientPortSecurity.load(files, InstantSource.system(), _ -> {}),
              deployment,
              message -> {
                served().network().submit(message);
                schedule();
              });
    }
    served = new Served(next, network, router, clock);
    var _ = network.run(SLICE);
    return router;
  }

  private void schedule() {
    if (!isScheduled) {
      isScheduled = true;
      // A scheduled task lets the loop read its sockets first.
      var _ = loop.schedule(() -> loop.execute(this::runNodes), 0, TimeUnit.NANOSECONDS);
    }
  }

  private void runNodes() {
    isScheduled = false;
    if (served().network().run(SLICE)) {
      schedule();
    }
  }

  /** Advances the clock, and returns the new time. */
  long advance(long seconds) throws CommandException {
    return onLoop(() -> {
      served().clock().advance(seconds);
      served().network().fireTimers();
      runNodes();
      return served().clock().read().wallMillis();
    });
  }

  /** Checks a query, and copies the references to its rows. */
  Selection select(String text) throws CommandException {
    return onLoop(() -> {
      ProgramVersion version = served().version();
      Query query = Query.of(text, version.program(), version.tables());
      long nowMillis = served().clock().read().wallMillis();
      Map<QueryTable, List<Row>> copies = new HashMap<>();
      query
          .tables()
          .forEach(table ->
              copies.put(
                  table,
                  holders(table)
                      .flatMap(node ->
                          served().network().rows(node, table.stored()).stream()
                              .map(row -> table.shown(node, row)))
                      .toList()));
      return new Selection(
          query,
          (table, sink) -> {
            for (Row row : new TreeSet<>(copies.getOrDefault(table, List.of()))) {
              if (!table.hasExpired(row, nowMillis)) {
                sink.add(row);
              }
            }
          });
    });
  }

  /** Returns the most advanced replica of a table, or else all nodes that have it. */
  private Stream<NodeValue> holders(QueryTable table) {
    Stream<NodeValue> nodes =
        served().version().program().component(table.component()).nodes().stream();
    return table.log().isEmpty()
        ? nodes
        : nodes
            .max(
                Comparator.comparing(node ->
                    served().network().rows(node, table.log().get().position()).stream()
                        .max(Row::compareTo)
                        .orElse(Row.EMPTY)))
            .stream();
  }

  boolean hasRows() throws CommandException {
    return onLoop(() -> served().version().tables().stream().anyMatch(table -> count(table) > 0));
  }

  private long count(QueryTable table) {
    return holders(table).mapToLong(node -> served().network().count(node, table.stored())).sum();
  }

  /** Returns the time, the tables and the recent requests. */
  ObjectNode state() throws CommandException {
    return onLoop(() -> {
      ObjectNode json =
          JsonNodeFactory.instance
              .objectNode()
              .put("changes", entries.allChanges)
              .put("now", served().clock().read().wallMillis());
      ArrayNode tables = json.putArray("tables");
      for (QueryTable table : served().version().tables()) {
        table
            .names()
            .forEach(
                tables
                        .addObject()
                        .put("name", table.name())
                        .put("rows", count(table))
                        .put("hasOptional", table.types().toString().contains("?"))
                        .putArray("columns")
                    ::add);
      }
      return json.set("recent", entries.json());
    });
  }

  private <T> T onLoop(Callable<T> task) throws CommandException {
    return await(loop.submit(task));
  }

  private static <T> T await(Future<T> result) throws CommandException {
    try {
      return result.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw CommandException.failed("interrupted");
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      throw switch (cause) {
        case CommandException known -> known;
        case IOException _, StepException _, FunctionException _ ->
            CommandException.input(String.valueOf(cause.getMessage()));
        case OutOfMemoryError _ ->
            CommandException.failed(
                "the heap is full; raise it, as in DEDALUS_JAVA_OPTIONS=-Xmx8g");
        default -> throw new IllegalStateException(failed);
      };
    }
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
