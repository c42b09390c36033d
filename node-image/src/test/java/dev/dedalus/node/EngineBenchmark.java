package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Compiled rules beside the reference evaluator: all nodes of a program of the library in one
 * thread, encoding included, with 64 requests outstanding.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(
    value = 1,
    jvmArgs = {"-XX:+UseSerialGC", "-Xmx1g"})
@Warmup(iterations = 4, time = 2)
@Measurement(iterations = 3, time = 1)
public class EngineBenchmark {
  private static final int OUTSTANDING = 64;

  /** A program of the library. */
  @Param("benchmark/voting")
  public String program = "";

  /** Whether its rules are compiled. */
  @Param({"true", "false"})
  public boolean compiled;

  private @Nullable MemoryClients clients;

  /** The nodes have started, and answer. */
  @Setup
  public void start() throws MalformedFrameException {
    MemoryClients started = clients(program, compiled);
    started.await(OUTSTANDING);
    clients = started;
  }

  static MemoryClients clients(String program, boolean compiled) {
    Placement placement = Placement.asWritten(LibraryPlans.program(program));
    return new MemoryClients(placement, new MemoryNetwork(placement, compiled), OUTSTANDING);
  }

  /** As many requests are answered. */
  @Benchmark
  @OperationsPerInvocation(OUTSTANDING)
  public void answer() throws MalformedFrameException {
    Objects.requireNonNull(clients).await(OUTSTANDING);
  }

  @Test
  void compiledRulesAreFaster() throws RunnerException {
    Map<String, double[]> micros = new TreeMap<>();
    var options =
        new OptionsBuilder()
            .include(EngineBenchmark.class.getName())
            .param("program", ProgramLibrary.names().toArray(String[]::new))
            .build();
    for (RunResult result : new Runner(options).run()) {
      double[] pair =
          micros.computeIfAbsent(result.getParams().getParam("program"), none -> new double[2]);
      boolean isCompiled = Boolean.parseBoolean(result.getParams().getParam("compiled"));
      pair[isCompiled ? 0 : 1] = result.getPrimaryResult().getScore();
    }
    StringBuilder table =
        new StringBuilder("%-24s %10s %10s %6s%n".formatted("us a request", "compiled", "", ""));
    List<String> slow = new ArrayList<>();
    micros.forEach((name, pair) -> {
      double ratio = pair[1] / pair[0];
      table.append(
          String.format(Locale.ROOT, "%-24s %10.2f %10.1f %6.1f%n", name, pair[0], pair[1], ratio));
      if (ratio < 1) {
        slow.add(name);
      }
    });
    System.err.println(table);
    assertEquals(List.of(), slow, table.toString());
  }
}
