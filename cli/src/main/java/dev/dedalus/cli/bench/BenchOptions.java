package dev.dedalus.cli.bench;

import dev.dedalus.plan.Workload;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * How a run drives a protocol.
 *
 * @param protocol the program's name, for the report
 * @param plan {@code base} or {@code plan}, for the report
 * @param outstanding requests without an answer that the loop holds, over all connections; the most
 *     of them where a rate is given
 * @param ratePerSecond requests that are offered, whether or not answers come; empty: each answer
 *     is followed by the next request
 * @param connections each with a session of its own; there may be a few more, so that all routers
 *     have as many
 * @param warmup before the measured time, at least
 * @param settling how much longer the warm-up may last, until the processes hardly compile any more
 * @param endsWhenLevel whether a level throughput ends that time too
 * @param measured how long is measured; ignored where {@code requests} is given
 * @param requests how many requests the whole run sends, warm-up included
 * @param check whether a reply fits its request
 * @param seed requests are the same for the same seed
 */
public record BenchOptions(
    String protocol,
    String plan,
    int outstanding,
    OptionalInt ratePerSecond,
    int connections,
    Duration warmup,
    Duration settling,
    boolean endsWhenLevel,
    Duration measured,
    OptionalLong requests,
    ReplyCheck check,
    long seed) {
  /** The default number of connections. */
  public static final int CONNECTIONS = 6;

  /** The greatest number of connections. */
  public static final int CONNECTIONS_MAX = 1_000;

  /** Returns the number of a workload's clients, as far as each can have a request in flight. */
  public static int connectionsFor(Workload workload, int outstanding) {
    return Math.min(workload.clients().orElse(CONNECTIONS), Math.min(outstanding, CONNECTIONS_MAX));
  }

  /** The usual: 6 connections, 3 s warm-up, 10 s measured. */
  public static BenchOptions of(String protocol, String plan, int outstanding) {
    return of(protocol, plan, outstanding, Math.min(CONNECTIONS, outstanding));
  }

  /** The default times, with the given number of connections. */
  public static BenchOptions of(String protocol, String plan, int outstanding, int connections) {
    return new BenchOptions(
        protocol,
        plan,
        outstanding,
        OptionalInt.empty(),
        connections,
        Duration.ofSeconds(3),
        Duration.ZERO,
        false,
        Duration.ofSeconds(10),
        OptionalLong.empty(),
        ReplyCheck.SAME_FIELDS,
        1);
  }

  /** Checks the ranges. */
  public BenchOptions {
    if (connections < 1 || outstanding < connections) {
      throw new IllegalArgumentException("there must be at least one request per connection");
    }
    if (ratePerSecond.isPresent() && ratePerSecond.getAsInt() < 1) {
      throw new IllegalArgumentException("there must be at least one request per second");
    }
  }

  /** How many connections there are with so many routers. */
  int connections(int routers) {
    return Math.min(outstanding, Math.ceilDiv(connections, routers) * routers);
  }

  /** The same for another time. */
  public BenchOptions lasting(Duration warmupTime, Duration measuredTime) {
    return with(copy -> {
      copy.warmup = warmupTime;
      copy.measured = measuredTime;
      copy.requests = OptionalLong.empty();
    });
  }

  /** The same with a warm-up that lasts so much longer where processes still compile. */
  public BenchOptions settling(Duration longest) {
    return with(copy -> copy.settling = longest);
  }

  /** Like {@link #settling(Duration)}, but the warm-up also ends once the throughput is level. */
  public BenchOptions leveling(Duration longest) {
    return settling(longest).with(copy -> copy.endsWhenLevel = true);
  }

  /** The same with other requests. */
  public BenchOptions withSeed(long other) {
    return with(copy -> copy.seed = other);
  }

  /** The same for a number of requests. */
  public BenchOptions sending(long count) {
    return with(copy -> copy.requests = OptionalLong.of(count));
  }

  /** The same with requests that come whether or not others have been answered. */
  public BenchOptions offering(int requestsPerSecond) {
    return with(copy -> copy.ratePerSecond = OptionalInt.of(requestsPerSecond));
  }

  /** The same with another check of replies. */
  public BenchOptions checking(ReplyCheck other) {
    return with(copy -> copy.check = other);
  }

  private BenchOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new BenchOptions(
        protocol,
        plan,
        outstanding,
        copy.ratePerSecond,
        connections,
        copy.warmup,
        copy.settling,
        copy.endsWhenLevel,
        copy.measured,
        copy.requests,
        copy.check,
        copy.seed);
  }

  private final class Copy {
    private OptionalInt ratePerSecond = ratePerSecond();
    private Duration warmup = warmup();
    private Duration settling = settling();
    private boolean endsWhenLevel = endsWhenLevel();
    private Duration measured = measured();
    private OptionalLong requests = requests();
    private ReplyCheck check = check();
    private long seed = seed();
  }
}
