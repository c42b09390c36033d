package dev.dedalus.engine;

import static dev.dedalus.engine.TwinNode.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.ChildJava;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the compiled engine with the standard limits in a process whose heap is just large enough.
 */
@Tag("slow-storage")
public class SmallHeapIT {
  private static final String PROGRAM =
      """
      program shelf;
      request put(id: int, text: string);
      request fill(id: int, from: int, to: int);
      request move(id: int);
      request clear(id: int);
      request size(id: int) -> counted;
      request grow(id: int);
      reply counted(id: int, n: int);
      component shelf keeps staged, item {
        table text(k: int, t: string) until clear(_, _);
        table staged(k: int);
        table item(k: int);
        text(k, t) :- put(_, k, t).
        staged(k) :- fill(_, _, from, to), k in from..to.
        item(k) :- move(_, _), staged(k).
        forget staged(k) :- move(_, _), staged(k).
        forget item(k) :- clear(_, _), item(k).
        counted@c(id, count(k)) :~ size(c, id), item(k).
        n(x) :- grow(_, x).
        n(x + 1) :- n(x).
      }
      """;

  @ParameterizedTest
  @CsvSource({"churn, 64", "runaway, 192", "bulk, 448"})
  void passes(String scenario, int heapMebibytes) throws Exception {
    List<String> command = new ArrayList<>(ChildJava.command(SmallHeapIT.class, scenario));
    command.replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx" + heapMebibytes + "m" : word);
    Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, child.waitFor(), output);
  }

  /** Runs a scenario. */
  public static void main(String[] arguments) throws MalformedFrameException {
    Shelf shelf = new Shelf();
    switch (arguments[0]) {
      case "churn" -> churn(shelf);
      case "runaway" -> runaway(shelf);
      default -> bulk(shelf);
    }
  }

  /** Fills half of the heap with values of one size after another, from 1 kB to over 500 kB. */
  private static void churn(Shelf shelf) {
    for (int size = 1_000; size < 800_000; size += size / 2) {
      for (int k = 0; k < 32_000_000 / size; k++) {
        shelf.step(request("put", k, "x".repeat(size) + k));
      }
      shelf.step(request("clear", 0));
      assertEquals(0, shelf.node.stateBytes());
    }
  }

  private static void runaway(Shelf shelf) {
    Fact[] batch =
        IntStream.range(0, 1_000).mapToObj(id -> request("grow", id)).toArray(Fact[]::new);
    assertEquals(
        StepException.Limit.MEMORY,
        assertThrows(StepException.class, () -> shelf.step(batch)).limit());
  }

  /** Copies, recovers and deletes more rows than the limit, each in one step. */
  private static void bulk(Shelf shelf) throws MalformedFrameException {
    for (int from = 0; from < 1_200_000; from += 100_000) {
      shelf.step(request("fill", 0, from, from + 99_999));
    }
    shelf.step(request("move", 0));
    shelf.restart();
    assertEquals(List.of("(1, 1200000)"), shelf.step(request("size", 1)));
    shelf.step(request("clear", 0));
    assertEquals(0, shelf.node.stateBytes());
  }

  /** A durable node whose logged changes are discarded. */
  private static final class Shelf {
    private final Placement placement = TwinNode.placement(PROGRAM);
    private final List<LoggedRelation> relations =
        WalSchema.of(placement, placement.nodes().getFirst(), "").relations();
    private final ChangeBuffer changes = new ChangeBuffer();
    private CompiledNode node = compile();

    Shelf() {
      var _ = node.keep(relations, 0, changes);
      step();
    }

    private CompiledNode compile() {
      return CompiledNode.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD);
    }

    void restart() throws MalformedFrameException {
      CompiledNode next = compile();
      node.handOut(next.keep(relations, 0, changes));
      node = next;
      step();
    }

    List<String> step(Fact... arrivals) {
      CompiledNode.Result result = node.step(List.of(arrivals), StepBatch.EMPTY);
      changes.clear();
      return result.sends().stream().map(message -> message.row().toString()).toList();
    }
  }
}
