package dev.dedalus.cli.bench;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends the load of a benchmark to one protocol and samples what its processes spend on it. */
final class LoadDriver {
  private final Bench.Load load;
  private final EventLoop loop;
  private final RunCounters counters = new RunCounters();
  private final RequestLoop requests;
  private final MetricsScraper scraper;
  private List<NodeSample> before = List.of();
  private List<NodeSample> after = List.of();

  /** Opens the sessions, and sends nothing yet. Not for the loop's thread. */
  LoadDriver(Bench.Load load, EventLoop loop) {
    this.load = load;
    this.loop = loop;
    this.requests = new RequestLoop(loop, load.options(), load.mix(), counters);
    this.scraper = new MetricsScraper(load.target(), counters.replied::sum);
    requests.open(load.target());
  }

  /** Sends requests from now on. */
  void start() {
    loop.submit(requests::start).syncUninterruptibly();
  }

  /** What its processes have spent until now. */
  List<NodeSample> sample() {
    return scraper.sample();
  }

  /** What its processes spend counts from now on. */
  void begin() {
    before = scraper.sample();
  }

  /** What they spend does not count any more. */
  void finish() {
    after = scraper.sample();
  }

  /** Latency and throughput count from now on. */
  void measure() {
    loop.submit(requests::measure).syncUninterruptibly();
  }

  /** They do not count any more. */
  void endMeasure() {
    loop.submit(requests::endMeasure).syncUninterruptibly();
  }

  /** Sends nothing more. */
  void stop() {
    loop.submit(requests::stop).syncUninterruptibly();
  }

  /** Whether requests are still sent. */
  boolean isSending() {
    return ask(requests::isSending);
  }

  /** Whether a request may still get a reply. */
  boolean isWaiting() {
    return ask(requests::unanswered) > 0;
  }

  /** How many requests have been answered. */
  long replied() {
    return counters.replied.sum();
  }

  /**
   * Closes the sessions, and says what was measured.
   *
   * @param unlimited why its processes had more than they should; empty: they had not
   */
  BenchReport end(Duration warmup, long measuredNanos, String unlimited) {
    long repeated = scraper.sample().stream().mapToLong(NodeSample::repeated).sum();
    String broken =
        Stream.of(ask(requests::broken), NodeSample.unread(after), unlimited)
            .filter(reason -> !reason.isEmpty())
            .findFirst()
            .orElse("");
    loop.submit(requests::close).syncUninterruptibly();
    BenchOptions options = load.options();
    BenchReport report =
        new BenchReport(
            options.protocol(),
            options.plan(),
            load.mix().transport(),
            options.outstanding(),
            measuredNanos / 1e9,
            warmup.toMillis() / 1e3,
            counters.summary(repeated, load.mix().answering()),
            requests.windows().summary(measuredNanos),
            requests.latency().summary(),
            nodes(),
            broken,
            Optional.empty(),
            load.target().machines().map(machines -> machines.shares().cores()),
            load.mix()
                .keys()
                .filter(_ -> !after.isEmpty())
                .map(keys -> NodeSample.sharding(before, after, keys)));
    return options.ratePerSecond().isPresent()
        ? report.of(requests.offered().summary(options.ratePerSecond().getAsInt()))
        : report;
  }

  private List<BenchReport.Node> nodes() {
    return IntStream.range(0, after.size())
        .mapToObj(i -> after.get(i).since(before.get(i)))
        .toList();
  }

  private <T> T ask(Callable<T> question) {
    return loop.submit(question).syncUninterruptibly().getNow();
  }
}
