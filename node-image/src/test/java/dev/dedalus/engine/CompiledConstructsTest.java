package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiled rules and the reference evaluator send the same, on random programs. */
class CompiledConstructsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("engine", 0, 200).withQuickCount(30).withDatedCount(20);

  @Test
  void sendsTheSame() {
    compare(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    SEEDS.slow().forEach(CompiledConstructsTest::compare);
  }

  private static void compare(Seeds seeds) {
    long compared = 0;
    for (long seed : seeds) {
      Optional<CheckedProgram> program = program(RandomConstructs.of(seed));
      if (program.isPresent() && agrees(program.get(), seed)) {
        compared++;
      }
    }
    if (seeds.isFixed()) {
      assertTrue(compared > seeds.count() * 3L / 4, compared + " programs compared");
    }
  }

  /** Groups lose their greatest and least rows as well as others. */
  @Test
  void foldsGroupsWhoseRowsComeAndGo() {
    CheckedProgram program =
        program(
                """
                  program folds;
                  request add(g: int, x: int, name: string);
                  request drop(x: int);
                  reply total(g: int, n: int);
                  reply named(sets: set<set<(string, int)>>);
                  component a {
                    table held(g: int, x: int, name: string) until drop(_, x);
                    held(g % 2, x, n)          :- add(_, g, x, n).
                    sums(g, sum(x; n))         :- held(g, x, n).
                    different(g, sum(x))       :- held(g, x, _).
                    rows(n, x / 2, count(*))   :- held(g, x, n).
                    ends(g, min(x), max(n))    :- held(g, x, n).
                    one(choose(n), choose(x))  :- held(_, x, n).
                    names(g, collect((n, x / 2))) :- held(g, x, n).
                    nested(collect(some)) :- names(_, some).
                    ranks(g, n, x, index(; g), index(; n)) :- held(g, x, n).
                    total@c(i, j) :~ drop(c, x), ranks(_, _, x, i, j).
                    named@c(sets) :~ drop(c, _), nested(sets).
                    total@c(g, s + d + k + x + y) :~ drop(c, _), sums(g, s), different(g, d), rows(_, _, k),
                                                  ends(g, x, _), one(_, y).
                  }
                """)
            .orElseThrow();
    for (long seed = 0; seed < 10; seed++) {
      assertTrue(CompiledLibraryTest.run(Placement.asWritten(program), seed) > 0);
    }
  }

  @Test
  void selectsTheSameMinimaAndMaximaAndRowsOfRegistersWithoutKey() {
    CheckedProgram program =
        program(
                """
                  program extremes;
                  request add(x: int, y: int, name: string);
                  reply numbers(low: int, high: int, part: int);
                  reply words(low: string, high: (string, int), who: client);
                  reply latest(x: int, y: int, name: string);
                  component a {
                    table held(x: int, name: string);
                    table top(x: int, y: int, name: string) key () keep max(x);
                    table bottom(x: int, name: string) init (2, "none") key () keep min(x);
                    held(min(x, y), max(n, "b")) :- add(_, x, y, n).
                    top(x % 3, y, n)             :- add(_, x, y, n).
                    bottom(y, n)                 :+ add(_, _, y, n).
                    peak(max(min(x, 2)))         :- held(x, _).
                    numbers@c(min(x, y, p), max(x, 0 - y), max(x / y, 1)) :~ add(c, x, y, _), peak(p).
                    numbers@c(x, y, 0) :~ add(c, x, y, _), held(max(x, y), _), !held(min(x, y) - 1, _).
                    words@c(min(n, m), max((n, x), (m, y)), max(nobody, c)) :~ add(c, x, _, n), held(y, m).
                    latest@c(x, y + z, max(n, m)) :~ add(c, _, _, _), top(x, y, n), bottom(z, m).
                  }
                """)
            .orElseThrow();
    for (long seed = 0; seed < 5; seed++) {
      assertTrue(CompiledLibraryTest.run(Placement.asWritten(program), seed) > 0);
    }
  }

  @Test
  void computesTheSameWithSetsTextsAndPackedValues() {
    CheckedProgram program =
        program(
                """
                  program values;
                  const none = {};
                  const blank = (nobody, {});
                  type all = (client, node, client, set<string>);
                  function self::a::pack(v: all) -> (b: bytes) pure;
                  function self::a::unpack(b: bytes) -> (v: all) pure;
                  function self::b::unpack(b: bytes) -> (v: (int, int)) pure;
                  request add(x: int, name: string, data: bytes);
                  reply number(kind: int, n: int);
                  reply words(kind: int, names: set<string>);
                  reply text(name: string, data: bytes);
                  reply who(c: client, n: node);
                  component a {
                    table held(x: int, name: string);
                    table seen(names: set<string>) init ({});
                    fact nothing(none, 1).
                    held(x % 3, n)       :+ add(_, x, n, _).
                    names(x, collect(n)) :- held(x, n).
                    seen(s)              :- names(_, s).
                    seen(s)              :- nothing(s, _).
                    packed(self::a::pack((c, me, nobody, s))) :- add(c, _, _, _), self(me), seen(s).
                    packed(self::a::pack((nobody, nobody, c, {}))) :- add(c, _, _, _).
                    who@c(d, n)    :~ add(c, _, _, _), packed(b), (_, n, d, _) = self::a::unpack(b).
                    words@c(0, s)  :~ packed(b), self::a::unpack(b, (c, _, _, s)).
                    number@c(0, 0) :~ add(c, _, _, _), packed(b), !self::b::unpack(b, _).
                    number@c(1, size(s))   :~ add(c, _, n, _), seen(s), n in s.
                    number@c(2, size(s))   :~ add(c, _, n, _), seen(s), n notin s, s != {}.
                    number@c(3, length(m)) :~ add(c, _, n, _), seen(s), m in s, starts_with(m, n).
                    number@c(4, count(m))  :~ add(c, _, n, _), held(_, m), !starts_with(m, n).
                    number@c(5, size({}))  :~ add(c, _, _, _), c notin none, (d, _) = blank, c != d.
                    number@c(6, length(d)) :~ add(c, _, n, d), seen(s), concat(n, "") in s.
                    who@d(max(d), nobody)  :~ add(_, _, _, _), (d, 1) in {}.
                    who@c(min(d), nobody)  :~ add(c, _, _, _), s = {}, d in s.
                    words@c(1, max(max({}, s))) :~ add(c, _, _, _), seen(s), {} < s.
                    words@c(2, collect(m)) :~ add(c, _, p, _), held(_, m), m >= p, m < prefix_end(p).
                    text@c(max(concat(n, m)), min(concat(d, prefix_end(d)))) :~ add(c, _, n, d), held(_, m).
                  }
                """)
            .orElseThrow();
    for (long seed = 0; seed < 5; seed++) {
      assertTrue(CompiledLibraryTest.run(Placement.asWritten(program), seed) > 0);
    }
  }

  @Test
  void unpacksTheSameElementsInAnyOrderAndFromAnyBytes() {
    CheckedProgram program =
        program(
                """
                  program elements;
                  function self::a::pack(v: set<(int, string)>) -> (b: bytes) pure;
                  function self::a::unpack_element(b: bytes, number: int) -> (v: (int, string)) pure;
                  function self::b::unpack_element(b: bytes, number: int) -> (v: int) pure;
                  request add(x: int, name: string, data: bytes);
                  reply element(number: int, x: int, name: string);
                  component a {
                    table held(x: int, name: string);
                    held(x % 7, n)        :+ add(_, x, n, _).
                    all(collect((x, n)))  :- held(x, n).
                    packed(self::a::pack(s)) :- add(_, _, _, _), all(s).
                    packed(d)             :- add(_, _, _, d).
                    wanted(c, i - 1)      :- add(c, _, _, _), i in 0..9.
                    wanted(c, 20 - 2 * i) :- add(c, _, _, _), i in 0..9.
                    element@c(i, x, n)    :~ wanted(c, i), packed(b), (x, n) = self::a::unpack_element(b, i).
                    element@c(i, x, "")   :~ wanted(c, i), packed(b), x = self::b::unpack_element(b, i).
                  }
                """)
            .orElseThrow();
    for (long seed = 0; seed < 5; seed++) {
      assertTrue(CompiledLibraryTest.run(Placement.asWritten(program), seed) > 0);
    }
  }

  @Test
  void sendsTheSameWithoutRequests() {
    CheckedProgram program =
        program(
                """
                  program gossip;
                  channel told(by: node, n: int);
                  component peer[3] {
                    timer beat every 100ms;
                    table knows(n: int) init (0) keep max(n);
                    told@p(me, n + 1) :~ beat(), knows(n), peer(p), self(me).
                    knows(n)          :- told(_, n).
                  }
                """)
            .orElseThrow();
    for (long seed = 0; seed < 10; seed++) {
      assertTrue(CompiledLibraryTest.run(Placement.asWritten(program), seed) > 0);
    }
  }

  /** The engine propagates one of the two insertions first, and the rule then matches briefly. */
  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void forgetsNoRowThatMatchedOnlyWithinATick(String item, String pin) {
    TwinNode node =
        new TwinNode(
            """
            program shelf;
            request put(id: int);
            request get(id: int) -> found;
            reply found(id: int);
            component shelf {
              table a(k: int);
              table b(k: int);
              a(k) :- put(_, k).
              b(k) :- put(_, k).
              forget ITEM(k) :- ITEM(k), !PIN(k).
              found@c(k) :~ get(c, k), ITEM(k).
            }
            """
                .replace("ITEM", item)
                .replace("PIN", pin),
            StepLimits.STANDARD);
    node.ask("put", 1);
    assertEquals(List.of("found(1)"), node.ask("get", 1));
  }

  static Optional<CheckedProgram> program(String text) {
    return Parser.parse("random.ded", text)
        .program()
        .flatMap(parsed -> Checker.check(parsed, Map.of(), new LibraryFiles()).program());
  }

  /** Whether the program is compiled, and is quiet at last. */
  private static boolean agrees(CheckedProgram program, long seed) {
    try {
      CompiledLibraryTest.run(Placement.asWritten(program), seed);
      return true;
    } catch (NotCompiledException | StepException other) {
      return false;
    } catch (AssertionError differs) {
      throw new AssertionError("-Dengine.seeds=1 -Dengine.first=" + seed, differs);
    }
  }
}
