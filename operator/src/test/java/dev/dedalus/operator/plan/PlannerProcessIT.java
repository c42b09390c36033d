package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.plan.HarmfulFunction.Harm;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningStoppedException;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real planner process, with the heap that it has in the chart's default container. */
class PlannerProcessIT {
  private static final CancellationToken NEVER = CancellationToken.NONE;

  /** The JVM of the tests is larger than an operator, so the container has no limit. */
  private final PlannerProcess process =
      new PlannerProcess(new PlannerMemory(PlannerMemory.of(512).heapMebibytes(), Long.MAX_VALUE));

  @AfterEach
  void stop() {
    process.close();
  }

  private static String manifest(String spec) {
    return "apiVersion: dedalus.dev/v1alpha1\nkind: DedalusProtocol\nmetadata: {name: a}\nspec:\n"
        + spec.indent(2);
  }

  private static Validated.Valid harmful(Harm harm) {
    return Samples.valid(manifest(HarmfulFunction.spec(harm)));
  }

  private PlanOutcome plan(Validated.Valid valid, CancellationToken cancellation) {
    return process.plan(valid, Samples.IMAGE, OptionalInt.empty(), cancellation);
  }

  private void assertSameOutcomes(String sample) throws IOException {
    String text = Samples.text(sample);
    Validated.Valid valid = Samples.valid(text);
    // As text, because JSON does not distinguish an int from a long.
    assertEquals(
        new CheckOutcome.Passed(valid.program(), valid.goals()).toString(),
        process.check(valid.source(), NEVER).toString());
    assertEquals(
        Samples.blueprint(text).plan(),
        assertInstanceOf(PlanOutcome.Made.class, plan(valid, NEVER)).content());
  }

  @Test
  void aSearchThatExhaustsTheHeapFailsAlone() throws IOException {
    var failure = assertThrows(PlannerFailure.class, () -> plan(harmful(Harm.ALLOCATE), NEVER));
    assertEquals(Reason.PlanningOutOfMemory, failure.reason());
    assertTrue(failure.toString().contains("heap of 128 MiB"), failure::toString);
    assertSameOutcomes("voting-small");
  }

  @Test
  @Tag("slow-operator")
  void aPlanWithTooManyObjectsIsRefused() {
    String spec =
        """
        program:
          inline: |
            program echo;
            request ask(id: int) to any server -> said;
            reply said(id: int);
            component server[%d] { said@c(id) :~ ask(c, id). }
        """;
    assertInstanceOf(
        PlanOutcome.Made.class, plan(Samples.valid(manifest(spec.formatted(511))), NEVER));
    var failed =
        assertInstanceOf(
            PlanOutcome.Failed.class, plan(Samples.valid(manifest(spec.formatted(512))), NEVER));
    assertTrue(failed.message().contains("1025 pods and StatefulSets"), failed::message);
  }

  @Test
  void aFullContainerEndsTheProcess() {
    assumeTrue(Files.exists(Path.of("/proc/self/status")), "it needs the /proc of Linux");
    try (var crowded = new PlannerProcess(PlannerMemory.of(64))) {
      var failure =
          assertThrows(
              PlannerFailure.class,
              () -> crowded.plan(harmful(Harm.BLOCK), Samples.IMAGE, OptionalInt.empty(), NEVER));
      assertTrue(failure.toString().contains("container's 64 MiB"), failure::toString);
    }
  }

  @Test
  @Tag("slow-operator")
  void largeSamplesFitAndHaveTheSameOutcomes() throws IOException {
    for (String sample : List.of("kv-sharded", "store", "voting-relay")) {
      assertSameOutcomes(sample);
    }
  }

  @Test
  @Tag("slow-operator")
  void aSearchThatIgnoresItsCancellationIsKilled() throws IOException {
    assertSameOutcomes("voting-small");
    AtomicInteger polls = new AtomicInteger();
    assertThrows(
        PlanningStoppedException.class,
        () -> plan(harmful(Harm.BLOCK), () -> polls.incrementAndGet() > 40));
    long before = process.cpuNanos();
    assertSameOutcomes("voting-small");
    assertTrue(process.cpuNanos() > before);
  }

  @Test
  @Tag("slow-operator")
  void aCrashIsReportedWithItsStatus() {
    var crash = assertThrows(IllegalStateException.class, () -> plan(harmful(Harm.EXIT), NEVER));
    assertEquals("the planner process exited with status 7", crash.getMessage());
  }

  @Test
  @Tag("slow-operator")
  void aCheckHasTheSameLimits() {
    assertEquals(
        Reason.ProgramInvalid,
        assertInstanceOf(CheckOutcome.Failed.class, check("program ü", "a")).reason());
    String quotedName = "a".repeat(PlannerProtocol.REPLY_CHARACTERS_MAX);
    assertEquals(
        Reason.PlanTooLarge,
        assertThrows(PlannerFailure.class, () -> check("program ü", quotedName)).reason());
    assertEquals(
        Reason.PlanningOutOfMemory,
        assertThrows(PlannerFailure.class, () -> check("ж".repeat(19_000_000), "a")).reason());
  }

  private CheckOutcome check(String program, String fileName) {
    SourceText text = new SourceText(fileName, program);
    var files = new ConfigMapProgram(text, new TreeMap<>(Map.of("a.ded", text)));
    String manifest = manifest("program: {configMapRef: {name: a, key: a.ded}}");
    return process.check(
        new CheckRequest(manifest, Optional.of(files), LibraryRevision.LATEST), NEVER);
  }
}
