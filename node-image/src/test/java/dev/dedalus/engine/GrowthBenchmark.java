package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The longest step and the longest garbage collection while a table like that of {@code raft} grows
 * to five million keys, in a JVM with the options of a 4Gi pod. {@code -Dcollectors=} lists the
 * options that replace the image's collector.
 */
class GrowthBenchmark {
  private static final String PROGRAM =
      """
      program growth;
      request fill(id: int, from: int, to: int);
      request oldest(id: int) -> first;
      reply first(id: int, at: int);
      type four = (int, int, int, int);
      function self::key::pack(v: (int, int, int)) -> (b: bytes) pure;
      function self::value::pack(v: (four, four, four, int)) -> (b: bytes) pure;
      component store {
        table data(key: bytes, at: int, value: bytes) until stale(key);
        writes(k, i, v) :- fill(_, _, a, b), i in a..b, k = self::key::pack((i, i, i)),
                           w = (i, i, i, i), v = self::value::pack((w, w, w, i)).
        data(k, i, v)   :+ writes(k, i, v).
        stale(k)        :- writes(k, _, _).
        first@c(id, min(a)) :~ oldest(c, id), data(_, a, _).
      }
      """;

  private static final int KEYS = 5_000_000;
  private static final int KEYS_PER_STEP = 200;
  private static final long STEP_MILLIS_MAX = 50;
  private static final String COLLECTOR = "-XX:+UseSerialGC";

  static Stream<String> collectors() {
    return Stream.of(System.getProperty("collectors", COLLECTOR + ",-XX:+UseG1GC").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("collectors")
  void noStepPausesForGrowth(String collector) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Files.readAllLines(Path.of("../dist/images/node.args")).stream()
        .filter(option -> option.startsWith("-X") && !option.equals(COLLECTOR))
        .forEach(command::add);
    command.addAll(List.of(collector.split(" ", -1)));
    command.addAll(List.of("-XX:MaxRAM=4g", "-cp", System.getProperty("java.class.path")));
    command.add(GrowthBenchmark.class.getName());
    Process child =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = child.inputReader().readAllAsString().strip();
    assertEquals(0, child.waitFor(), output);

    System.err.println(collector + ": " + output);
    assertTrue(Long.parseLong(output.split(" ", 2)[0]) <= STEP_MILLIS_MAX, output);
  }

  /** Loads the keys. The CPU time of this thread does not include garbage collections. */
  public static void main(String[] arguments) {
    Placement placement = TwinNode.placement(PROGRAM);
    PhysicalNode physical = placement.nodes().getFirst();
    CompiledNode node = CompiledNode.of(placement, physical, StepSettings.STANDARD);
    ChangeBuffer changes = new ChangeBuffer();
    var _ = node.keep(WalSchema.of(placement, physical, "").relations(), 0, changes);
    var _ = node.step(List.of(), StepBatch.EMPTY);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long stepNanosMax = 0;
    long collectionMillisMax = 0;
    for (int from = 0; from < KEYS; from += KEYS_PER_STEP) {
      Fact fill = TwinNode.request("fill", 1, from, from + KEYS_PER_STEP - 1);
      long collectionBefore = collectionMillis();
      long before = threads.getCurrentThreadCpuTime();
      var _ = node.step(List.of(fill), StepBatch.EMPTY);
      changes.clear();
      long nanos = threads.getCurrentThreadCpuTime() - before;
      // The first step loads and links the code.
      stepNanosMax = from == 0 ? 0 : Math.max(stepNanosMax, nanos);
      collectionMillisMax = Math.max(collectionMillisMax, collectionMillis() - collectionBefore);
    }
    assertEquals(KEYS, node.contents().carriedCount("data"));
    System.out.printf(
        Locale.ROOT,
        "%d ms for the longest step; %d ms for the longest collection, and %d ms for all; %d MB%n",
        TimeUnit.NANOSECONDS.toMillis(stepNanosMax),
        collectionMillisMax,
        collectionMillis(),
        node.stateBytes() / 1_000_000);
  }

  private static long collectionMillis() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }
}
