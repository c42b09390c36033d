package dev.dedalus.cli.bench;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.plan.FieldValues;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a process has spent until now.
 *
 * @param replies that the bench had when it asked
 */
record NodeSample(BenchTarget.Member process, long replies, MetricsText page) {
  private static final double MICROS = 1e6;
  private static final double MIB = 1024.0 * 1024.0;

  /** What the process has spent since an earlier sample, per request answered meanwhile. */
  BenchReport.Node since(NodeSample before) {
    double requests = Math.max(1, replies - before.replies);
    String seconds =
        process.isHosted() ? "dedalus_work_seconds_total" : "process_cpu_seconds_total";
    return new BenchReport.Node(
        process.name(),
        process.component(),
        grown(before, seconds) * MICROS / requests,
        perStep(before),
        (grown(before, "dedalus_socket_reads_total")
                + grown(before, "dedalus_client_socket_reads_total"))
            / requests,
        (grown(before, "dedalus_socket_writes_total")
                + grown(before, "dedalus_client_socket_writes_total"))
            / requests,
        page.sum("process_resident_memory_bytes") / MIB,
        work(before, requests));
  }

  private ProcessWork work(NodeSample before, double requests) {
    return new ProcessWork(
        grown(before, "dedalus_work_seconds_total") * MICROS / requests,
        (grown(before, "dedalus_steps_total") + grown(before, "dedalus_router_passes_total"))
            / requests,
        grown(before, "dedalus_peer_messages_received_total") / requests,
        grown(before, "dedalus_peer_messages_sent_total") / requests,
        (grown(before, "dedalus_peer_bytes_received_total")
                + grown(before, "dedalus_peer_bytes_sent_total"))
            / requests,
        grown(before, "dedalus_rows_derived_total") / requests,
        grown(before, "dedalus_log_forces_total") / requests,
        grown(before, "dedalus_log_bytes_total") / requests,
        grown(before, "process_allocated_bytes_total") / requests,
        Math.round(grown(before, "process_collections_total")));
  }

  /** Summarizes the shards from two samples of all processes, which are in the same order. */
  static BenchReport.Sharding sharding(
      List<NodeSample> before, List<NodeSample> after, FieldValues.Recurring keys) {
    String metric = "dedalus_router_shard_replies_total";
    Map<String, Double> replies = new TreeMap<>();
    double sent = 0;
    double retried = 0;
    for (int i = 0; i < after.size(); i++) {
      NodeSample earlier = before.get(i);
      NodeSample later = after.get(i);
      Map<String, Double> old = earlier.page.sums(metric, "shard");
      later
          .page
          .sums(metric, "shard")
          .forEach((shard, count) ->
              replies.merge(shard, count - old.getOrDefault(shard, 0.0), Double::sum));
      sent += later.grown(earlier, "dedalus_router_requests_sent_total");
      retried += later.grown(earlier, "dedalus_router_requests_repeated_total");
    }
    DoubleSummaryStatistics counts =
        replies.values().stream().mapToDouble(count -> count).summaryStatistics();
    double busiest = replies.isEmpty() ? 1 : counts.getMax() / Math.max(1, counts.getSum());
    return new BenchReport.Sharding(
        Math.max(1, replies.size()), keys, busiest, retried / Math.max(1, sent));
  }

  /** What to say of those that gave no metrics; empty if all gave them. */
  static String unread(List<NodeSample> samples) {
    String unread =
        samples.stream()
            .filter(sample -> sample.page.isEmpty())
            .map(sample -> sample.process.name())
            .collect(Collectors.joining(", "));
    return unread.isEmpty() ? "" : "cannot read the metrics of " + unread;
  }

  /** Time that the process has spent compiling since an earlier sample. */
  double compileSecondsSince(NodeSample before) {
    return grown(before, "process_compile_seconds_total");
  }

  /** Requests that the process, a router, has sent once more since its start. */
  long repeated() {
    return Math.round(page.sum("dedalus_router_requests_repeated_total"));
  }

  private double perStep(NodeSample before) {
    double steps =
        grown(before, "dedalus_steps_total") + grown(before, "dedalus_router_passes_total");
    double taken =
        grown(before, "dedalus_requests_taken_total")
            + grown(before, "dedalus_router_requests_sent_total");
    if (taken == 0) {
      taken = grown(before, "dedalus_messages_received_total");
    }
    return steps == 0 ? 0 : taken / steps;
  }

  double grown(NodeSample before, String name) {
    return Math.max(0, page.sum(name) - before.page.sum(name));
  }
}
