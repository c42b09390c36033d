package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BenchReportTest {
  private static BenchReport.Requests answered(long duplicated, long repeated, int answering) {
    return new BenchReport.Requests(100, 100, 0, duplicated, 0, 0, 0, repeated, answering);
  }

  @Test
  void oneNodeAnswersEachRequestOnce() {
    assertTrue(answered(0, 0, 1).exactlyOnce());
    assertFalse(answered(1, 0, 1).exactlyOnce());
    assertTrue(answered(3, 3, 1).isSound());
    assertFalse(answered(4, 3, 1).isSound());
  }

  @Test
  void severalNodesAnswerEachRequestOnceEach() {
    assertTrue(answered(200, 0, 3).exactlyOnce());
    assertFalse(answered(201, 0, 3).exactlyOnce());
    assertTrue(answered(209, 3, 3).isSound());
    assertFalse(answered(210, 3, 3).isSound());
  }

  @Test
  void lostAndWrongOnesAreNeverSound() {
    assertFalse(new BenchReport.Requests(100, 99, 1, 0, 0, 0, 0, 0, 3).isSound());
    assertFalse(new BenchReport.Requests(100, 100, 0, 0, 1, 0, 0, 0, 3).isSound());
  }

  private static boolean isSound(int shards, BenchReport.Requests requests) {
    BenchReport.Sharding sharding =
        new BenchReport.Sharding(shards, new FieldValues.Recurring(10_000, 0), 1, 0);
    return new BenchReport(
            "kv",
            "plan",
            ClientTransport.BINARY,
            1,
            1,
            0,
            requests,
            new BenchReport.Throughput(0, 0, 0, 0),
            new BenchReport.Latency(0, 0, 0, 0),
            List.of(),
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of(sharding))
        .isSound();
  }

  @Test
  void onlyDuplicatesAreExcusedAndOnlyWithSeveralShards() {
    assertTrue(isSound(2, answered(4, 0, 1)));
    assertFalse(isSound(1, answered(4, 0, 1)));
    assertFalse(isSound(2, new BenchReport.Requests(100, 99, 1, 0, 0, 0, 0, 0, 1)));
    assertFalse(isSound(2, new BenchReport.Requests(100, 100, 0, 0, 1, 0, 0, 0, 1)));
  }
}
