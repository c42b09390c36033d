package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What commit c53a493 stored for the samples opens in this version, and is the same plan
 * (docs/operate/upgrades.md). These files never change; each later format gets files of its own.
 *
 * <p>Commit 7808e64b wrote {@code replicated-seats.json}, a sharded replicated service, and {@code
 * syntax-4.json}, whose program has the other syntax that release 3 lacked. {@code watermarks.json}
 * has the step that commit 69d50bbf added, {@code keyed-gate.json} the logged gate of b0052694, and
 * {@code http-workload.json} the workload of 6e6d45a3.
 */
class ReleasedPlansTest {
  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/plan/released");

  static List<Path> plans() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("plans")
  void opens(Path file) throws Exception {
    String text = Files.readString(file);
    assertEquals(text, PlanJson.write(PlanJson.read(text)));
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
