package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.WatermarkRun.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Placement;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every step also passes through the certificate checker, which must agree. */
class WatermarkPartitioningTest {
  private static final String PROGRAM =
      """
      program pages(window: int = 2);
      const slack = -1;
      request put(id: int, k: int, p: int);
      request mark(id: int, k: int, p: int);
      request get(id: int, k: int, p: int);
      reply found(id: int, k: int, p: int);
      component unit {
        table page(k: int, p: int);
        table marked(k: int, p: int);
        page(k, p) :- put(_, _, k, p).
        marked(k, p) :- mark(_, _, k, p).
        found@c(id, k, p) :~ get(c, id, k, p), page(k, p).
        RULES
      }
      """;
  private static final String TABLE = "table top(h: int) keep max(h); ";
  private static final String FEED = "top(p) :- put(_, _, _, p). ";
  private static final String FORGET = "forget page(_, p) :- top(h), p < h - 2. ";
  private static final String PER_KEY =
      "table last(k: int, h: int) keep max(h); last(k, p) :- put(_, _, k, p). ";
  private static final String WITH_PAYLOAD =
      "table top(h: int, k: int) key () keep max(h); top(p, k) :- put(_, _, k, p). ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "top(h), p < h - 2",
        "top(h), p <= h",
        "h - window > p, top(h)",
        "top(h), h >= p + window",
        "top(h), p < h - 0",
        "top(h), p < h - (2 * window + slack) - 1",
        "top(h), p / 2 < h / 2 - 1",
        "top(h), cut = h - window, p < cut",
        "top(h), p < min(h - 2, 3)",
        "top(h), p < max(h - 2, k)",
        "top(h), h > 3, p < h - 2, k != 1",
        "top(h), p < h, marked(k, p)",
        "top(h), p < h, !marked(k, p)",
        "top(h), p < h, get(_, _, k, p)",
        "top(_), p < 0",
        "top(h), top(g), p < min(h, g - 1)"
      })
  void acceptsBoundsThatRiseWithTheWatermark(String body) {
    assertRefines(trial(TABLE + FEED + "forget page(k, p) :- " + body + ".").apply(by("p")));
  }

  /** Each of these loses a row that the unsplit node must keep. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "top(h), p > h - 2",
        "top(h), p == h",
        "top(p)",
        "top(1)",
        "top(h), p < h, h < 5",
        "top(h), p < h, h != 14",
        "top(h), p < h + 1",
        "top(h), p < h - slack",
        "top(h), k < h - p",
        "top(h), h - p > 2",
        "top(h), p < h * 2",
        "top(h), p < h % 4",
        "top(h), p < h / slack",
        "top(h), p < 5 - h",
        "top(h), p = h - 0",
        "top(h), cut = h + 1, p < cut",
        "top(h), cut = h, p >= cut",
        "top(h), h in 0..3"
      })
  void refusesOtherBounds(String body) {
    assertNeeded("bound", TABLE + FEED + "forget page(k, p) :- " + body + ".");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE + FEED + "forget marked(_, _) :- !top(_).",
        TABLE + FEED + "forget marked(_, p) :- top(h else 5), p < h.",
        WITH_PAYLOAD + "forget page(k, p) :- top(h, k), p < h.",
        PER_KEY + "forget page(_, _) :- last(h, h).",
        TABLE + FEED + PER_KEY + "forget page(k, _) :- top(h), last(k, g), h <= g."
      })
  void refusesOtherMatches(String rules) {
    assertNeeded("bound", rules);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE + FEED + FORGET + "found@c(id, k, h) :~ get(c, id, k, _), top(h).",
        TABLE + FEED + "forget page(_, p) :- new top(h), p <= h.",
        TABLE + FORGET + "top(min(p)) :- page(_, p).",
        TABLE + FORGET + "top(sum(p)) :- page(_, p).",
        "table top(h: int) keep min(h); " + FEED + "forget page(_, p) :- top(h), p <= h."
      })
  void refusesOtherUsesOfTheRegister(String rules) {
    assertNeeded("watermark", rules);
  }

  @Test
  void refusesARegisterThatIsForgotten() {
    assertEquals(
        "watermark: top(h)",
        trial(TABLE + FEED + FORGET + "forget top(h) :- mark(_, _, _, h).").refusal(by("p")));
  }

  @Test
  void refusesAPositionThatTheRuntimeReads() {
    assertEquals(
        "`top` belongs to a component with `log` declarations, whose positions must be exact",
        trial(TABLE + FEED + FORGET + "log start page;").refusalMessage(by("p")));
  }

  @Test
  void feedsAndFurtherConditionsAgreeOnTheKey() {
    assertNeeded("S4", TABLE + FORGET + "top(p) :- put(_, _, k, p), !marked(k, _).");
    assertNeeded("S4", TABLE + FEED + "forget page(k, p) :- top(h), p < h, !marked(k, _).");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "table top(h: int) init (3) keep max(h); " + FEED + FORGET,
        TABLE + FORGET + "top(p) :+ put(_, _, _, p).",
        TABLE + FORGET + "top(max(p)) :- page(_, p).",
        TABLE + FORGET + "top(p) :- new page(_, p).",
        TABLE + FORGET + "top(p) :- mark(_, _, k, p), page(k, p).",
        TABLE + FEED + FORGET + "top(p) :- get(_, _, _, p). forget marked(_, p) :- top(h), p < h.",
        TABLE + FEED + FORGET + "forget page(k, p) :- marked(k, p).",
        TABLE + "top(p - window) :- put(_, _, _, p). forget page(_, p) :- top(h), p < h.",
        PER_KEY + "forget page(k, p) :- last(k, h), p < h - window.",
        TABLE + FEED + PER_KEY + "forget page(k, p) :- top(g), last(k, h), p < h, p < g - 2.",
        WITH_PAYLOAD + "forget page(_, p) :- top(h, _), p < h.",
        "table top(h: (int, int)) keep max(h); top((k, p)) :- put(_, _, k, p). "
            + "forget page(k, p) :- top(h), (k, p) < h."
      })
  void acceptsTheUsualRegistersAndFeeds(String rules) {
    assertRefines(trial(rules).apply(by("p")));
  }

  @Test
  void guardsASubtractionAgainstWrapping() {
    String rules = TABLE + FEED + FORGET + "forget marked(_, p) :- top(h), p < h - 1.";
    assertEquals(
        List.of("forget 1: h >= -9223372036854775806", "forget 2: h >= -9223372036854775807"),
        trial(rules).apply(by("p")).claims().get("guards"));
    assertRefines(trial(rules).apply(by("p")));
    assertRefines(trial(rules).wrapping().apply(by("p")));
    assertTrue(new WatermarkRun(careless(rules, "p")).difference().isPresent());
  }

  @Test
  void anUpdateAccompaniesTheRowsOfTheNextTickButNotThoseOfALaterArrival() {
    String rules = TABLE + FEED + FORGET;
    assertRefines(
        trial(rules + "next(k, p - 1) :+ put(_, _, k, p). page(k, p) :- next(k, p).")
            .apply(by("k")));
    String later =
        "table log(k: int, p: int); log(k, p) :- mark(_, _, k, p), page(k, _). "
            + "forget log(k, p) :- top(h), p < h.";
    RewriteTrial trial = trial(rules + later);
    assertEquals(
        "progress: log(k, p)",
        trial.refusal(new WatermarkPartitioning().complete(trial.placement(), by("k"))));
  }

  @Test
  void aRegisterThatHasTheKeyIsPartitioned() {
    RewriteTrial trial =
        trial(TABLE + FEED + PER_KEY + "forget page(k, p) :- top(g), last(k, h), p < h, p < g.")
            .apply(by("k"));
    assertEquals(List.of("top"), trial.claims().get("watermarks"));
    assertRefines(trial);
  }

  @ParameterizedTest
  @ValueSource(strings = {"keeps page", "keeps top", "keeps nothing"})
  void theRegisterAndTheRowsNeedNotBothBeDurable(String keeps) {
    assertRefines(trial(keeps, TABLE + FEED + FORGET).apply(by("p")));
  }

  @Test
  void aFirstStepMayNotRaiseADurableWatermarkFromVolatileRows() {
    String rules =
        TABLE
            + FORGET
            + "table seed(p: int) init (7); page(0, p) :- seed(p). top(p) :- page(_, p).";
    Step complete = new WatermarkPartitioning().complete(trial(rules).placement(), by("p"));
    assertEquals("first-step: top(p)", trial("keeps top", rules).refusal(complete));
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "p"})
  void partitionsRetainAboutOneWindow(String key) {
    WatermarkRun run = started(trial(TABLE + FEED + FORGET).apply(by(key)).placement());
    IntStream.range(0, 200)
        .forEach(p -> assertTrue(run.deliver(List.of(request("put", p % 7, p)))));
    assertTrue(run.rows("page").size() <= 3 * 3, run.rows("page")::toString);
  }

  @Test
  void refusesABoundThatWouldTrimOnlyOnePartition() {
    String rules = TABLE + FORGET + "top(p) :- mark(_, _, _, p).";
    assertEquals("progress: mark(_, _, _, p)", trial(rules).refusal(by("p")));
    WatermarkRun run = started(careless(rules, "p"));
    IntStream.range(0, 90).forEach(p -> assertTrue(run.deliver(List.of(request("put", 0, p)))));
    assertTrue(run.deliver(List.of(request("mark", 0, 1000))));
    assertTrue(run.rows("page").size() > 45);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "top(p) :- put(_, _, 0, p).",
        "top(p) :- put(_, _, k, p), k < 1.",
        "top(p) :- get(_, _, _, p).",
        "top(p) :- get(_, _, _, p). top(0) :- put(_, _, _, _)."
      })
  void refusesAPartitionThatCouldGrowWithoutUpdates(String feed) {
    String rules = TABLE + FORGET + feed;
    assertTrue(trial(rules).refusal(by("k")).startsWith("progress: "));
    WatermarkRun run = started(careless(rules, "k"));
    int other =
        IntStream.range(1, 99)
            .filter(k -> run.partition(request("put", k, 0)) != run.partition(request("put", 0, 0)))
            .findFirst()
            .orElseThrow();
    for (int p = 0; p < 50; p++) {
      assertTrue(
          run.deliver(
              List.of(request("put", 0, p), request("get", 0, p), request("put", other, p))));
    }
    assertEquals(50 + 3, run.rows("page").size());
  }

  @Test
  void aPartWithoutAWatermarkNeedsAnotherStep() {
    assertTrue(trial("").refusalMessage(by("p")).endsWith("use co-hash-partitioning"));
  }

  private static WatermarkRun started(Placement placement) {
    WatermarkRun run = new WatermarkRun(placement);
    assertTrue(run.start());
    return run;
  }

  private static void assertRefines(RewriteTrial trial) {
    WatermarkRun run = new WatermarkRun(trial.placement());
    assertEquals(Optional.empty(), run.difference());
    assertTrue(run.hasForgotten());
  }

  private static void assertNeeded(String condition, String rules) {
    RewriteTrial trial = trial(rules);
    assertEquals(condition, trial.refusal(by("p")).split(":", 2)[0]);
    assertEquals(condition, Certificates.assertRejected(List.of(), trial.placement(), by("p")));
    Placement careless = careless(rules, "p");
    assertTrue(new WatermarkRun(careless).difference().isPresent(), "the refusal is not needed");
  }

  /** Partitions the rules as they are. They wrap, because a proof must hold in both modes. */
  private static Placement careless(String rules, String key) {
    Placement base = trial(rules).wrapping().placement();
    Distribution keys =
        trial(TABLE + FEED + FORGET).apply(by(key)).placement().part("unit").distribution();
    return Partitions.of(base, base.part("unit"), by(key), keys);
  }

  private static Step by(String column) {
    SortedMap<String, List<String>> keys = new TreeMap<>();
    Stream.of("put", "mark", "get", "page", "marked")
        .forEach(name -> keys.put(name, List.of(column)));
    return Step.partitioning("watermark-partitioning", "unit", keys, 3);
  }

  private static RewriteTrial trial(String rules) {
    return trial("", rules);
  }

  private static RewriteTrial trial(String keeps, String rules) {
    return RewriteTrial.of(
        PROGRAM.replace("RULES", rules).replace("unit {", "unit " + keeps + " {"));
  }
}
