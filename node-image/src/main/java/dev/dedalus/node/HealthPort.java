package dev.dedalus.node;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.health.HealthServer;
import dev.dedalus.health.Log;
import dev.dedalus.health.ThreadWatchdog;
import dev.dedalus.transport.tls.PeerTls;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The health port of a node, whose answers change with the node's phase. The first phase with
 * answers opens the port, and it then stays open. After the first answer, Kubernetes no longer
 * allows the time of the startup probe, and would kill a node that is silent while it loads its
 * state.
 */
final class HealthPort implements AutoCloseable {
  private static final int FRAMES_MAX = 20;
  private static final Answers STARTING =
      new Answers(() -> true, () -> Optional.of("loads its state"), Optional::empty, () -> "");

  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("health", true), NioIoHandler.newFactory());
  private final int port;
  private final Optional<PeerTls> tls;
  private volatile Answers answers = STARTING;
  private @Nullable HealthServer server;

  /** The answers of one phase, as {@link HealthServer#start} describes them. */
  record Answers(
      BooleanSupplier alive,
      Supplier<Optional<String>> waitsFor,
      Supplier<Optional<StorageStatus>> storage,
      Supplier<ProgressStatus> progress,
      Supplier<String> metrics) {
    /** The answers of a phase in which no step runs. */
    Answers(
        BooleanSupplier alive,
        Supplier<Optional<String>> waitsFor,
        Supplier<Optional<StorageStatus>> storage,
        Supplier<String> metrics) {
      this(alive, waitsFor, storage, () -> ProgressStatus.RUNNING, metrics);
    }
  }

  /** Prepares a port, or any free port for 0, without listening yet. */
  HealthPort(int port, Optional<PeerTls> tls) {
    this.port = port;
    this.tls = tls;
  }

  /**
   * Begins a phase, and returns the port's number.
   *
   * @throws IOException if the port is in use
   */
  synchronized int beginPhase(Answers phase) throws IOException {
    answers = phase;
    if (server == null) {
      server =
          HealthServer.start(
              group,
              port,
              () -> answers.alive().getAsBoolean(),
              () -> answers.waitsFor().get(),
              () -> answers.storage().get(),
              () -> PeerTls.nodeStatus(tls),
              () -> answers.progress().get(),
              () -> answers.metrics().get());
    }
    return server.port();
  }

  /** Reports the node as live but not ready until the next phase begins. */
  void endPhase() {
    answers = STARTING;
  }

  /**
   * Runs a watchdog and {@code checkStep} on the port's thread until the result is cancelled, and
   * logs a warning if the watched thread is stuck.
   */
  Future<?> watch(ThreadWatchdog watchdog, Thread watched, Runnable checkStep, Log log) {
    return group.scheduleWithFixedDelay(
        () -> {
          checkStep.run();
          if (watchdog.check()) {
            log.warn(stuck(watched));
          }
        },
        ThreadWatchdog.LOOK_MILLIS,
        ThreadWatchdog.LOOK_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private static String stuck(Thread thread) {
    return "stuck: the node's thread is blocked at\n  "
        + Arrays.stream(thread.getStackTrace())
            .limit(FRAMES_MAX)
            .map(StackTraceElement::toString)
            .collect(Collectors.joining("\n  "));
  }

  @Override
  public synchronized void close() {
    if (server != null) {
      server.close();
    }
    var _ = group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
  }
}
