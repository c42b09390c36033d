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
 * syntax-4.json}, whose program has the other syntax that release 3 lacked.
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
