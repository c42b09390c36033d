package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.running.StoredData;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.transfer.BackupFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The plan that {@code dedalus run} chooses for the data of earlier releases. */
@Tag("tier-2")
class ResumedDataTest {
  private static final Path FILES = Path.of("src/test/resources/dev/dedalus/cli/process/released");
  private static final Optional<String> LOST = Optional.of("node-0-0");
  private static final String POSTPONED = "warning: data runs its stored plan";

  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  @TempDir private Path work = Path.of("");

  @Test
  void onlyAChangeByTheUserAddsShards() throws Exception {
    Plan released = withPods(recorded("1/chain-1"), 8);

    Plan upgraded = resume(released, library("chain", 8)).orElseThrow();
    Plan restarted = resume(upgraded, library("chain", 8)).orElseThrow();
    Plan larger = resume(upgraded, library("chain", 9)).orElseThrow();

    assertTrue(upgraded.program().sharding().isDeclared());
    assertEquals(1, upgraded.placement().shards());
    assertEquals(upgraded.hash(), restarted.hash());
    assertTrue(larger.placement().shards() > 1);
  }

  @Test
  void aPlanAfterTheOptionBaseMayAddShards() throws Exception {
    String binary = library("chain", 8) + "  workload: {transport: Binary}\n";
    Plan base = resume(StoredData.NONE, binary, "--base").orElseThrow().plan();

    assertTrue(resume(base, library("chain", 8)).orElseThrow().placement().shards() > 1);
  }

  @Test
  void aGoalThatTheStoredPlanMissesTooIsOnlyAWarning() throws Exception {
    String manifest = library("chain", 4).replace("maxPods: 4", "maxPods: 4, throughput: 5000");
    String dearer = manifest + "  plan: {costFactors: {router: 1000}}\n";
    Plan stored = resume(StoredData.NONE, manifest).orElseThrow().plan();

    Plan next = resume(stored, dearer).orElseThrow();

    assertTrue(errors().contains("the stored plan misses this goal too"), errors());
    assertEquals(next.hash(), resume(next, dearer).orElseThrow().hash());
    assertEquals(Optional.empty(), resume(stored, dearer.replace("5000", "6000")));
  }

  @Test
  void aPodLimitThatIsTooLowPostponesTheUpgradeUnlessItIsAnEdit() throws Exception {
    Plan released = withPods(recorded("1/chain-1"), 3);

    assertEquals(Optional.empty(), resume(released, library("chain", 2)));
    assertEquals(
        Optional.empty(), resume(released, library("chain", 3) + "  parameters: {replicas: 4}\n"));
    assertEquals(Optional.empty(), resume(released, library("twopc", 3)));
    assertFalse(errors().contains(POSTPONED), errors());

    assertEquals(released.hash(), resume(released, library("chain", 3)).orElseThrow().hash());
    assertTrue(errors().contains(POSTPONED) && errors().contains("maxPods"), errors());
  }

  @Test
  void theRemovedFormRunsTheStoredPlanUnderTheNameOfTheManifest() throws Exception {
    Plan released = recorded("4/seats");
    String manifest = text("4/seats.yaml").replace("{name: seats}", "{name: theater}");

    ProgramLoader.Prepared prepared =
        resume(data(released, Optional.empty()), manifest).orElseThrow();

    assertEquals(released.hash(), prepared.plan().hash());
    assertEquals("theater", prepared.inputs().name());
    assertTrue(errors().startsWith(POSTPONED), errors());
    assertTrue(errors().contains("nor any edit of the program"), errors());
    assertTrue(errors().contains("DED-0007"), errors());
  }

  @ParameterizedTest
  @CsvSource({
    "maxPods: 4, maxPods: 5",
    "program seats, program tables",
    "durability: {mode: Log}, parameters: {f: 2}"
  })
  void theRemovedFormIsAnErrorTogetherWithAnEdit(String before, String after) throws Exception {
    assertEquals(
        Optional.empty(), resume(recorded("4/seats"), text("4/seats.yaml").replace(before, after)));
    assertFalse(errors().contains(POSTPONED), errors());
  }

  @Test
  void aLostNodePostponesTheUpgradeOfAServiceButNotAnEdit() throws Exception {
    Plan released = recorded("5/relay");
    String edited =
        text("5/relay.yaml")
            .replace("service line {", "service line { table extra(n: int) key (n) sharded by n;");

    Plan next = resume(data(released, LOST), edited).orElseThrow().plan();
    assertTrue(next.programText().contains("extra"), errors());

    assertEquals(
        released.hash(),
        resume(data(released, LOST), text("5/relay.yaml")).orElseThrow().plan().hash());
    assertTrue(errors().contains("node-0-0 has lost its durable state"), errors());
  }

  @Test
  void aLostNodeDoesNotHideAnEditOfARule() throws Exception {
    Plan current = resume(StoredData.NONE, text("5/relay.yaml"), "--base").orElseThrow().plan();
    String edited = text("5/relay.yaml").replace("station > 7", "station > 8");

    Plan next = resume(data(current, LOST), edited, "--base").orElseThrow().plan();

    assertNotEquals(current.hash(), next.hash());
    assertFalse(errors().contains(POSTPONED), errors());
  }

  private static String library(String program, int pods) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: data}
    spec:
      program: {library: %s, libraryRevision: 1}
      goals: {maxPods: %d}
    """
        .formatted(program, pods);
  }

  private static String text(String file) throws IOException {
    return Files.readString(FILES.resolve(file));
  }

  private static Plan recorded(String name) throws IOException {
    try (BackupFile backup = BackupFile.open(FILES.resolve(name + ".backup"))) {
      return backup.archive().plan();
    }
  }

  /** The goals are not part of a plan's hash. */
  private static Plan withPods(Plan plan, int pods) throws Exception {
    return PlanJson.read(
        PlanJson.write(plan).replaceFirst("\"maxPods\": \\d+", "\"maxPods\": " + pods));
  }

  private static StoredData data(Plan plan, Optional<String> lostNode) {
    return new StoredData("data", plan.placement().shards(), Optional.of(plan), lostNode);
  }

  /** Returns the plan as its file would hold it. */
  private Optional<Plan> resume(Plan stored, String manifest) throws Exception {
    Optional<Plan> next =
        resume(data(stored, Optional.empty()), manifest).map(ProgramLoader.Prepared::plan);
    return next.isEmpty() ? next : Optional.of(PlanJson.read(PlanJson.write(next.get())));
  }

  private Optional<ProgramLoader.Prepared> resume(
      StoredData data, String manifest, String... options) throws Exception {
    Path file = Files.writeString(work.resolve("manifest.yaml"), manifest);
    PrintStream stream = new PrintStream(errors, true, StandardCharsets.UTF_8);
    return new ProgramLoader(
            new Terminal(stream, stream, false, "dedalus"),
            CommandLine.populateCommand(new SourceArguments(), file.toString()),
            OutputFormat.text)
        .resume(CommandLine.populateCommand(new PlanOptions(), options), data);
  }

  private String errors() {
    return errors.toString(StandardCharsets.UTF_8);
  }
}
