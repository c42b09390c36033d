package dev.dedalus.cli.bench;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.local.QuotaTarget;
import dev.dedalus.client.RequestException;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Drives running protocols and reports what came back and what it cost. The drain after the last
 * request lasts until every request has ended and a moment longer, in which replies that are too
 * many may still come.
 */
public final class Bench {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final Duration DRAIN_MAX = Duration.ofSeconds(15);
  private static final Duration LINGER = Duration.ofMillis(300);

  /** A warm-up ends when each process has compiled for less than this in so long. */
  private static final Duration SETTLED_FOR = Duration.ofSeconds(2);

  private static final double COMPILE_SECONDS_MAX = 0.1;

  /** One process compiles for all nodes. */
  private static final double COMPILE_SECONDS_MAX_HOSTED = 0.6;

  /** So often in a row: what takes long to compile counts only once it has been. */
  private static final int SETTLED_TIMES = 3;

  private final List<Load> loads;
  private final List<LoadDriver> protocols = new ArrayList<>();
  private final BenchOptions options;
  private final Progress progress;
  private final ThroughputTrend trend = new ThroughputTrend();
  private String unlimited = "";

  /** A running protocol, and how it is driven. */
  public record Load(BenchTarget target, BenchOptions options, RequestMix mix) {}

  /** Hears how far a run is. */
  @FunctionalInterface
  public interface Progress {
    /**
     * About once a second.
     *
     * @param phase {@code warm-up}, {@code measuring} or {@code draining}
     * @param replied requests answered so far
     */
    void at(String phase, long replied);
  }

  private Bench(List<Load> loads, EventLoop loop, Progress progress) {
    this.loads = loads;
    this.options = loads.getFirst().options();
    this.progress = progress;
    loads.forEach(load -> protocols.add(new LoadDriver(load, loop)));
  }

  /** Drives one protocol. */
  public static BenchReport run(
      BenchTarget target, BenchOptions options, RequestMix mix, Progress progress) {
    return run(List.of(new Load(target, options, mix)), progress).getFirst();
  }

  /**
   * Drives protocols at the same time, so that whatever else this machine does meets all of them.
   * Returns after the drain, or early when all connections of one have broken or the thread is
   * interrupted; its report then says why.
   *
   * @param loads how long all are driven is that of the first
   * @return a report for each
   * @throws RequestException if no session can be opened, or a request of the mix is not available
   */
  public static List<BenchReport> run(List<Load> loads, Progress progress) {
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      return new Bench(loads, group.next(), progress).run();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RequestException refused) {
        throw refused;
      }
      throw e;
    } finally {
      loads.forEach(load -> endMachines(load.target()));
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private static void endMachines(BenchTarget target) {
    target.machines().ifPresent(machines -> machines.shares().end());
  }

  private List<BenchReport> run() {
    boolean timed = options.requests().isEmpty();
    BooleanSupplier ended =
        timed
            ? () -> !protocols.stream().allMatch(LoadDriver::isSending)
            : () -> protocols.stream().noneMatch(LoadDriver::isSending);
    Duration warmup = Duration.ZERO;
    if (timed) {
      protocols.forEach(LoadDriver::start);
      warmup = warmUp(ended);
    }
    protocols.forEach(LoadDriver::begin);
    protocols.forEach(LoadDriver::measure);
    if (!timed) {
      protocols.forEach(LoadDriver::start);
    }
    long from = System.nanoTime();
    await("measuring", timed ? options.measured() : Duration.ofDays(1), ended);
    protocols.forEach(LoadDriver::endMeasure);
    long measuredNanos = System.nanoTime() - from;
    protocols.forEach(LoadDriver::finish);
    protocols.forEach(LoadDriver::stop);
    loads.forEach(load -> endMachines(load.target()));
    await("draining", DRAIN_MAX, () -> protocols.stream().noneMatch(LoadDriver::isWaiting));
    await("draining", LINGER, () -> false);
    Duration before = warmup;
    return protocols.stream().map(each -> each.end(before, measuredNanos, unlimited)).toList();
  }

  /** Returns how long it was. */
  private Duration warmUp(BooleanSupplier ended) {
    long started = System.nanoTime();
    limit(CpuQuotas::leaveRoomToCompile);
    // What is compiled before a process is first asked is thrown away when it is: ask early.
    for (Duration left = options.warmup();
        left.isPositive() && !ended.getAsBoolean() && !Thread.currentThread().isInterrupted();
        left = options.warmup().minusNanos(System.nanoTime() - started)) {
      sample();
      warmFor(left.compareTo(SETTLED_FOR) < 0 ? left : SETTLED_FOR, ended);
    }
    long until = System.nanoTime() + options.settling().toNanos();
    settle(ended, until);
    if (!machines().isEmpty()) {
      limit(CpuQuotas::begin);
      // Fewer and fuller steps take other ways through the code.
      await("warm-up", SETTLED_FOR, ended);
      settle(ended, until);
    }
    return Duration.ofNanos(System.nanoTime() - started);
  }

  private List<NodeSample> sample() {
    return protocols.stream().flatMap(protocol -> protocol.sample().stream()).toList();
  }

  private List<BenchTarget.Quotas> machines() {
    return loads.stream().flatMap(load -> load.target().machines().stream()).toList();
  }

  private interface Limit {
    void apply(CpuQuotas quotas, List<QuotaTarget> tenants) throws IOException;
  }

  /** Limits all protocols that have small machines; these are the same for all. */
  private void limit(Limit limit) {
    List<BenchTarget.Quotas> all = machines();
    try {
      if (!all.isEmpty()) {
        limit.apply(
            all.getFirst().shares(), all.stream().flatMap(one -> one.tenants().stream()).toList());
      }
    } catch (IOException e) {
      unlimited = "the CPU quota could not be set for every process: " + Causes.describe(e);
    }
  }

  /** Lasts until no process spends more than a little time compiling, or long enough. */
  private void settle(BooleanSupplier ended, long untilNanos) {
    for (int settled = 0; settled < SETTLED_TIMES && goesOn(ended, untilNanos); ) {
      settled = awaitSettled(ended) ? settled + 1 : 0;
    }
  }

  private void warmFor(Duration window, BooleanSupplier ended) {
    long from = System.nanoTime();
    long before = replied();
    await("warm-up", window, ended);
    trend.add((replied() - before) * 1e9 / (System.nanoTime() - from));
  }

  private long replied() {
    return protocols.stream().mapToLong(LoadDriver::replied).sum();
  }

  private boolean goesOn(BooleanSupplier ended, long untilNanos) {
    return System.nanoTime() < untilNanos
        && !(options.endsWhenLevel() && trend.isLevel())
        && !ended.getAsBoolean()
        && !Thread.currentThread().isInterrupted();
  }

  /** Waits a moment, and says whether no process has spent more than a little of it compiling. */
  private boolean awaitSettled(BooleanSupplier ended) {
    List<NodeSample> before = sample();
    warmFor(SETTLED_FOR, ended);
    boolean hosted = before.stream().anyMatch(sample -> sample.process().isHosted());
    return compileSecondsMost(before, sample())
        < (hosted ? COMPILE_SECONDS_MAX_HOSTED : COMPILE_SECONDS_MAX);
  }

  private static double compileSecondsMost(List<NodeSample> before, List<NodeSample> after) {
    return IntStream.range(0, after.size())
        .mapToDouble(i -> after.get(i).compileSecondsSince(before.get(i)))
        .max()
        .orElse(0);
  }

  private void await(String phase, Duration longest, BooleanSupplier ended) {
    long from = System.nanoTime();
    long said = from;
    while (System.nanoTime() - from < longest.toNanos()
        && !ended.getAsBoolean()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_NANOS);
      if (System.nanoTime() - said >= TimeUnit.SECONDS.toNanos(1)) {
        said = System.nanoTime();
        progress.at(phase, replied());
      }
    }
  }
}
