package dev.dedalus.cli.table;

import dev.dedalus.cli.Golden;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.Comparison;
import dev.dedalus.cli.bench.ProcessWork;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BenchTableTest {
  private static BenchReport report(String plan, double leader) {
    return report(plan, leader, Optional.empty());
  }

  private static BenchReport report(
      String plan, double leader, Optional<BenchReport.Sharding> sharding) {
    return new BenchReport(
        "voting",
        plan,
        ClientTransport.BINARY,
        300,
        10.0,
        3.0,
        new BenchReport.Requests(1_234_567, 1_234_560, 7, 0, 0, 0, 0, 0, 1),
        new BenchReport.Throughput(94_321.4, 95_000, 99_999.6, 12_345),
        new BenchReport.Latency(870, 12_345, 100_000, 1_234_567),
        List.of(
            new BenchReport.Node(
                "leader-0-0", "leader", leader, 61.25, 0.0211, 0.03, 120.4, ProcessWork.NONE),
            new BenchReport.Node("router-0", "router", 3.5, 75, 0.5, 0.25, 99.9, ProcessWork.NONE)),
        "",
        Optional.empty(),
        Optional.empty(),
        sharding);
  }

  private static BenchReport open(String plan, BenchReport.Offered offered) {
    return with(report(plan, 12.3), 300, Optional.of(offered), Optional.empty());
  }

  private static BenchReport with(
      BenchReport closed,
      int outstanding,
      Optional<BenchReport.Offered> offered,
      Optional<Double> machineCores) {
    return new BenchReport(
        closed.protocol(),
        closed.plan(),
        closed.transport(),
        outstanding,
        closed.seconds(),
        closed.warmupSeconds(),
        closed.requests(),
        closed.throughput(),
        closed.latency(),
        closed.nodes(),
        closed.broken(),
        offered,
        machineCores,
        closed.sharding());
  }

  @Test
  void showsARun() throws IOException {
    Golden.check("table/bench.txt", BenchTable.of(report("base", 12.344)));
  }

  @Test
  void showsWhatAnOpenLoopOffered() throws IOException {
    BenchReport base =
        open("base", new BenchReport.Offered(2000, 20_000, 12_000, 7_000, 6_500, 1_000));
    BenchReport plan = open("plan", new BenchReport.Offered(2000, 20_000, 20_000, 0, 0, 0));
    Golden.check("table/bench-open.txt", BenchTable.of(base));
    Golden.check(
        "table/comparison-open.txt",
        BenchTable.of(Comparison.of(List.of(base, base), List.of(plan, plan))));
  }

  @Test
  void showsWhatAPlanBringsOnSmallMachines() throws IOException {
    Optional<Double> cores = Optional.of(0.05);
    BenchReport base = with(report("base", 12.3), 300, Optional.empty(), cores);
    BenchReport plan = with(report("plan", 4.1), 1200, Optional.empty(), cores);
    Golden.check(
        "table/comparison-machines.txt",
        BenchTable.of(Comparison.of(List.of(base, base), List.of(plan, plan)).predicted(3.456)));
  }

  @Test
  void showsShardsAndRetries() throws IOException {
    FieldValues.Recurring keys = new FieldValues.Recurring(100_000, 0.99);
    BenchReport base = report("base", 12.3, Optional.of(new BenchReport.Sharding(1, keys, 1, 0)));
    BenchReport plan =
        report("plan", 4.1, Optional.of(new BenchReport.Sharding(16, keys, 0.131, 0.0012)));
    Golden.check(
        "table/comparison-shards.txt", BenchTable.of(Comparison.of(List.of(base), List.of(plan))));
  }

  @Test
  void showsAComparison() throws IOException {
    Comparison comparison =
        Comparison.of(
            List.of(report("base", 12.3), report("base", 12.5)),
            List.of(report("plan", 4.1), report("plan", 4.3)));
    Golden.check("table/comparison.txt", BenchTable.of(comparison));
  }
}
