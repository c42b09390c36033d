package dev.dedalus.e2e;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that some command runs every test, and prints the number of test methods per tier. */
class TiersTest {
  private static final List<TestMethod> METHODS = TestMethod.all();

  /** For the tag of each slow group of Java tests: the suffix of the classes that it runs. */
  private static final Map<String, String> SLOW_GROUPS =
      Pattern.compile("(?m)^([a-z-]+)\\|(Test|IT|E2E)\\|")
          .matcher(String.join("\n", Repository.lines(Path.of("e2e/slow"))))
          .results()
          .collect(toMap(row -> "slow-" + row.group(1), (MatchResult row) -> row.group(2)));

  @Test
  void everyTestBelongsToATier() {
    assertEquals(
        List.of(),
        METHODS.stream().filter(method -> tier(method).isEmpty()).toList(),
        "name the class *Test, *IT or *E2E, and use only the tag tier-2 or that of a slow group");
    METHODS.stream()
        .collect(groupingBy(method -> tier(method).orElseThrow(), TreeMap::new, counting()))
        .forEach((tier, count) -> System.err.printf("%5d test methods: %s%n", count, tier));
  }

  @Test
  void everyModuleRunsItsIntegrationTests() {
    assertEquals(
        List.of(),
        Repository.files("").stream()
            .map(Path::toString)
            .filter(file -> file.endsWith("IT.java"))
            .map(file -> Path.of(file.replaceFirst("src/test/.*", "pom.xml")))
            .distinct()
            .filter(pom ->
                Repository.lines(pom).stream()
                    .noneMatch(line -> line.contains("maven-failsafe-plugin")))
            .toList());
  }

  @Test
  void everySlowGroupHasTests() {
    assertEquals(
        List.of(),
        SLOW_GROUPS.keySet().stream()
            .filter(tag -> METHODS.stream().noneMatch(method -> method.tags().contains(tag)))
            .toList());
  }

  @Test
  void everyBenchmarkIsDocumented() {
    String docs =
        Repository.files("docs").stream()
            .filter(file -> file.toString().endsWith(".md"))
            .flatMap(file -> Repository.lines(file).stream())
            .collect(joining("\n"));
    assertEquals(
        List.of(),
        METHODS.stream()
            .map(TestMethod::className)
            .filter(name -> name.endsWith("Benchmark") && !docs.contains(name))
            .distinct()
            .toList(),
        "say in docs/ what it measures and how to run it");
  }

  @Test
  void aWrongNameOrTagBelongsToNoTier() {
    assertEquals(Optional.empty(), tier(new TestMethod("ParserCheck", "m", Set.of())));
    assertEquals(Optional.empty(), tier(new TestMethod("RunIT", "m", Set.of("slow-unknown"))));
    assertEquals(Optional.empty(), tier(new TestMethod("RunTest", "m", Set.of("slow-kills"))));
    assertEquals(Optional.empty(), tier(new TestMethod("RunTest", "m", Set.of("smoke"))));
    assertEquals(Optional.empty(), tier(new TestMethod("RunIT", "m", Set.of("tier-2"))));
  }

  private static Optional<String> tier(TestMethod method) {
    String suffix = method.className().replaceFirst("^.*(Test|IT|E2E|Benchmark)$", "$1");
    String tags = String.join(",", method.tags());
    if (suffix.equals(SLOW_GROUPS.get(tags))) {
      return Optional.of("./build slow " + tags.substring("slow-".length()));
    }
    return switch (suffix + "/" + tags) {
      case "Test/", "IT/smoke" -> Optional.of("./build test");
      case "Test/tier-2" -> Optional.of("./build test -Dtier=2");
      case "IT/" -> Optional.of("./build integration");
      case "E2E/" -> Optional.of("./build e2e");
      case "Benchmark/" -> Optional.of("benchmarks");
      default -> Optional.empty();
    };
  }
}
