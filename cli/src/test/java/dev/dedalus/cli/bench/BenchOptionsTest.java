package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.plan.Workload;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class BenchOptionsTest {
  @Test
  void allRoutersHaveAsManyConnections() {
    BenchOptions many = BenchOptions.of("p", "base", 300);
    assertEquals(6, many.connections(1));
    assertEquals(8, many.connections(4));
    assertEquals(2, BenchOptions.of("p", "base", 2).connections(4));
  }

  @Test
  void eachClientOfTheWorkloadGetsAConnection() {
    assertEquals(6, BenchOptions.connectionsFor(new Workload(List.of()), 300));
    assertEquals(
        120, BenchOptions.connectionsFor(new Workload(List.of(), OptionalInt.of(120)), 300));
    Workload many = new Workload(List.of(), OptionalInt.of(5_000));
    assertEquals(300, BenchOptions.connectionsFor(many, 300));
    assertEquals(1_000, BenchOptions.connectionsFor(many, 9_000));
  }
}
