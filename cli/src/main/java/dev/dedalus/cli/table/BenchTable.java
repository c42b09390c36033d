package dev.dedalus.cli.table;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.Comparison;
import java.util.List;

/** What a load driver measured, on a page. */
public final class BenchTable {
  private BenchTable() {}

  /** One run. */
  public static String of(BenchReport report) {
    BenchReport.Requests requests = report.requests();
    StringBuilder text = new StringBuilder();
    text.append(report.protocol()).append(", ").append(report.plan()).append(": ");
    text.append(load(report)).append(", ");
    text.append(Numbers.decimal(report.seconds(), 1)).append(" s measured after ");
    text.append(Numbers.decimal(report.warmupSeconds(), 1)).append(" s\n\n");
    TextTable counts =
        new TextTable(
            "requests",
            "#sent",
            "#replied",
            "#lost",
            "#duplicated",
            "#wrong",
            "#rejected",
            "#failed",
            "#repeated");
    counts.row(
        "",
        Numbers.whole(requests.sent()),
        Numbers.whole(requests.replied()),
        Numbers.whole(requests.lost()),
        Numbers.whole(requests.duplicated()),
        Numbers.whole(requests.wrong()),
        Numbers.whole(requests.rejected()),
        Numbers.whole(requests.failed()),
        Numbers.whole(requests.repeated()));
    text.append(counts.text()).append('\n');
    text.append(rates(List.of(report))).append('\n');
    text.append(offered(List.of(report))).append(shards(List.of(report)));
    return report.nodes().isEmpty() ? text.toString().stripTrailing() : text + nodes(report);
  }

  /** Base and plan side by side, and what the plan brings. */
  public static String of(Comparison comparison) {
    BenchReport base = comparison.base();
    BenchReport plan = comparison.plan();
    StringBuilder text = new StringBuilder(base.protocol()).append(": base against plan, ");
    text.append(loads(base, plan)).append("\n\n");
    text.append(rates(List.of(base, plan))).append('\n');
    text.append(offered(List.of(base, plan))).append(shards(List.of(base, plan)));
    text.append("base\n").append(nodes(base));
    text.append("\nplan\n").append(nodes(plan));
    text.append("\nCPU per request of the busiest node: ")
        .append(busiest(base))
        .append(" (base), ");
    text.append(busiest(plan)).append(" (plan), ratio ");
    text.append(Numbers.decimal(comparison.ratio(), 2)).append('\n');
    if (base.machineCores().isPresent()) {
      text.append("Replies per second, plan over base: ");
      text.append(Numbers.decimal(comparison.throughputRatio(), 2)).append('\n');
    }
    comparison
        .predictedRatio()
        .ifPresent(
            ratio -> text.append("Predicted: ").append(Numbers.decimal(ratio, 2)).append('\n'));
    return text.toString();
  }

  private static String load(BenchReport report) {
    return report
            .offered()
            .map(offered -> offered.perSecond() + " requests/s offered, at most ")
            .orElse("")
        + report.outstanding()
        + " requests outstanding"
        + setting(report);
  }

  private static String loads(BenchReport base, BenchReport plan) {
    return base.outstanding() == plan.outstanding()
        ? load(base)
        : base.outstanding()
            + " and "
            + plan.outstanding()
            + " requests outstanding, "
            + base.outstanding()
            + " for each partition"
            + setting(base);
  }

  private static String setting(BenchReport report) {
    String transport =
        switch (report.transport()) {
          case BINARY -> "";
          case BATCHES -> ", in HTTP batches";
          case HTTP -> ", in single HTTP calls";
        };
    return transport
        + report
            .machineCores()
            .map(cores -> ", each process with " + Numbers.decimal(cores, 3) + " of a core")
            .orElse("");
  }

  /** What became of the requests of open loops, and an empty line; nothing for closed ones. */
  private static String offered(List<BenchReport> reports) {
    TextTable table =
        new TextTable("due", "#offered", "#answered", "#refused", "#not sent", "#timed out");
    for (BenchReport report : reports) {
      if (report.offered().isEmpty()) {
        return "";
      }
      BenchReport.Offered offered = report.offered().get();
      table.row(
          report.plan(),
          Numbers.whole(offered.requests()),
          Numbers.whole(offered.answered()),
          Numbers.whole(offered.refused()),
          Numbers.whole(offered.notSent()),
          Numbers.whole(offered.timedOut()));
    }
    return table.text() + "\n";
  }

  /** The shards and keys, and an empty line; nothing if the program is not sharded. */
  private static String shards(List<BenchReport> reports) {
    TextTable table =
        new TextTable("", "#shards", "#keys", "distribution", "#busiest shard", "#retried");
    for (BenchReport report : reports) {
      if (report.sharding().isEmpty()) {
        return "";
      }
      BenchReport.Sharding sharding = report.sharding().get();
      double exponent = sharding.keys().zipf();
      table.row(
          report.plan(),
          Numbers.whole(sharding.shards()),
          Numbers.whole(sharding.keys().count()),
          exponent == 0 ? "uniform" : "Zipf " + Numbers.decimal(exponent, 2),
          Numbers.decimal(100 * sharding.busiestShardShare(), 1) + " %",
          Numbers.decimal(100 * sharding.retriedShare(), 2) + " %");
    }
    return table.text() + "\n";
  }

  private static String rates(List<BenchReport> reports) {
    TextTable table =
        new TextTable(
            "", "#replies/s", "#median", "#p90", "#least", "#latency p50", "#p90", "#p99", "#max");
    for (BenchReport report : reports) {
      table.row(
          report.plan(),
          Numbers.whole(report.throughput().mean()),
          Numbers.whole(report.throughput().median1s()),
          Numbers.whole(report.throughput().p90Of1s()),
          Numbers.whole(report.throughput().min1s()),
          Numbers.micros(report.latency().p50()),
          Numbers.micros(report.latency().p90()),
          Numbers.micros(report.latency().p99()),
          Numbers.micros(report.latency().max()));
    }
    return table.text();
  }

  private static String nodes(BenchReport report) {
    String busiest = report.busiest().map(BenchReport.Node::name).orElse("");
    TextTable table =
        new TextTable(
            "node",
            "part",
            "#CPU us/request",
            "#requests/step",
            "#reads/request",
            "#writes/request",
            "#MiB",
            "");
    for (BenchReport.Node node : report.nodes()) {
      table.row(
          node.name(),
          node.component(),
          Numbers.decimal(node.cpuMicrosPerRequest(), 2),
          Numbers.decimal(node.requestsPerStep(), 1),
          Numbers.decimal(node.readsPerRequest(), 3),
          Numbers.decimal(node.writesPerRequest(), 3),
          Numbers.whole(node.residentMiB()),
          node.name().equals(busiest) ? "busiest" : "");
    }
    return table.text();
  }

  private static String busiest(BenchReport report) {
    return report
        .busiest()
        .map(node -> node.name() + " " + Numbers.decimal(node.cpuMicrosPerRequest(), 2) + " us")
        .orElse("none");
  }
}
