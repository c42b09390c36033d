package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The programs of docs/reference/client-api.md, each against a store that runs. */
@Timeout(300)
class ClientsPageIT {
  /** What the Java client consists of and depends on; nothing else is on its class path. */
  private static final List<String> CLIENT =
      List.of("/client/", "dedalus-client", "/values/", "dedalus-values", "/jackson-", "/netty-");

  @TempDir private static Path temporary = Path.of("");
  private static @Nullable Running store;

  @BeforeAll
  static void startTheStore() throws Exception {
    store = Running.start(temporary, "--base", "crds/samples/kv.yaml");
  }

  @AfterAll
  static void stopTheStore() {
    if (store != null) {
      store.close();
    }
  }

  @Test
  void curl() throws Exception {
    String out = run("sh", "example.sh", "sh");
    assertTrue(out.endsWith("\"value\":\"world\"}}"), out);
  }

  @Test
  void python() throws Exception {
    assertEquals("world\n", run("python", "example.py", "python3"));
  }

  @Test
  @Tag("slow-docs")
  void go() throws Exception {
    assertEquals("world\n", run("go", "example.go", "go", "run"));
  }

  @Test
  void java() throws Exception {
    String classes =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> CLIENT.stream().anyMatch(entry::contains))
            .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    assertEquals("\"world\"\n", run("java", "Example.java", java, "-cp", classes));
  }

  /** What the example in a language prints; skipped where that is not installed. */
  private static String run(String language, String name, String... command) throws Exception {
    Assumptions.assumeTrue(isThere(command[0]), command[0] + " is not installed");
    String page = Files.readString(CliProcess.ROOT.resolve("docs/reference/client-api.md"));
    int start = page.indexOf("```" + language + "\n") + language.length() + 4;
    Path file = temporary.resolve(name);
    Files.writeString(file, page.substring(start, page.indexOf("```", start)));
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of(file.toString(), Objects.requireNonNull(store).url()));
    Path errors = temporary.resolve(name + ".err");
    Process process = new ProcessBuilder(words).redirectError(errors.toFile()).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> read(errors));
    return out;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private static boolean isThere(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder).resolve(program)));
  }
}
