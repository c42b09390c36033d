package dev.dedalus.e2e;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The release check's bookkeeping, in a repository whose checks take no time. */
@EnabledOnOs(OS.LINUX)
@Tag("tier-2")
class ReleaseCheckTest {
  /** Records its arguments. A file in {@code target} selects another outcome than success. */
  private static final String CHECK =
      """
      #!/bin/bash
      [ "$*" != "slow list" ] || exec printf 'kills  one group\\nstorage  another\\n'
      echo "$*" >>target/ran
      [ ! -e "target/kill-${2:-}" ] || kill -9 $PPID
      [ ! -e "target/miss-${2:-}" ] || echo "missed: a target" >>"${BENCHMARK_TARGETS:?}"
      [ ! -e "target/edit-${2:-}" ] || touch edited
      [ ! -e "target/fail-${2:-}" ]
      """;

  private static final String COMMIT =
      "git add -A && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false"
          + " commit -q --allow-empty -m change";

  private static final String TESTS = "cli/src/test/java/";
  private static final String KILLS_TEST = TESTS + "KillsIT.java";

  @TempDir private Path clone = Path.of("");

  private record Outcome(int status, String output) {
    void assertHas(int expectedStatus, String text) {
      assertEquals(expectedStatus, status, output);
      assertTrue(output.contains(text), output);
    }
  }

  @BeforeEach
  void createRepository() throws Exception {
    String installed = "target/dist/dedalus-1.0.0/bin";
    for (String directory : List.of("e2e", ".ci", "dist", installed)) {
      Files.createDirectories(clone.resolve(directory));
    }
    for (String script : List.of("e2e/release-check", "e2e/check-inputs", "e2e/slow")) {
      Files.copy(Repository.ROOT.resolve(script), clone.resolve(script), COPY_ATTRIBUTES);
    }
    for (String command : List.of("build", installed + "/dedalus", ".ci/run", "dist/make")) {
      assertTrue(Files.writeString(clone.resolve(command), CHECK).toFile().setExecutable(true));
    }
    Files.writeString(clone.resolve(".gitignore"), "target\n");
    write(KILLS_TEST, "@Tag(\"slow-kills\") class KillsIT { SharedIT helper; }");
    shell("git init -q && " + COMMIT).assertHas(0, "");
  }

  @Test
  void aSecondRunRepeatsOnlyWhatFailed() throws Exception {
    shell("touch target/fail-kills; e2e/release-check").assertHas(1, "| kills | FAILED |");
    assertTrue(takeRuns().containsAll(List.of("slow storage", "test -Dtest=GrowthBenchmark")));

    shell("rm target/fail-kills; e2e/release-check").assertHas(0, "| kills | passed |");
    assertEquals(List.of("slow kills"), takeRuns());
  }

  @Test
  void aFigureMayMissItsTargetButMustNotFail() throws Exception {
    String figures = "; e2e/release-check --figures";
    shell("touch target/fail--Dtest=EtcdBenchmark" + figures).assertHas(1, "| etcd | FAILED |");
    assertFalse(takeRuns().contains("slow kills"));
    Outcome second = shell("mv target/{fail,miss}--Dtest=EtcdBenchmark" + figures);
    second.assertHas(0, "| etcd | missed | figure |");
    second.assertHas(0, "| FAILED (");
  }

  @ParameterizedTest
  @CsvSource({
    "README.md, ci docs",
    "docs/operate/scaling.md, ci docs",
    "docs/operate/monitoring.md, ci docs monitoring",
    TESTS + "OtherIT.java, ci",
    TESTS + "SharedIT.java, ci kills",
    KILLS_TEST + ", ci kills",
    TESTS + "Helper.java, ci kills docs monitoring",
    "operator/src/main/java/Operator.java, ci monitoring",
    "optimizer/tools/src/main/java/Adviser.java, ci docs",
    "helm/values.yaml, ci kills docs monitoring"
  })
  void aFileIsAnInputOfTheChecksThatCanReadIt(String path, String checks) throws Exception {
    write(path, path.equals(KILLS_TEST) ? "slow-kills" : "");
    String readers =
        """
        for name in ci kills docs monitoring; do
          e2e/check-inputs HEAD $name '' | grep %s >/dev/null && printf '%%s ' $name
        done
        """
            .formatted(path);
    assertEquals(checks, shell(COMMIT + "; " + readers).output().strip());
  }

  @Test
  void proseReopensOnlyTheChecksThatReadIt() throws Exception {
    shell("e2e/release-check && touch README.md && " + COMMIT).assertHas(0, "");
    var _ = takeRuns();
    shell("e2e/release-check").assertHas(0, "| kills | passed |");
    assertEquals(List.of(""), takeRuns(), "only .ci/run, which has no arguments");
  }

  @Test
  void aSlowGroupCountsIfItRanWholeOnCommittedFiles() throws Exception {
    String kills = "e2e/slow kills %s; e2e/release-check --table";
    shell(kills.formatted("-Dit.test=KillsIT")).assertHas(1, "| kills | missing |");
    shell("touch new; " + kills.formatted("; rm new")).assertHas(1, "| kills | missing |");
    shell("touch target/edit-kills; " + kills.formatted("; rm edited target/edit-kills"))
        .assertHas(1, "| kills | interrupted |");
    shell(kills.formatted("")).assertHas(1, "| kills | passed |");
    shell("touch target/fail-kills; e2e/slow kills").assertHas(1, "== kills");
  }

  @Test
  void anInterruptedRunResumes() throws Exception {
    var _ = shell("touch target/kill-storage; e2e/release-check; rm target/kill-storage");
    var _ = takeRuns();
    shell("e2e/release-check --table").assertHas(1, "| storage | interrupted |");

    shell("e2e/release-check").assertHas(0, "| storage | passed |");
    assertEquals("slow storage", takeRuns().getFirst());
  }

  @Test
  void earlierCommitsCountOnlyOnRequest() throws Exception {
    shell("e2e/release-check && touch pom.xml && " + COMMIT).assertHas(0, "");
    var _ = takeRuns();
    shell("e2e/release-check --table").assertHas(1, "| kills | missing |");
    shell("e2e/release-check --since HEAD~1").assertHas(0, "| kills | passed |");

    shell("touch target/fail-kills; e2e/release-check --since HEAD~1 kills")
        .assertHas(1, "| kills | FAILED |");
    assertEquals(List.of("slow kills"), takeRuns());
  }

  @Test
  void refusesWhatItCouldNotAttributeToACommit() throws Exception {
    shell("e2e/release-check kils").assertHas(2, "there is no check \"kils\"");
    shell("e2e/release-check --since").assertHas(2, "--since needs an earlier commit");
    shell("touch new; e2e/release-check").assertHas(2, "commit your changes first");
    assertFalse(Files.exists(clone.resolve("target/ran")));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(clone.resolve(path).getParent());
    Files.writeString(clone.resolve(path), text);
  }

  private List<String> takeRuns() throws IOException {
    List<String> runs = Files.readAllLines(clone.resolve("target/ran"));
    Files.delete(clone.resolve("target/ran"));
    return runs;
  }

  private Outcome shell(String commands) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", commands)
            .directory(clone.toFile())
            .redirectErrorStream(true);
    // This test is itself a part of the release check.
    builder.environment().keySet().removeIf(name -> name.startsWith("RELEASE_CHECK"));
    Process process = builder.start();
    String output = process.inputReader().readAllAsString();
    return new Outcome(process.waitFor(), output);
  }
}
