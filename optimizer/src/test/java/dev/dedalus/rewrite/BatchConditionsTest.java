package dev.dedalus.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.equivalence.CarelessRewrites;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.Half;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clauses of the condition {@code batch}, which the checker judges too. */
public class BatchConditionsTest {
  private static final Step KEYED =
      Step.moving("keyed-decoupling", "store", List.of("r1"), "front");
  private static final Step ACKNOWLEDGED =
      Step.moving("asymmetric-decoupling", "store", List.of("r1"), "front");

  /** The event {@code mark} crosses the gate. The rules should derive {@code out}. */
  private static RewriteTrial store(String declarations, String keeps, String rules) {
    return RewriteTrial.of(
        """
        program p;
        const width = 4;
        function hash(k: int) -> (h: int) pure;
        %s
        request go(id: int, k: int) -> done;
        request put(id: int, k: int, v: int) -> done;
        reply done(id: int, n: int);
        component store %s {
          mark(k) :- go(_, _, k).
          table item(k: int, v: int);
          item(k, v)    :- put(_, _, k, v).
          done@c(id, v) :~ put(c, id, k, _), out(k, v), !mark(k).
          %s
        }
        """
            .formatted(declarations, keeps, rules));
  }

  private static RewriteTrial unlogged(String rules) {
    return store("", "keeps item", rules);
  }

  private static RewriteTrial logged(String rules) {
    return store("", "", "table out(k: int, v: int);" + rules);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(k, v) :- mark(k), v in k * width..k * width + width - 1.",
        "out(k, v) :- mark(k), v in 0..2 * width.",
        "out(k, v) :- mark(k), v in 1..1000000.",
        "out(k, v + w) :- mark(k), v in 1..1000, w in 1..1000.",
        "out(k, v) :- put(_, _, k, n), v in 0..n.",
        "out(k, v) :- item(k, n), v in 0..n.",
        // Cycles that only copy values.
        "out(k, k) :- mark(k). out(k, w) :- out(k, v), item(v, w).",
        "out(k, hash(k)) :- mark(k). out(v, 0) :- out(_, v).",
        "table out(k: int, v: int) key (k) keep max(v); out(k, k + 1) :- mark(k).",
        // Relations that shrink.
        "table out(k: int, v: int) until full(k); out(k, k) :- mark(k). full(k) :- out(k, v), v > 3.",
        // Relations that grow.
        "table out(k: int, v: int); out(k, v) :+ mark(k), item(k, v), !out(k, _).",
        "table out(k: int, v: int) until mark(k); out(k, v) :+ item(k, v), !out(k, _), !mark(k).",
        """
        table out(k: int, v: int) until mark(k);
        out(k, v)  :+ next(v, k).
        next(w, j) :- item(j, w), !out(j, _), !mark(j).
        next(w, j) :- put(_, _, j, w).
        """
      })
  void theseBatchesEnd(String rules) {
    unlogged(rules).apply(KEYED);
    unlogged(rules).apply(ACKNOWLEDGED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(k, v) :- mark(k), v in 0..k.",
        "out(k, v) :- mark(k), v in 0..1000000.",
        // The lower bound can wrap.
        "out(k, v) :- mark(k), v in k + 1..k.",
        "out(k, v + w) :- mark(k), v in 0..1000, w in 1..1000.",
        "out(k, v) :- item(k, n), !mark(k), v in 0..n.",
        "out(k, v) :- item(k, v). forget item(k, v) :- mark(k), v in 0..k.",
        // Cycles that compute values.
        "out(k, 0) :- mark(k). out(k, v + 1) :- out(k, v), v < k.",
        "out(k, 0) :- mark(k). out(k, w) :- out(k, v), hash(v, w).",
        "table out(k: int, v: int) key (k) keep max(v); out(k, v + 1) :+ mark(k), out(k, v).",
        // Relations that can both gain and lose rows.
        "table on(k: int); on(k) :- mark(k). out(k, 0) :+ on(k), !out(k, 0).",
        "out(k, 0) :+ mark(k). out(v, k) :+ out(k, v).",
        "table out(k: int, v: int) until on(k); table on(k: int); on(k) :- mark(k). out(k, 0) :+ on(k), !out(k, _).",
        "table out(k: int, v: int) until mark(k); out(k, v) :+ item(k, v), !out(k, _), !mark(v).",
        "table out(k: int, v: int) until full(k); full(k) :- out(k, _). out(k, v) :+ item(k, v), !mark(k), !full(k).",
        """
        table out(k: int, v: int) until mark(k);
        out(k, v)  :+ next(v, k).
        next(w, j) :- item(j, w), !out(j, _), !mark(j).
        next(w, j) :- item(w, j), !out(j, _).
        """
      })
  void theseBatchesMayFail(String rules) {
    assertEquals("batch", unlogged(rules).refusedCondition(KEYED));
    assertEquals("batch", unlogged(rules).ephemeral().refusedCondition(KEYED));
    assertEquals("batch", unlogged(rules).refusedCondition(ACKNOWLEDGED));
    unlogged(rules).ephemeral().apply(ACKNOWLEDGED);
  }

  /** No rule of the large range reads the gate, but the batch's step fails in it. */
  @Test
  void aBatchReachesTheReadersOfForgottenRows() {
    RewriteTrial trial =
        unlogged(
            """
            table guard(k: int) init (5000000);
            table limit(k: int) init (5000000);
            forget guard(k) :- mark(k).
            open(k)   :- limit(k), !guard(k).
            out(k, v) :- open(k), v in 0..k.
            """);
    assertEquals("batch: out(k, v)", trial.refusal(KEYED));

    SimulatedNetwork network =
        new SimulatedNetwork(
            CarelessRewrites.apply(trial.placement(), KEYED).orElseThrow(),
            SimulationSettings.of(1));
    // The simulator forgets the row after a random one of these batches.
    assertThrows(
        StepException.class,
        () -> {
          for (int id = 0; id < 100; id++) {
            network.submit(new ClientValue(0, 1), "go", List.of(Value.of(id), Value.of(5_000_000)));
            network.run();
          }
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(k, v) :- mark(k), item(k, v).",
        "out(k, h) :- mark(k), hash(k, j), h = j + 1.",
        "fact weight(1). fact weight(2). out(k, w) :- mark(k), weight(w).",
        "table top(k: int, v: int) key (k) keep max(v); top(k, v) :- item(k, v)."
            + " out(j, v) :- mark(j), k = j / 2, top(k, v).",
        "out(k, count(*)) :- mark(k), item(k, v).",
        "out(k, k) :- mark(k). out(a, b) :- put(_, _, k, _), item(k, a), item(k, b).",
        "out(k, k) :- mark(k). pair(a, b) :- mark(k), item(k, a), item(k, b)."
            + " done@c(id, a) :~ put(c, id, a, b), pair(a, b)."
      })
  void theseReplaysMultiplyNoRows(String rules) {
    assertEquals(
        Set.of("front::mark"), logged(rules).apply(KEYED).placement().gates().getFirst().logged());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(a, b) :- mark(k), item(k, a), item(k, b).",
        "out(k, v) :- mark(k), v in 0..width.",
        "table top(k: int, v: int) key (k) keep max(v); top(k, v) :- item(k, v). out(k, v) :- mark(k), top(_, v).",
        "out(k, count(*)) :- mark(k), item(k, a), item(k, b), a < b."
      })
  void theseReplaysMayMultiplyRows(String rules) {
    assertEquals("batch", logged(rules).refusedCondition(KEYED));
    logged(rules).ephemeral().apply(KEYED);
  }

  /** Functions are installed on the class path, so this needs another class loader. */
  @Test
  void aBatchCallsNoCustomFunction(@TempDir Path folder)
      throws IOException, ReflectiveOperationException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(ProgramFunction.class.getName()), Half.class.getName());
    List<URL> path = new ArrayList<>(List.of(folder.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertEquals(
          List.of("batch", "batch"),
          loader.loadClass(getClass().getName()).getMethod("refusalsOfHalf").invoke(null));
    }
  }

  /**
   * Applies a gate to a guarded call of {@code half}, and returns the refusals of reached calls.
   */
  public static List<String> refusalsOfHalf() {
    String half = "function half(x: int) -> (h: int) pure;";
    store(half, "", "out(k, half(v)) :- put(_, _, k, v), !mark(v).").apply(KEYED);
    return Stream.of("out(k, half(k)) :- mark(k).", "out(k, h) :- mark(k), half(k, h).")
        .map(rules -> store(half, "", rules).refusedCondition(KEYED))
        .toList();
  }
}
