package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.testing.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms that spare a protocol's author some rules, in the simulator and under the planner. */
class ComponentFormsTest {
  private static final String HEAD =
      """
      program forms;
      request put(id: int, k: int, v: int) -> done;
      reply done(id: int, v: int);
      type q::key = int;
      """;

  /** Runs the tests of a program, which must have no error, unsplit and with two partitions. */
  private static void assertPasses(String text, boolean isPartitionable) {
    CheckResult checked =
        Checker.check(
            Parser.parse("p", text).program().orElseThrow(), Map.of(), new LibraryFiles());
    assertEquals(
        List.of(),
        checked.diagnostics().stream().filter(one -> one.isError() || one.isRefusal()).toList());
    CheckedProgram program = checked.program().orElseThrow();
    List<Placement> placements = new ArrayList<>(List.of(Placement.asWritten(program)));
    if (isPartitionable) {
      Step step = Step.partitioning("co-hash-partitioning", "store", new TreeMap<>(), 2);
      Replay replay =
          assertInstanceOf(Replay.Followed.class, Replay.of(program, List.of(step))).replay();
      Certificates.assertHolds(replay.steps(), replay.placement());
      placements.add(replay.placement());
    }
    assertFalse(Checker.tests(program).isEmpty());
    for (Placement placement : placements) {
      for (ScriptedTest test : Checker.tests(program)) {
        Tested.assertPasses(TestRunner.run(placement, test, 1, 20, _ -> {}));
      }
    }
  }

  @Test
  void rowsWithAKeyAreReplacedUpdatedAndDeleted() {
    assertPasses(
        HEAD
            + """
            request mark(id: int, k: int, note: string) -> done;
            request drop(id: int, k: int) -> done;
            component store {
              include "lib/turns.ded" as q;
              table rows(k: int, v: int, note: string = "") key (k) init (9, 9, "first");
              q::arrives(k, (c, id, "put", v, ""))  :- put(c, id, k, v).
              q::arrives(k, (c, id, "mark", 0, n))  :- mark(c, id, k, n).
              q::arrives(k, (c, id, "drop", 0, "")) :- drop(c, id, k).
              rows{k, v}           :+ q::turn(k, (_, _, "put", v, _)).
              update rows{k, note} :+ q::turn(k, (_, _, "mark", _, note)).
              delete rows{k}       :+ q::turn(k, (_, _, "drop", _, _)).
              done@c(id, v)        :~ q::turn(k, (c, id, _, _, _)), rows{k, v else -1}.
            }
            test t {
              put(1, 1, 10); put(2, 1, 5); mark(3, 1, "a"); mark(4, 2, "b"); put(5, 3, 7); drop(6, 3);
              crash store 0; start store 0; put(7, 9, 8);
              expected(r) :- r in {(1, 5, "a"), (9, 8, "")}.
              pre("missing", k) :- expected((k, v, n)), !store::rows(_, k, v, n).
              pre("extra", k)   :- store::rows(_, k, v, n), !expected((k, v, n)).
              pre("reply", 2)   :- !done(_, 2, 10).
            }
            """,
        true);
  }

  @Test
  void oneOfConcurrentWritesWinsAndBeatsADeletion() {
    assertPasses(
        HEAD
            + """
            component store {
              table rows(k: int, v: int) key (k) init (1, 0);
              rows(k, w)        :+ put(_, _, k, v), w in v..v + 1.
              delete rows(k, _) :+ put(_, _, k, _).
              done@c(id, 0)     :~ put(c, id, _, _).
            }
            test t {
              put(1, 1, 4);
              pre(v) :- store::rows(_, 1, v), v != 4.
              pre(0) :- !store::rows(_, 1, 4).
            }
            """,
        true);
  }

  @Test
  void deleteAndUntilBothEndRows() {
    assertPasses(
        HEAD
            + """
            request drop(id: int, k: int, v: int) -> done;
            component store {
              table pairs(k: int, p: (int, int)) until put(_, _, k, 0);
              pairs(k, (v, v))        :- put(_, _, k, v), v > 0.
              delete pairs(k, (v, _)) :+ drop(_, _, k, v).
              done@c(id, 0) :~ put(c, id, _, _).
              done@c(id, 0) :~ drop(c, id, _, _).
            }
            test t {
              put(1, 1, 1); put(2, 1, 2); put(3, 2, 3); drop(4, 1, 1); put(5, 2, 0);
              pre(k) :- store::pairs(_, k, p), (k, p) != (1, (2, 2)).
              pre(0) :- !store::pairs(_, 1, (2, 2)).
            }
            """,
        true);
  }

  @Test
  void turnsMakeConcurrentAdditionsLinearizable() {
    assertPasses(
        HEAD
            + """
            component store {
              include "lib/turns.ded" as q;
              table sums(k: int, v: int) key (k);
              q::arrives(k, (c, id, v)) :- put(c, id, k, v).
              sums(k, old + v)          :+ q::turn(k, (_, _, v)), sums(k, old else 0).
              done@c(id, old + v)       :~ q::turn(k, (c, id, v)), sums(k, old else 0).
            }
            test t {
              clients 4 send 3 once of put(1, 1), put(1, 2), put(2, 1);
              linearizable {
                table sums(k: int, v: int) key (k) keep max(v);
                sums(k, old + v)    :+ put(_, _, k, v), sums(k, old else 0).
                done@c(id, old + v) :~ put(c, id, k, v), sums(k, old else 0).
              }
            }
            """,
        true);
  }

  @Test
  void numbersHaveNoGapAndNoRepeat() {
    assertPasses(
        HEAD
            + """
            component store {
              include "lib/numbering.ded" as q;
              q::arrives(k, (c, id)) :- put(c, id, k, _).
              done@c(id, n)          :~ q::numbered(_, n, (c, id)).
            }
            test t {
              clients 4 send 3 once of put(1, 0), put(2, 0);
              linearizable {
                table counts(k: int, n: int) key (k) keep max(n);
                counts(k, n + 1)  :+ put(_, _, k, _), counts(k, n else 0).
                done@c(id, n + 1) :~ put(c, id, k, _), counts(k, n else 0).
              }
            }
            """,
        true);
  }

  @Test
  void earlyAndRepeatedEventsAreAppliedInOrder() {
    assertPasses(
        HEAD
            + """
            component store {
              include "lib/in-order.ded" as q;
              table digits(k: int, n: int) key (k);
              q::arrives(k, n, n)   :- put(_, _, k, n).
              digits(k, 10 * m + x) :+ q::next(k, _, x), digits(k, m else 0).
              done@c(id, 0)         :~ put(c, id, _, _).
            }
            test t {
              @1 put(1, 1, 3); @1 put(2, 1, 2); @1 put(3, 1, 1); @1 put(4, 1, 2); @1 put(5, 1, 5); @1 put(6, 2, 1);
              pre(k) :- store::digits(_, k, n), (k, n) notin {(1, 123), (2, 1)}.
              pre(0) :- !store::digits(_, 1, 123).
              pre(n) :- store::q::early(_, _, n, _), n != 5.
            }
            """,
        true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "keeps starts"})
  void theStartIsAnEventInEachIncarnation(String keeps) {
    assertPasses(
        HEAD
            + """
            component store %s {
              table starts(n: int) init (0) keep max(n);
              starts(n + 1) :+ self::started(), starts(n).
              done@c(id, n) :~ put(c, id, _, _), starts(n).
            }
            test t {
              put(1, 0, 0); put(2, 0, 0); crash store 0; start store 0; put(3, 0, 0);
              pre(id) :- (id, n) in {(1, 1), (2, 1), (3, 2)}, !done(_, id, n).
            }
            """
                .formatted(keeps),
        false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"craq", "hermes", "percolator", "scalog"})
  @Tag("slow-explore")
  void aCorpusProtocolNeedsNoRetriesOfItsOwn(String name) throws IOException {
    String text = Files.readString(Path.of("corpus/reliable", name + ".ded"));
    assertFalse(text.contains("timer late"));
    assertPasses(text, false);
    CheckedProgram program = Tested.program(text);
    for (ScriptedTest test : Checker.tests(program)) {
      Explorer.Options options = new Explorer.Options(1, 256, false);
      Tested.assertPasses(
          Explorer.explore(Placement.asWritten(program), test, options, Workers.SEQUENTIAL));
    }
  }
}
