package dev.dedalus.e2e;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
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

/** The script {@code ./dedalus}, in a clone whose build lasts until its standard input ends. */
@EnabledOnOs(OS.LINUX)
class LauncherTest {
  private static final String MAVEN =
      """
      #!/bin/bash
      cat
      eval "$(grep '^modules=' dedalus)"
      for module in "${modules[@]}"; do
        mkdir -p "$module/src/main" "$module/target/classes"
        touch "$module/pom.xml"
      done
      echo built >>builds
      """;

  @TempDir private Path clone = Path.of("");

  @BeforeEach
  void createClone() throws IOException {
    Files.createDirectory(clone.resolve(".mvn"));
    for (String file : List.of("dedalus", "pom.xml", ".mvn/find-jdk.sh", ".mvn/jvm-options.sh")) {
      Files.copy(Repository.ROOT.resolve(file), clone.resolve(file), COPY_ATTRIBUTES);
    }
    assertTrue(Files.writeString(clone.resolve("mvnw"), MAVEN).toFile().setExecutable(true));
  }

  @Test
  void aSecondCommandWaitsForTheBuildOfTheFirst() throws Exception {
    Process first = start();
    String building = first.errorReader().readLine();
    Process second = start();
    String waiting = second.errorReader().readLine();
    first.getOutputStream().close();
    second.getOutputStream().close();

    assertEquals(List.of(0, 0), List.of(first.waitFor(), second.waitFor()));
    assertTrue(building.startsWith("dedalus: building"), building);
    assertTrue(waiting.startsWith("dedalus: waiting"), waiting);
    assertEquals(List.of("built"), Files.readAllLines(clone.resolve("builds")));
  }

  /** Java only prints its version, because the clone has no classes. */
  private Process start() throws IOException {
    ProcessBuilder command = new ProcessBuilder(clone.resolve("dedalus").toString());
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("DEDALUS_JAVA_OPTIONS", "--version");
    command.environment().put("LC_ALL", "C");
    return command.start();
  }
}
