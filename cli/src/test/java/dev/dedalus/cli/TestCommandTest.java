package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program with tests that hold and tests that fail. */
class TestCommandTest {
  private static final String SHOP = Golden.FOLDER.resolve("test/shop.ded").toString();

  @Test
  void saysWhichTestsHoldAndWhyOthersFail() throws IOException {
    Outcome text = Outcome.of("test", SHOP);
    Golden.check("test/shop.txt", text.out());
    assertEquals("dedalus: test failed with exit status 1\n", text.errors());
    assertEquals(1, text.status());
    Outcome json = Outcome.of("test", "--output", "json", SHOP);
    Golden.check("test/shop.json", json.out());
    assertEquals("dedalus: test failed with exit status 1\n", json.errors());
    assertEquals(1, json.status());
  }

  @Test
  void reportsTheShardsOfAShardedProgram() throws IOException {
    String sets = Golden.FOLDER.resolve("test/sets.ded").toString();
    Golden.check("test/sets.txt", Outcome.of("test", "--seeds", "12", sets).out());
    Golden.check(
        "test/sets.json", Outcome.of("test", "--seeds", "12", "--output", "json", sets).out());
  }

  @Test
  void runsTheTestsThatAreNamed() {
    Outcome outcome = Outcome.of("test", "--seeds", "7", SHOP, "answers");
    assertEquals("answers: ok, 7 runs\n", outcome.out());
    assertEquals(0, outcome.status());
    assertEquals("answers: ok, 1 run\n", Outcome.of("test", "--seed", "-9", SHOP, "answers").out());
  }

  @Test
  void aFailedRunCanBeHadOnceMore() {
    String found = Outcome.of("test", "-p", "name=it's", SHOP, "all_have_it").out();
    String command =
        found.lines().filter(line -> line.startsWith("  reproduce with: ")).findFirst().get();
    assertTrue(command.contains(" -p 'name=it'\\''s' " + SHOP + " all_have_it"), command);
    String seed = command.replaceAll(".*--seed ([0-9]+) .*", "$1");
    Outcome again = Outcome.of("test", "-p", "name=it's", "--seed", seed, SHOP, "all_have_it");
    assertEquals(found, again.out());
    assertEquals(1, again.status());
  }

  @Test
  void manifestsHaveTheTestsOfTheirPrograms() {
    Outcome outcome = Outcome.of("test", "--seeds", "3", "../crds/samples/voting-small.yaml");
    assertEquals(
        "every_command_is_answered: ok, 3 runs\nnobody_answers_alone: ok, 3 runs\n", outcome.out());
    assertEquals(0, outcome.status());
  }

  @Test
  void plansAreTestedToo() {
    String manifest = "../crds/samples/voting-small.yaml";
    Outcome outcome = Outcome.of("test", "--seeds", "3", "--plan", manifest);
    assertEquals(
        "every_command_is_answered: ok, 3 runs\nnobody_answers_alone: ok, 3 runs\n", outcome.out());
    assertEquals(0, outcome.status());
    String steps = "../crds/samples/steps/voting-relay-steps.json";
    Outcome json =
        Outcome.of(
            "test",
            "--seeds",
            "3",
            "--output",
            "json",
            "--steps",
            steps,
            manifest,
            "nobody_answers_alone");
    String hash = Outcome.of("plan", "--steps", steps, manifest).out();
    assertTrue(
        json.out()
            .contains(
                "\"plan\":\"" + hash.replaceAll("(?s).*?\"hash\" ?: ?\"([0-9a-f]+)\".*", "$1")),
        json.out());
    assertEquals(
        2, Outcome.of("test", "--plan", "--steps", steps, manifest).status(), "one of the two");
  }

  @Test
  void aProgramThatIsWrongIsNotTested(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("wrong.ded");
    Files.writeString(file, "program wrong; test t { put(1); }");
    Outcome text = Outcome.of("test", file.toString());
    assertEquals("", text.out());
    assertTrue(text.errors().contains("error DED-0101"), text.errors());
    assertEquals(1, text.status());
    Outcome json = Outcome.of("test", "--output", "json", file.toString());
    assertTrue(json.out().contains("\"code\":\"DED-0101\""), json.out());
    assertEquals(1, json.status());
  }

  @Test
  void aProgramWithoutTestsIsWrongUsage(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("untested.ded");
    Files.writeString(file, "program untested;");
    Outcome outcome = Outcome.of("test", file.toString());
    assertEquals(
        "dedalus: the program has no test; add one with `test NAME { .. }`\n", outcome.errors());
    assertEquals(2, outcome.status());
  }

  /** A test that reads what is there no more would say nothing, and seem to hold. */
  @Test
  void aTestOfWhatAStepHasInlinedIsWrongUsage(@TempDir Path folder) throws IOException {
    Path program = folder.resolve("shop.ded");
    Files.writeString(
        program,
        """
        program shop;
        request put(id: int, k: int) -> done;
        reply done(id: int, k: int);
        component shop {
          table item(k: int);
          item(k) :- put(_, _, k).
          known(k) :- item(k).
          done@c(id, k) :~ put(c, id, k), known(k).
        }
        test is_known {
          alice: put(1, 5);
          pre(k) :- put(_, _, k).
          post(k) :- shop::known(_, k).
        }
        """);
    Path steps = folder.resolve("steps.json");
    Files.writeString(
        steps, "[{\"rewrite\": \"inlining\", \"component\": \"shop\", \"rules\": [\"r2\"]}]");
    assertEquals(0, Outcome.of("test", program.toString()).status());
    Outcome outcome = Outcome.of("test", "--steps", steps.toString(), program.toString());
    assertTrue(
        outcome
            .errors()
            .endsWith(
                "dedalus: is_known reads shop::known, which a step has inlined; omit that step"
                    + " or this test\n"),
        outcome.errors());
    assertEquals(2, outcome.status());
  }

  @Test
  void aTestSetsParameters(@TempDir Path folder) throws IOException {
    String tests =
        """
        test large(size = 3) { ask(1); pre(id) :- ask(_, id). post(id) :- told(_, id, 3). }
        test given { ask(1); pre(id) :- ask(_, id). post(id) :- told(_, id, 2). }
        """;
    for (String kind : List.of("component", "service")) {
      String text =
          "program p(size: int = 1); request ask(id: int) -> told; reply told(id: int, n: int); "
              + kind
              + " s survives 0 { told@c(id, size) :~ ask(c, id). }";
      String file = Files.writeString(folder.resolve("p.ded"), text + tests).toString();
      Outcome both = Outcome.of("test", "--seed", "1", "-p", "size=2", file, "given", "large");
      assertEquals(0, both.status(), both.out() + both.errors());
      assertTrue(both.out().contains("given: ok") && both.out().contains("large: ok"), both.out());
      assertEquals(1, Outcome.of("test", file, "given").status());
      if (kind.equals("component")) {
        assertEquals(
            "large: ok, 1 run\n", Outcome.of("test", "--seed", "1", "--plan", file, "large").out());
      }
    }
  }

  @Test
  void aRuleWithElseHasFiredIfOneOfItsCasesHas(@TempDir Path folder) throws IOException {
    String text =
        """
        program p;
        request ask(id: int) -> told;
        reply told(id: int, n: int);
        component s {
          table last(n: int) keep max(n);
          last(max(n))     :+ ask(_, -1), last(n else 0).
          top(id, max(n))  :- ask(_, id), last(n else 0).
          told@c(id, n)    :~ ask(c, id), top(id, n else 0).
        }
        test answers { clients 1 send 1 of ask(); }
        """;
    String out =
        Outcome.of(
                "test", "--seeds", "2", Files.writeString(folder.resolve("p.ded"), text).toString())
            .out();
    assertTrue(out.contains("1 rule never fired") && out.contains("line 6: last"), out);
  }
}
