package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitCommandTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void whatIsCreatedPassesItsTestsAndHasAPlan() {
    String made = folder.resolve("our-names").toString();
    Outcome outcome = Outcome.of("init", made);
    assertEquals("", outcome.errors());
    assertTrue(outcome.out().contains("./dedalus run " + made + "/our-names.yaml"), outcome.out());
    Outcome check = Outcome.of("check", made + "/our-names.ded", made + "/our-names.yaml");
    assertTrue(check.out().contains("our-names.yaml: 0 errors, 0 warnings"), check.out());
    assertFalse(check.out().contains("is open"), check.out());
    Outcome tests = Outcome.of("test", made + "/our-names.ded");
    assertEquals(0, tests.status(), tests.out());
    assertEquals(3, tests.out().lines().filter(line -> line.contains("ok")).count(), tests.out());
    Outcome plan = Outcome.of("plan", "--output", "text", made + "/our-names.yaml");
    assertTrue(plan.out().contains("co-hash-partitioning"), plan.out() + plan.errors());
  }

  @Test
  void theReplicatedServicePassesItsTestsAndItsShardingIsProved() throws IOException {
    Path made = folder.resolve("our-names");
    assertEquals(0, Outcome.of("init", "--replicated", made.toString()).status());
    for (String file : List.of("README.md", "kustomization.yaml")) {
      assertTrue(Files.readString(made.resolve(file)).contains("our-names.ded"), file);
    }
    Outcome check = Outcome.of("check", made + "/our-names.yaml");
    assertTrue(check.out().contains("our-names.yaml: 0 errors, 0 warnings"), check.toString());
    assertTrue(check.out().contains("proved"), check.out());
    Outcome tests = Outcome.of("test", made + "/our-names.ded");
    assertEquals(0, tests.status(), tests.toString());
    assertEquals(3, tests.out().lines().filter(line -> line.contains(": ok")).count(), tests.out());
  }

  @Test
  void theModelPassesAFaultSearchAndCatchesAWrongRejection() throws IOException {
    assertEquals(0, Outcome.of("init", folder.resolve("names").toString()).status());
    Path file = folder.resolve("names/names.ded");
    Outcome right =
        Outcome.of("test", "--explore", "--runs", "200", file.toString(), "is_linearizable");
    assertEquals(0, right.status(), right.out());
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "  // Clients retry", "reject@c(id, \"failed\", \"\") :~ release(c, id, _, _). //")
            .replaceFirst("(free@c.*)\\.", "$1, id < 0."));
    Outcome wrong = Outcome.of("test", file.toString(), "is_linearizable");
    assertTrue(wrong.out().contains("not linearizable"), wrong.out() + wrong.errors());
  }

  @Test
  void nothingIsWrittenOver() {
    String made = folder.resolve("names").toString();
    assertEquals(0, Outcome.of("init", made).status());
    Outcome again = Outcome.of("init", made);
    assertEquals(2, again.status());
    assertEquals("dedalus: " + made + " already exists\n", again.errors());
  }

  @Test
  void namesAreThoseThatKubernetesTakes() {
    Outcome outcome = Outcome.of("init", folder.resolve("My Protocol").toString());
    assertEquals(2, outcome.status());
    assertTrue(outcome.errors().contains("'My Protocol' does not"), outcome.errors());
  }
}
