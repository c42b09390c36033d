package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.plan.FieldValues;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeSampleTest {
  private static final BenchTarget.Member LEADER =
      new BenchTarget.Member(
          "leader-0-0", "leader", InetSocketAddress.createUnresolved("leader", 1));

  private static NodeSample sample(long replies, String page) {
    return new NodeSample(LEADER, replies, MetricsText.read(page));
  }

  @Test
  void shardsAndRetriesCountOnlyBetweenTheSamples() {
    String page =
        """
        dedalus_router_requests_sent_total %d
        dedalus_router_requests_repeated_total{cause="silence"} %d
        dedalus_router_shard_replies_total{shard="0"} %d
        dedalus_router_shard_replies_total{shard="1"} %d
        """;
    NodeSample before = sample(0, page.formatted(1_000, 500, 0, 1_000));
    NodeSample after = sample(0, page.formatted(1_400, 502, 300, 1_100));
    assertEquals(
        new BenchReport.Sharding(2, new FieldValues.Recurring(10_000, 0), 0.75, 0.005),
        NodeSample.sharding(
            List.of(before, before), List.of(after, after), new FieldValues.Recurring(10_000, 0)));
  }

  @Test
  void whatGrewIsDividedByTheRequestsAnsweredMeanwhile() {
    NodeSample before =
        sample(
            100,
            """
            process_cpu_seconds_total 1.0
            process_allocated_bytes_total 1000
            process_collections_total 4
            dedalus_steps_total 10
            dedalus_requests_taken_total 100
            process_resident_memory_bytes 1048576
            """);
    NodeSample after =
        sample(
            300,
            """
            process_cpu_seconds_total 1.5
            process_allocated_bytes_total 7000
            process_collections_total 7
            dedalus_steps_total 30
            dedalus_requests_taken_total 300
            process_resident_memory_bytes 2097152
            """);
    BenchReport.Node node = after.since(before);
    assertEquals(2500, node.cpuMicrosPerRequest());
    assertEquals(10, node.requestsPerStep());
    assertEquals(2, node.residentMiB());
    assertEquals(30, node.work().allocatedBytes());
    assertEquals(3, node.work().collections());
  }

  @Test
  void compilationIsWhatGrewOfIt() {
    NodeSample before = sample(0, "process_compile_seconds_total 2.25\n");
    assertEquals(
        0.5, sample(0, "process_compile_seconds_total 2.75\n").compileSecondsSince(before));
  }

  @Test
  void aProcessThatIsGoneHasSpentNothing() {
    NodeSample before = sample(5, "process_cpu_seconds_total 3\nprocess_compile_seconds_total 2\n");
    NodeSample gone = sample(5, "");
    assertEquals(0, gone.compileSecondsSince(before));
    assertEquals(0, gone.since(before).cpuMicrosPerRequest());
    assertEquals("cannot read the metrics of leader-0-0", NodeSample.unread(List.of(before, gone)));
    assertEquals("", NodeSample.unread(List.of(before)));
  }
}
