package dev.dedalus.cli.bench;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a run of the bench measured.
 *
 * @param protocol the program's name
 * @param plan {@code base} for the program as written, else {@code plan}
 * @param transport how the load was sent
 * @param outstanding requests without an answer that the loop holds; in an open loop, at most
 * @param seconds of the measured time
 * @param warmupSeconds before it
 * @param requests over the whole run, warm-up and drain included
 * @param throughput of the measured time
 * @param latency of requests answered in the measured time, since they were sent; in an open loop
 *     of those due in it, since they were due
 * @param nodes routers included, by name
 * @param broken why the last connection that broke did so, or whose metrics are missing; empty
 *     where all is well
 * @param offered of an open loop
 * @param machineCores the share of a core that each process had in the measured time; empty: what
 *     there was
 * @param sharding present if the program declares {@code sharded by}
 */
public record BenchReport(
    String protocol,
    String plan,
    ClientTransport transport,
    int outstanding,
    double seconds,
    double warmupSeconds,
    Requests requests,
    Throughput throughput,
    Latency latency,
    List<Node> nodes,
    String broken,
    Optional<Offered> offered,
    Optional<Double> machineCores,
    Optional<Sharding> sharding) {
  public BenchReport {
    nodes = List.copyOf(nodes);
  }

  /** The same of an open loop. */
  BenchReport of(Offered all) {
    return new BenchReport(
        protocol,
        plan,
        transport,
        outstanding,
        seconds,
        warmupSeconds,
        requests,
        throughput,
        latency,
        nodes,
        broken,
        Optional.of(all),
        machineCores,
        sharding);
  }

  /**
   * The shards of a run, and their load in the measured time.
   *
   * @param shards 1 for the unoptimized program
   * @param busiestShardShare the share of the replies, from 0 to 1, that the busiest shard sent
   * @param retriedShare the routers' retries at another instance, for each request that they sent
   */
  public record Sharding(
      int shards, FieldValues.Recurring keys, double busiestShardShare, double retriedShare) {}

  /**
   * What became of the requests of an open loop that were due in the measured time: requests =
   * answered + refused + timedOut.
   *
   * @param perSecond how many were due each second
   * @param answered in the time that a router waits for an answer
   * @param refused by a router, or not sent
   * @param notSent because too many had no answer
   * @param timedOut answered later or never
   */
  public record Offered(
      int perSecond, long requests, long answered, long refused, long notSent, long timedOut) {}

  /**
   * What became of the requests: sent = replied + lost + rejected + failed.
   *
   * @param replied got a reply, in time or before the drain's end
   * @param lost went to the nodes and got no reply until the drain's end
   * @param duplicated replies to a request that had one already
   * @param wrong replies whose content does not fit their request
   * @param rejected refused by the router because too many were unanswered
   * @param failed answered by any other error, or cut off with their connection
   * @param repeated sent once more by a router, to another instance, because no reply had come for
   *     a while; it may then be answered once more
   * @param answering how many logical nodes may answer a request that is sent once
   * @param firstFailure the error message of the first request that failed; empty if there is none
   */
  public record Requests(
      long sent,
      long replied,
      long lost,
      long duplicated,
      long wrong,
      long rejected,
      long failed,
      long repeated,
      int answering,
      String firstFailure) {

    /** Creates counts without an error message. */
    public Requests(
        long sent,
        long replied,
        long lost,
        long duplicated,
        long wrong,
        long rejected,
        long failed,
        long repeated,
        int answering) {
      this(sent, replied, lost, duplicated, wrong, rejected, failed, repeated, answering, "");
    }

    /** Whether each request got a reply, from each node that answers at most one, the right one. */
    public boolean exactlyOnce() {
      return replied == sent && isSound();
    }

    /** Whether nothing came back that should not, and nothing was lost. */
    public boolean isSound() {
      long more = replied * (answering - 1) + repeated * answering;
      return lost == 0 && duplicated <= more && wrong == 0;
    }
  }

  /** Replies per second: over the whole time, and of its windows of one second. */
  public record Throughput(double mean, double median1s, double p90Of1s, double min1s) {}

  /** Quantiles in microseconds. */
  public record Latency(long p50, long p90, long p99, long max) {}

  /**
   * What one process spent in the measured time.
   *
   * @param component the part, or {@code router}
   * @param cpuMicrosPerRequest user and system time of all its threads over all replied requests
   * @param requestsPerStep arrivals that share a step: requests at a part that takes requests, else
   *     messages; at a router, requests sent in one pass of its loop
   * @param readsPerRequest reads from sockets over replied requests
   * @param writesPerRequest writes to sockets over replied requests
   * @param residentMiB memory in use at the end
   * @param work what the processor time went into
   */
  public record Node(
      String name,
      String component,
      double cpuMicrosPerRequest,
      double requestsPerStep,
      double readsPerRequest,
      double writesPerRequest,
      double residentMiB,
      ProcessWork work) {}

  /**
   * Returns whether every request that reached a node got a right reply. A client uses the first
   * reply, so a program may send more.
   */
  public boolean isSound() {
    return requests.lost() == 0 && requests.wrong() == 0;
  }

  /** Returns the work of a part's busiest node, or of the busiest router, for each request. */
  public OptionalDouble busiestMicros(String part) {
    return nodes.stream()
        .filter(node -> node.component().equals(part))
        .mapToDouble(node -> node.work().cpuMicros())
        .max();
  }

  /** The node that spent most CPU per request; empty if there are no nodes. */
  public Optional<Node> busiest() {
    return nodes.stream()
        .max(Comparator.comparingDouble(Node::cpuMicrosPerRequest).thenComparing(Node::name));
  }
}
