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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The release check's bookkeeping, in a repository whose checks take no time. */
@EnabledOnOs(OS.LINUX)
class ReleaseCheckTest {
  /** Records its arguments. A file in {@code target} makes a slow group fail or kill the check. */
  private static final String CHECK =
      """
      #!/bin/bash
      [ "$*" != "slow list" ] || exec printf 'kills  one group\\nstorage  another\\n'
      echo "$*" >>target/ran
      [ ! -e "target/kill-${2:-}" ] || kill -9 $PPID
      ! cat "target/output${2:-}.txt" 2>/dev/null || exit 1
      [ ! -e "target/fail-${2:-}" ]
      """;

  private static final String COMMIT =
      "git add -A && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false"
          + " commit -q --allow-empty -m change";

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
    String script = "e2e/release-check";
    Files.copy(Repository.ROOT.resolve(script), clone.resolve(script), COPY_ATTRIBUTES);
    for (String command : List.of("build", installed + "/dedalus", ".ci/run", "dist/make")) {
      assertTrue(Files.writeString(clone.resolve(command), CHECK).toFile().setExecutable(true));
    }
    Files.writeString(clone.resolve(".gitignore"), "target\n");
    shell("git init -q && " + COMMIT).assertHas(0, "");
  }

  @Test
  void aSecondRunRepeatsOnlyWhatFailed() throws Exception {
    shell("touch target/fail-kills; e2e/release-check").assertHas(1, "| kills | FAILED |");
    assertTrue(takeRuns().containsAll(List.of("slow storage", "test -Dtest=EtcdBenchmark")));

    shell("rm target/fail-kills; e2e/release-check").assertHas(0, "| kills | passed |");
    assertEquals(List.of("slow kills"), takeRuns());
  }

  @Test
  void aFigureMayMissItsTargetAndEveryAttemptIsListed() throws Exception {
    String script =
        "echo 'Failures: 1, Errors: %d, Skipped: 0' >target/output-Dtest=%s.txt; e2e/release-check %s";
    shell(script.formatted(1, "PredictionBenchmark", ""))
        .assertHas(1, "| prediction | FAILED | figure |");
    Outcome second = shell(script.formatted(0, "PredictionBenchmark", ""));
    second.assertHas(0, "| prediction | missed | figure |");
    second.assertHas(0, "| FAILED (");
    shell(script.formatted(0, "FailoverBenchmark", "failover"))
        .assertHas(1, "| failover | FAILED | required |");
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
    shell("e2e/release-check && " + COMMIT).assertHas(0, "");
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

  private List<String> takeRuns() throws IOException {
    List<String> runs = Files.readAllLines(clone.resolve("target/ran"));
    Files.delete(clone.resolve("target/ran"));
    return runs;
  }

  private Outcome shell(String commands) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("bash", "-c", commands)
            .directory(clone.toFile())
            .redirectErrorStream(true)
            .start();
    String output = process.inputReader().readAllAsString();
    return new Outcome(process.waitFor(), output);
  }
}
