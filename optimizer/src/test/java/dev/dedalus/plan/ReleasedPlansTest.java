package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What commit c53a493 stored for the samples opens in this version, and is the same plan
 * (docs/operate/upgrades.md). These files never change; each later format gets files of its own.
 *
 * <p>Commit 7808e64b wrote {@code replicated-seats.json}, a sharded replicated service, and {@code
 * syntax-4.json}, whose program has the other syntax that release 3 lacked. {@code watermarks.json}
 * has the step that commit 69d50bbf added, {@code keyed-gate.json} the logged gate of b0052694, and
 * {@code http-workload.json} the workload of 6e6d45a3.
 *
 * <p>The archives hold what {@code dedalus plan} printed for the samples, for the sharded programs
 * with more pods, and for the {@code benchmark/set} programs with their steps. The commits c7210f8,
 * 6b98201, abb0351, aa1b089, a7cf218 and 6277b9f4 wrote those of the library revisions 1 to 6.
 * {@code release-1.zip} has the programs of c53a493 that have no sample.
 */
class ReleasedPlansTest {
  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/plan/released");

  static List<Path> plans() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("plans")
  void opens(Path file) throws Exception {
    String text = Files.readString(file);
    assertEquals(text, PlanJson.write(PlanJson.read(text)));
  }

  /** Reading a plan repeats its steps, and fails unless they give the recorded hash. */
  @ParameterizedTest
  @Tag("slow-rewrites")
  @CsvSource({
    "release-1, 6",
    "revision-1, 19",
    "revision-2, 19",
    "revision-3, 25",
    "revision-4, 30",
    "revision-5, 34",
    "revision-6, 34"
  })
  void everyPlanOfAReleaseOpens(String archive, int count) throws Exception {
    try (ZipFile zip = new ZipFile(FOLDER.resolve(archive + ".zip").toFile())) {
      assertEquals(count, zip.size());
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String text = new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
        Plan plan = assertDoesNotThrow(() -> PlanJson.read(text), entry.getName());
        assertEquals(PlanJson.readHash(text), plan.hash(), entry.getName());
        assertEquals(text, PlanJson.write(plan), entry.getName());
        assertEquals(Optional.empty(), plan.warning(), entry.getName());
      }
    }
  }

  /** Commit a7cf218 wrote the plan. */
  @Test
  void unsafeFirstStepsOpenWithAWarningButAreNotCertifiedAgain() throws Exception {
    String text = Files.readString(FOLDER.resolveSibling("unsafe-first-step.json"));
    Plan plan = PlanJson.read(text);
    assertEquals(text, PlanJson.write(plan));
    assertEquals(
        "plan 2368b64944f3d7b3d68d48ba895bc2d8 may be unsafe if a node crashes while it starts: r3 can"
            + " change the durable `age` at every start, because it depends on the volatile `seen`,"
            + " and the processes of `keeper` commit their first steps separately. The plan still"
            + " runs, but migrate to a new one; see docs/operate/upgrades.md#unsafe-first-steps",
        plan.warning().orElseThrow());
    assertEquals(
        "first-step",
        assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(text)).condition());
  }

  /**
   * The plan broadcasts a channel that is not declared {@code may repeat}, as release 3 allowed.
   */
  @Test
  void anUndeclaredBroadcastOpensButIsNotCertifiedAgain() throws Exception {
    String text = Files.readString(FOLDER.resolveSibling("undeclared-broadcast.json"));
    assertEquals(text, PlanJson.write(PlanJson.read(text)));
    assertEquals(
        "repeat",
        assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(text)).condition());
  }
}
