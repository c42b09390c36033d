package dev.dedalus.advice.edit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.Tested;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateEditsTest {
  private static final String HEAD =
      "program p; request ask(id: int, k: string) -> told; reply told(id: int, n: int);\n";
  private static final String COUNTER =
      HEAD
          + """
          component c {
            table last(n: int) init (0) keep max(n);
            last(n + 1) :+ ask(_, _, _), last(n).
            told@c(id, n) :~ ask(c, id, _), last(n).
          }
          """;

  @Test
  void changesOnlyTheComparisonOfTheCountAndKeepsItsDirection() {
    CandidateEdit program =
        Edits.start(
            HEAD
                + """
                component c {
                  table seen(id: int, k: string);
                  seen(id, k) :- ask(_, id, k), id < 100.
                  size(k, count(id)) :- seen(id, k).
                  told@c(id, n) :~ ask(c, id, k), size(k, n), 3 == n, k != "", id == 7.
                }
                """);

    assertEquals(
        List.of("told@c(id, n) :~ ask(c, id, k), size(k, n), n >= 3, k != \"\", id == 7."),
        Edits.lines(program, CountsAtLeast.of(program, "c").orElseThrow()));
  }

  @Test
  void keysEachOfSeveralTimersAndThoseAfterUntil() {
    CandidateEdit program =
        Edits.start(
            HEAD
                + """
                component c {
                  timer soon every 1s;
                  timer later every 2s;
                  table recent(k: string) until soon();
                  recent(k) :- ask(_, _, k).
                  known(k) :+ ask(_, _, k).
                  known(k) :+ known(k), !later().
                  told@c(id, 1) :~ ask(c, id, k), recent(k), known(k).
                }
                """);

    assertEquals(
        List.of(
            "timer soon(k) 1s after recent(k);",
            "timer later(k) 2s after known(k);",
            "table recent(k: string) until soon(k);",
            "known(k) :+ known(k), !later(k)."),
        Edits.lines(program, CandidateEdits.of(program, "c").getFirst()));
  }

  /** A timer that waited for the register's rows would never fire for a key that is busy. */
  @Test
  void gossipsOneMessageForEachKeyOnATimerThatWritesDoNotRestart() {
    CandidateEdit program =
        Edits.start(
            HEAD
                + """
                channel state(from: node | name: string, n: int);
                component c {
                  timer round every 1s;
                  table top(k: string, n: int) key (k) keep max(n);
                  top(k, id) :- ask(_, id, k).
                  top(k, n) :- state(_ | k, n).
                  state@p(me | k, n) :~ round(), top(k, n), c(p), self(me).
                  told@c(id, n) :~ ask(c, id, k), top(k, n).
                }
                """);

    assertEquals(
        List.of(
            "channel state(from: node, name: string | n: int);",
            "timer round(k) 1s after round_keys(k);",
            "round_keys(k) :- top(k, _).",
            "top(k, n) :- state(_, k | n).",
            "state@p(me, k | n) :~ round(k), top(k, n), c(p), self(me)."),
        Edits.lines(program, CandidateEdits.of(program, "c").getFirst()));
  }

  @Test
  void doesNotCopyInitialRowsThatCouldComeBack() {
    assertEquals(
        List.of("keep `last` for each `k`", "declare `sharded by k`"),
        Edits.summaries(CandidateEdits.of(Edits.start(COUNTER), "c")));
    String deleting = COUNTER.replace("keep max(n);", "until ask(_, _, _);");

    assertEquals(
        List.of("declare `sharded by k`"),
        Edits.summaries(CandidateEdits.of(Edits.start(deleting), "c")));
  }

  @Test
  void doesNotKeepACounterForEachPayload() {
    assertEquals(
        List.of(), CandidateEdits.of(Edits.start(COUNTER.replace("k: string", "k: bytes")), "c"));
  }

  @Test
  void editsAnIncludedFileWithItsOwnNames() {
    IncludedText file =
        new IncludedText(
            "limit.ded",
            "table seen(id: int);\nsize(count(id)) :- seen(id).\nfull() :- size(n), n == 3.");
    String text =
        HEAD
            + "component c { include \"limit.ded\" as l; l::seen(id) :- ask(_, id, _)."
            + " told@c(id, 0) :~ ask(c, id, _), l::full(). }";
    CandidateEdit program = Edits.start(text, (_, _) -> new IncludedTexts.Present(file));

    assertEquals(
        List.of("full() :- size(n), n >= 3."),
        Edits.lines(program, CountsAtLeast.of(program, "c").orElseThrow()));
  }

  @Test
  void leavesTheLibraryAlone() {
    IncludedText file =
        new IncludedText(
            "library:lib/limit.ded",
            "table seen(id: int); size(count(id)) :- seen(id). full() :- size(n), n == 3.");
    String text =
        HEAD
            + "component c { include \"lib/limit.ded\" as l; l::seen(id) :-"
            + " ask(_, id, _). told@c(id, 0) :~ ask(c, id, _), l::full(). }";
    assertEquals(
        Optional.empty(),
        CountsAtLeast.of(Edits.start(text, (_, _) -> new IncludedTexts.Present(file)), "c"));
  }

  @Test
  void keepsCommentsNotationAndLineEnds() {
    String before =
        HEAD
            + """
            component c {
              table last(n: int) keep max(n) key ()  # the newest
              table seen(id: int);
              seen{id}       :+ ask{id}.
              last{n: (n + 1)} :+ ask{id}, /* only once */ notin seen{id},  // why
                                  last{n else 0}.
              told@c{id, n} :~ ask(c,id,_), last(n else 0)
            }
            test t { ask(1, "a"); never low(n) :- ever::c::last(_, n), n < 0. }
            """;
    String after =
        HEAD
            + """
            component c {
              table last(n: int, k: string) key (k) keep max(n);  # the newest
              table seen(id: int, k: string);
              seen{id, k}    :+ ask{id, k}.
              last{n: (n + 1), k} :+ ask{id, k}, /* only once */ notin seen{id, k},  // why
                                  last{n else 0, k}.
              told@c{id, n} :~ ask(c,id, k), last(n else 0, k)
            }
            test t { ask(1, "a"); never low(n) :- ever::c::last(_, n, _), n < 0. }
            """;
    CandidateEdit edit =
        CandidateEdits.of(Edits.start(before.replace("\n", "\r\n")), "c").getFirst();
    assertEquals(after.replace("\n", "\r\n"), edit.source().text());
  }

  @Test
  void doesNotGiveOneLockToTwoTransactions() {
    CandidateEdit start = Edits.start(Tested.resource("/dev/dedalus/advice/lock.ded"));
    List<CandidateEdit> edits = CandidateEdits.of(start, "cohort");
    assertTrue(edits.getFirst().summary().startsWith("carry `key`"), edits.getFirst().summary());
    for (CandidateEdit edit : edits) {
      assertTrue(
          edit.source()
              .text()
              .contains("grant(k, min(t))     :- can_commit(t, k, _), !lock(_, k, _)."),
          edit.summary());
      assertFalse(edit.summary().contains("value"), edit.summary());
    }
  }

  @Test
  void doesNotSeparateTheIncomeOfAnAccountFromItsSpending() {
    CandidateEdit start = Edits.start(Tested.resource("/dev/dedalus/advice/transfers.ded"));
    assertEquals(List.of(), Edits.summaries(CandidateEdits.of(start, "bank")));
  }

  @Test
  void aCounterForEachKeyTakesTheKeyToEveryReaderOfItsNumbers() throws IOException {
    String text =
        CandidateEdits.of(Edits.corpus("threepc"), "coordinator").getFirst().source().text();
    assertTrue(text.contains("table counter(n: int, key: string)"), text);
    assertTrue(
        text.contains("table precommitted(txn: int, key: string) until end(txn, _, key);"), text);
  }

  @Test
  void aResponderPassesTheKeyOnAndKeepsItsCounter() throws IOException {
    String text =
        CandidateEdits.of(Edits.corpus("percolator"), "worker").getFirst().source().text();
    assertTrue(text.contains("channel end_at(start: int, ts: int, id: int, c: client);"), text);
    assertTrue(text.contains("ends(w, s, index(), id, c)"), text);
    assertTrue(text.contains("table time(ts: int) init (1)"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "bracha, peer, 1",
    "threepc, coordinator, 1",
    "bpaxos, leader, 0",
    "scalog, storage, 0",
    "mencius, server, 0"
  })
  void movesACounterOnlyIfItsNumbersMayHaveGaps(String name, String component, int edits)
      throws IOException {
    assertEquals(edits, SeparateCounter.of(Edits.corpus(name), component).size());
  }

  @Test
  void aMovedCounterKeepsItsCommentsItsNodeItsWatermarkAndItsTests() {
    CandidateEdit start =
        Edits.start(
            """
            program p;
            request put(id: int) to any c -> done;
            reply done(id: int, n: int);
            component c[2] keeps last, log {
              // The newest number.
              table last(n: int) init (0) keep max(n);  // never falls
              table log(n: int, owner: node);
              turn(s, id, me, index()) :- put(s, id), self(me).
              last(n + i + 1) :+ turn(_, _, _, i), last(n).
              log(n + i, me) :- turn(_, _, me, i), last(n).
              done@s(id, n + i) :~ turn(s, id, _, i), last(n).
              forget log(n, _) :- last(m), n < m - 100.
            }
            test t { put(1) to c 1; pre(n) :- c::last(_, n), n > 1. }
            """);
    CandidateEdit edit = SeparateCounter.of(start, "c").getFirst();
    String text = edit.source().text();
    for (String expected :
        List.of(
            "to any c_counter -> done;",
            "component c_counter[2] keeps last {\n  // The newest number.\n "
                + " table last(n: int) init (0) keep max(n);  // never falls\n",
            ":- put(s, id), partner(me).",
            "last(n + i + 1) :+ numbered(_, _, _, i, n).",
            "put(1) to c_counter 1; pre(n) :- c_counter::last(_, n)")) {
      assertTrue(text.contains(expected), text);
    }
    assertTrue(edit.differences().getFirst().contains("leave a number unused"));
  }

  @Test
  void stripesOnlyAWatermarkThatNothingButForgetReads() throws IOException {
    CandidateEdit corfu = Edits.corpus("corfu");
    assertEquals(
        List.of(
            "table highest(position: int, stripe: int) keep max(position);",
            "highest(p, p % 64) :- valid(_, p, _).",
            "forget page(p, _)  :- highest(h, p % 64), p < h - window."),
        Edits.lines(corfu, StripedWatermark.of(corfu, "unit").getFirst()));
    assertEquals(List.of(), StripedWatermark.of(Edits.corpus("vr"), "replica"));
  }

  @Test
  void stripesAndInstancesWithDurableStateAreDifferences() throws IOException {
    CandidateEdit corfu = Edits.corpus("corfu");
    assertTrue(differences(StripedWatermark.of(corfu, "unit")).contains("keeps its rows"));
    assertEquals("", differences(MoreInstances.of(corfu, "gateway")));
    CandidateEdit sellers =
        Edits.start(
            COUNTER
                .replace(") -> told", ") to any c -> told")
                .replace("component c", "component c[2]"));
    assertTrue(differences(MoreInstances.of(sellers, "c")).contains("its own `last`"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | told@c(id, 0) :~ drawn(c, id, _, n).
          true  | told@c(id, n % 100 / 99) :~ drawn(c, id, _, n).
          true  | told@c(id, 1) :~ drawn(c, id, _, n), n % 100 == 99.
          true  | told@c(id, 1) :~ drawn(c, id, _, n), hash(n) == 7.
          true  | told@c(id, h) :~ drawn(c, id, _, n), hash(n, h).
          """)
  void aCounterIsVisibleThroughValuesThatAreComputedFromIt(boolean isVisible, String reply) {
    ValueFlow flow =
        new ValueFlow(
            Edits.start(
                    HEAD
                        + """
                        function hash(v: int) -> (h: int) pure;
                        component c {
                          table last(n: int) init (0) keep max(n);
                          drawn(c, id, k, n) :- ask(c, id, k), last(n).
                          last(n + 1) :+ drawn(_, _, _, n).
                        """
                        + reply
                        + "}")
                .program());
    assertEquals(isVisible, flow.reachesClients(flow.column("c", "last", 0)));
  }

  private static String differences(List<CandidateEdit> edits) {
    return String.join(" ", edits.getFirst().changes().getLast().differences());
  }

  @Test
  void addsInstancesOnlyWhereNoQuorumDependsOnThem() throws IOException {
    CandidateEdit corfu = Edits.corpus("corfu");
    assertEquals(
        List.of("run 4 instances of `gateway`"),
        Edits.summaries(MoreInstances.of(corfu, "gateway")));
    assertEquals(
        List.of("program corfu(pairs: int = 4 in 1..8, window: int = 20000);"),
        Edits.lines(corfu, MoreInstances.of(corfu, "unit").getFirst()));
    assertEquals(List.of(), MoreInstances.of(corfu, "sequencer"));
    assertEquals(List.of(), MoreInstances.of(Edits.corpus("caspaxos"), "proposer"));
    assertEquals(
        List.of(),
        MoreInstances.of(Edits.start(Tested.resource("/dev/dedalus/advice/likes.ded")), "replica"));
  }

  @Test
  void onlyShardsALargeProgram() {
    String rules =
        IntStream.range(0, CandidateEdits.RULES_MAX)
            .mapToObj(i -> "told@c(id, %d) :~ ask(c, id, _).".formatted(i))
            .collect(Collectors.joining("\n"));
    assertEquals(
        List.of("declare `sharded by k`"),
        Edits.summaries(CandidateEdits.of(Edits.start(COUNTER.replace("}", rules + "}")), "c")));
  }

  /** {@code dedalus check} enumerates edits too, so no valid program may make that fail. */
  @Test
  @Tag("slow-tune")
  void noEditOfAnyProgramOfTheOptimizerChangesItsInterface() throws IOException {
    List<Path> files;
    try (Stream<Path> sources = Files.walk(Path.of(".."))) {
      files =
          sources
              .filter(
                  file -> file.toString().endsWith(".ded") && !file.toString().contains("/target/"))
              .sorted()
              .toList();
    }
    int edits = 0;
    for (Path file : files) {
      Optional<CheckedProgram> valid =
          Parser.parse("p", Files.readString(file))
              .program()
              .flatMap(parsed -> Checker.check(parsed, Map.of(), new LibraryFiles()).program());
      if (valid.isPresent()) {
        CandidateEdit start = CandidateEdit.of(valid.get(), ProgramTexts.of(valid.get()));
        for (Component component : valid.get().components()) {
          for (CandidateEdit edit :
              assertDoesNotThrow(
                  () -> CandidateEdits.of(start, component.name()), file.toString())) {

            assertEquals(clientMessages(start), clientMessages(edit), file + ": " + edit.summary());
            edits++;
          }
        }
      }
    }
    assertTrue(edits >= 40, "only " + edits + " edits");
  }

  private static List<Relation> clientMessages(CandidateEdit edit) {
    return edit.program().globals().values().stream()
        .filter(one -> one.kind() == Relation.Kind.REQUEST || one.kind() == Relation.Kind.REPLY)
        .toList();
  }

  @Test
  void aCounterMovesUnlessItsOwnRoleOrdersTheNumbers() throws IOException {
    String ramp = Files.readString(Path.of("../corpus/ramp.ded"));
    assertEquals(1, SeparateCounter.of(Edits.start(ramp), "proxy").size());
    String ordered =
        ramp.replace("table staged(", "oldest(min(t)) :- writing(t, _, _, _, _). table staged(");
    assertEquals(List.of(), SeparateCounter.of(Edits.start(ordered), "proxy"));
  }
}
