package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BenchJsonTest {
  private static final String NO_WORK =
      ",\"work\":{\"cpuMicros\":0.0,\"steps\":0.0,\"received\":0.0,\"sent\":0.0,\"bytes\":0.0,"
          + "\"rows\":0.0,\"forces\":0.0,\"logBytes\":0.0,\"allocatedBytes\":0.0,\"collections\":0}";

  private static BenchReport report(String plan, double cpuMicros) {
    return report(plan, cpuMicros, Optional.empty());
  }

  private static BenchReport report(
      String plan, double cpuMicros, Optional<BenchReport.Sharding> sharding) {
    return new BenchReport(
        "voting",
        plan,
        ClientTransport.BINARY,
        600,
        10,
        3,
        new BenchReport.Requests(100, 97, 1, 2, 3, 1, 1, 4, 1),
        new BenchReport.Throughput(9.70001, 9, 10, 8),
        new BenchReport.Latency(1, 2, 3, 4),
        List.of(
            new BenchReport.Node(
                "leader-0-0", "leader", cpuMicros, 5.5, 0.5, 0.25, 60, ProcessWork.NONE),
            new BenchReport.Node("router-0", "router", 1, 5, 0, 0, 50, ProcessWork.NONE)),
        "",
        Optional.empty(),
        Optional.empty(),
        sharding);
  }

  @Test
  void addsTheShardsOfAShardedProgram() {
    BenchReport.Sharding sharding =
        new BenchReport.Sharding(8, new FieldValues.Recurring(500, 0.99), 0.25, 0.00123);
    String json = BenchJson.write(report("plan", 20, Optional.of(sharding)));
    assertEquals(
        "\"sharding\":{\"shards\":8,\"keys\":500,\"zipfExponent\":0.99,"
            + "\"busiestShardPercent\":25.0,\"retriedPercent\":0.123}}",
        json.substring(json.indexOf("\"sharding")));
  }

  @Test
  void writesEveryKeyInAFixedOrder() {
    assertEquals(
        "{\"protocol\":\"voting\",\"plan\":\"base\",\"outstanding\":600,\"seconds\":10.0,"
            + "\"warmupSeconds\":3.0,\"requests\":{\"sent\":100,\"replied\":97,\"lost\":1,"
            + "\"duplicated\":2,\"wrong\":3,\"rejected\":1,\"failed\":1,\"repeated\":4},"
            + "\"throughputPerSecond\":{\"mean\":9.7,\"median1s\":9.0,\"p90_1s\":10.0,"
            + "\"min1s\":8.0},\"latencyMicros\":{\"p50\":1,\"p90\":2,\"p99\":3,\"max\":4},"
            + "\"nodes\":[{\"name\":\"leader-0-0\",\"component\":\"leader\","
            + "\"cpuMicrosPerRequest\":20.0,\"requestsPerStep\":5.5,\"readsPerRequest\":0.5,"
            + "\"writesPerRequest\":0.25,\"residentMiB\":60.0"
            + NO_WORK
            + "},{\"name\":\"router-0\","
            + "\"component\":\"router\",\"cpuMicrosPerRequest\":1.0,\"requestsPerStep\":5.0,"
            + "\"readsPerRequest\":0.0,\"writesPerRequest\":0.0,\"residentMiB\":50.0"
            + NO_WORK
            + "}],"
            + "\"busiest\":{\"name\":\"leader-0-0\",\"cpuMicrosPerRequest\":20.0}}",
        BenchJson.write(report("base", 20)));
  }

  @Test
  void addsWhatAnOpenLoopOffered() {
    BenchReport open = report("base", 20).of(new BenchReport.Offered(50, 500, 450, 40, 30, 10));
    String closed = BenchJson.write(report("base", 20));
    assertEquals(
        closed.substring(0, closed.length() - 1)
            + ",\"offered\":{\"perSecond\":50,\"requests\":500,\"answered\":450,\"refused\":40,"
            + "\"notSent\":30,\"timedOut\":10}}",
        BenchJson.write(open));
  }

  @Test
  void comparesMedians() {
    Comparison comparison =
        Comparison.of(
            List.of(report("base", 20), report("base", 30), report("base", 22)),
            List.of(report("plan", 10), report("plan", 12)));
    assertEquals(2.0, comparison.ratio());
    assertEquals(1.0, comparison.throughputRatio());
    assertEquals(22, comparison.base().busiest().orElseThrow().cpuMicrosPerRequest());
    assertEquals(12, comparison.plan().busiest().orElseThrow().cpuMicrosPerRequest());
    assertThrows(IllegalArgumentException.class, () -> Comparison.of(List.of(), List.of()));
    String json = BenchJson.write(comparison.predicted(2.5));
    assertTrue(json.endsWith(",\"ratio\":2.0,\"predictedRatio\":2.5}"), json);
  }
}
