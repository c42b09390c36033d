package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.KeptRelations;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The conditions {@code keeps} and {@code first-step} at gates, which the checker judges too.
 * {@code GateOracleTest} shows that clients can notice violations.
 */
class GateRecoveryTest {
  private static final Step KEYED = upstream("keyed-decoupling");
  private static final Step ACKNOWLEDGED = upstream("asymmetric-decoupling");

  private static Step upstream(String rewrite) {
    return Step.moving(rewrite, "store", List.of("r1", "r2"), "front");
  }

  /** The event {@code mark} and the table {@code era} can cross. Further rules begin at r4. */
  private static String text(String keeps, String rules) {
    return """
    program p;
    request go(id: int, k: int) -> done;
    request get(id: int, k: int) -> done;
    reply done(id: int, n: int);
    component store %s {
      table era(k: int);
      mark(k) :- go(_, _, k).
      era(k)  :- go(_, _, k).

      table seen(k: int);
      done@c(id, k) :~ get(c, id, k), seen(k), !mark(k), era(k).
      %s
    }
    """
        .formatted(keeps, rules);
  }

  private static RewriteTrial store(String keeps, String rules) {
    return RewriteTrial.of(text(keeps, rules));
  }

  private static Set<String> logged(RewriteTrial trial) {
    return trial.apply(KEYED).placement().gates().getFirst().logged();
  }

  @Test
  void theAcceptorOfPaxosNeedsNoLog() {
    RewriteTrial trial =
        RewriteTrial.of(ProgramLibrary.text("benchmark/paxos").orElseThrow())
            .apply(
                Step.moving(
                    "asymmetric-decoupling", "acceptor", List.of("r60", "r61", "r62"), "ballots"))
            .apply(Step.partitioning("partial-partitioning", "acceptor", keys("p2a=slot"), 3));
    assertEquals(
        List.of("accepted"),
        KeptRelations.durable(trial.placement(), trial.placement().part("acceptor")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seen(k) :- get(_, _, k), era(k), !mark(k).",
        "seen(k) :- get(_, _, k), incarnation(k).",
        "seen(k) :- get(_, _, k). forget seen(k) :- era(e), k < e.",
        "seen(k) :- get(_, _, k). forget seen(k) :- mark(k).",
        "seen(k) :- get(_, _, k). table recent(k: int); recent(k) :- mark(k).",
        "seen(k) :- asked(k), era(k). asked(k) :+ get(_, _, k)."
      })
  void aBatchThatChangesNoDurableRowNeedsNoLog(String rules) {
    store("keeps era, seen", rules).apply(ACKNOWLEDGED);
    assertEquals(Set.of(), logged(store("keeps era, seen", rules)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seen(k) :- mark(k).",
        "seen(k) :- later(k). later(k) :+ mark(k).",
        "seen(k) :- new marked(k). table marked(k: int); marked(k) :- mark(k).",
        "seen(k) :- get(_, _, k). table marked(k: int) until mark(k); marked(k) :- get(_, _, k)."
      })
  void onlyAKeyedGateLogsEvents(String rules) {
    String keeps = rules.contains("marked") ? "keeps seen, marked" : "keeps seen";
    assertEquals(Set.of("front::mark"), logged(store(keeps, rules)));
    assertEquals("keeps: front::mark(x1)", store(keeps, rules).refusal(ACKNOWLEDGED));
    store(keeps, rules).ephemeral().apply(ACKNOWLEDGED);
  }

  @Test
  void anOrderedGateHasDurableRowsOnlyUpstream() {
    Step ordered = Step.moving("state-machine-decoupling", "store", List.of("r3", "r4"), "back");
    assertEquals(
        "keeps: back::mark(x1)", store("keeps seen", "seen(k) :- mark(k).").refusal(ordered));
    store("keeps era", "seen(k) :- mark(k).").apply(ordered);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "seen(k) :- era(k).                                                 | front::era(x1)",
        "seen(k) :- mark(k), !era(k + 1).                                   | front::era(x1)",
        "seen(k) :- mark(k), armed(). table armed(); armed() :- get(_, _, _). | armed()",
        "seen(k) :- mark(k), !flag(k). flag(k) :+ other(k). other(k) :+ flag(k). other(k) :+ get(_, _, k). | !flag(k)",
        "seen(k) :- new recent(k). table recent(k: int); recent(k) :- mark(k). | recent(k)",
        "seen(k) :- mark(k), life(k). life(n) :- incarnation(n).            | incarnation(n)",
        "seen(k) :- mark(k), !self::failed().                               | !self::failed()",
        "seen(k) :- mark(k), !blank(). recovers from peers as blank; up() :- seen(_), !blank(). | !blank()"
      })
  void durableRowsDependOnNothingThatACrashChanges(String rules, String literal) {
    String clauses = "keeps era, seen" + (rules.contains("up()") ? " ready up" : "");
    assertEquals("keeps: " + literal, store(clauses, rules).refusal(KEYED));
    assertEquals("keeps", store(clauses, rules).refusedCondition(ACKNOWLEDGED));
    store(clauses, rules).ephemeral().apply(KEYED);
  }

  @Test
  void aRepairFromPeersExcludesALoggedGate() {
    String merging = "recovers from peers by merging seen from 1;";
    String logs = "seen(k) :- mark(k).";
    String replicated =
        text("keeps seen", merging + logs)
            .replace("store ", "store[2] ")
            .replace(" -> ", " to any store -> ");
    assertEquals("keeps", RewriteTrial.of(replicated).refusedCondition(KEYED));
    assertEquals(
        Set.of(), logged(RewriteTrial.of(replicated.replace(logs, "seen(k) :- get(_, _, k)."))));

    String copies =
        """
        channel copy(k: int);
        component copies[2] {
          table copied(k: int);
          copied(k) :- copy(k).
          recovers from peers by merging copied from 1 after clearing store;
        }
        """;
    String cleared = text("keeps seen", "recovers from peers;" + logs) + copies;
    assertEquals("keeps", RewriteTrial.of(cleared).refusedCondition(KEYED));
    RewriteTrial.of(cleared.replace(" after clearing store", "")).apply(KEYED);
  }

  /** A replay would separate such an event from the first step that it belongs to. */
  @Test
  void anEventOfTheFirstStepChangesNoDurableRow() {
    String text =
        text("keeps seen", "seen(k) :- mark(k).")
            .replace("mark(k) :- go(_, _, k).", "mark(k) :- new era(k).");
    assertEquals(Set.of("front::mark"), logged(RewriteTrial.of(text)));
    String starting = text.replace("table era(k: int);", "table era(k: int) init (0);");
    assertEquals("first-step", RewriteTrial.of(starting).refusedCondition(KEYED));
    RewriteTrial.of(starting).ephemeral().apply(KEYED);
  }

  @Test
  void theUpstreamPartRepeatsItsFirstStep() {
    String text =
        text("keeps era", "seen(k) :- get(_, _, k).")
            .replace("table era(k: int);", "table era(k: int) init (0); table awake(k: int);")
            .replace(
                "era(k)  :- go(_, _, k).", "era(k + 1) :+ era(k), !awake(_). awake(k) :+ era(k).");
    for (String rewrite : List.of("keyed-decoupling", "asymmetric-decoupling")) {
      Step step = Step.moving(rewrite, "store", List.of("r1", "r2", "r3"), "front");
      assertEquals("first-step", RewriteTrial.of(text).refusedCondition(step));
      RewriteTrial.of(text).ephemeral().apply(step);
    }
  }

  @Test
  void aMessageOfTheFirstBatchDependsOnNoUnsettledRelation() {
    String rules = "seen(k + 1) :- seen(k), k < 3. tell@p(k) :~ seen(k), era(k), peer(p).";
    String peer =
        "channel tell(k: int); component peer { table told(k: int); told(k) :- tell(k). }";
    for (Step step : List.of(KEYED, ACKNOWLEDGED)) {
      assertEquals(
          "first-step: tell@p(k)",
          RewriteTrial.of(text("keeps era, seen", rules) + peer).refusal(step));
      // Without durable rows upstream, the first batch is empty.
      RewriteTrial.of(text("keeps seen", rules) + peer).apply(step);
    }
  }
}
