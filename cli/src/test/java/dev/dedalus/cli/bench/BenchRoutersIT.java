package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drives two routers in front of a node that echoes every request. */
@Timeout(60)
class BenchRoutersIT {
  private static final String ECHO =
      """
      program sample;
      request command(id: int, payload: bytes) -> committed;
      reply committed(id: int, payload: bytes);
      component leader { committed@c(id, p) :~ command(c, id, p). }
      """;
  private static final CheckedProgram CHECKED =
      Checker.check(Parser.parse("echo.ded", ECHO).program().orElseThrow(), Map.of())
          .program()
          .orElseThrow();
  private static final RequestMix COMMANDS =
      RequestMix.of(CHECKED, Workload.equalShares(CHECKED), 1);
  private static final Goals TWO_ROUTERS =
      new Goals(
          OptionalDouble.empty(),
          OptionalInt.empty(),
          OptionalDouble.empty(),
          OptionalInt.empty(),
          Goals.Entry.ROUTERS,
          2,
          2,
          new TreeSet<>());

  private InProcessCluster protocol;

  @BeforeEach
  void start(@TempDir Path data) throws IOException {
    protocol =
        InProcessCluster.start(
            Planner.base(CHECKED, Workload.equalShares(CHECKED), TWO_ROUTERS), data);
  }

  @AfterEach
  void stop() {
    protocol.close();
  }

  private InetSocketAddress client(int router) {
    return protocol.target().routers().get(router);
  }

  private InetSocketAddress health(int router) {
    return protocol.target().processes().stream()
        .filter(member -> member.name().equals("router-" + router))
        .findFirst()
        .orElseThrow()
        .health();
  }

  @Test
  void benchCountsExactlyOneReplyPerRequest() {
    BenchTarget target =
        new BenchTarget(
            List.of(client(0), client(1)),
            List.of(
                new BenchTarget.Member("router-0", "router", health(0)),
                new BenchTarget.Member("router-1", "router", health(1))));
    BenchOptions options = BenchOptions.of("sample", "base", 300).sending(20_000);
    BenchReport report = Bench.run(target, options, COMMANDS, (phase, replied) -> {});
    assertEquals(new BenchReport.Requests(20_000, 20_000, 0, 0, 0, 0, 0, 0, 1), report.requests());
    assertTrue(report.requests().exactlyOnce());
    assertEquals(2, report.nodes().size());
    for (BenchReport.Node node : report.nodes()) {
      assertTrue(node.cpuMicrosPerRequest() > 0, node.toString());
      assertTrue(node.requestsPerStep() > 0, node.toString());
      assertTrue(node.readsPerRequest() > 0, node.toString());
      assertTrue(node.writesPerRequest() > 0, node.toString());
    }
    assertNotEquals(0, report.latency().p50());
    assertTrue(report.throughput().mean() > 0);
  }

  @Test
  void benchCountsForEachThatItDrivesAtTheSameTime() {
    List<Bench.Load> loads = new ArrayList<>();
    for (int router = 0; router < 2; router++) {
      var member = new BenchTarget.Member("router-" + router, "router", health(router));
      loads.add(
          new Bench.Load(
              new BenchTarget(List.of(client(router)), List.of(member)),
              BenchOptions.of("sample", "base", 30).sending(1_000L * (router + 1)),
              COMMANDS));
    }
    List<BenchReport> reports = Bench.run(loads, (phase, replied) -> {});
    for (int router = 0; router < 2; router++) {
      BenchReport report = reports.get(router);
      long sent = 1_000L * (router + 1);
      assertEquals(new BenchReport.Requests(sent, sent, 0, 0, 0, 0, 0, 0, 1), report.requests());
      assertEquals(
          List.of("router-" + router),
          report.nodes().stream().map(BenchReport.Node::name).toList());
    }
  }
}
