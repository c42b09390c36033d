package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs the clients in both documented ways, and runs the manual's examples and its batch. */
@Tag("slow-clients")
@Timeout(600)
class ClientLibrariesPageIT {
  /** Git replaces this URL with the repository that the test has created. */
  private static final String REPOSITORY = "git.example.test/dedalus.git";

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void examplesWork() throws Exception {
    shell(TestClient.SOURCES, "./package \"$DIST\"", "");
    shell(
        work.resolve("repository"),
        """
        mkdir clients; cp -R "$1/go" "$1/python" clients
        git init -q -b main; git add .; git -c user.name=test -c user.email=test@example.test commit -qm clients
        """,
        TestClient.SOURCES.toString());
    List<String> blocks = blocks("clients.md");
    try (Running store = Running.start(temporary, "--base", "crds/samples/store.yaml")) {
      List<String> batch = blocks("batches.md");
      assertEquals(outcomes(batch.get(1)), outcomes(shell(work, batch.get(0), store.url())));
      for (int way = 0; way < 2; way++) {
        Path go = Files.createDirectory(work.resolve("go" + way));
        Files.writeString(go.resolve("main.go"), blocks.get(2));
        requireStored(
            shell(go, "go mod init example\n" + blocks.get(way) + "go run . \"$1\"", store.url()));
        if (way == 0) {
          // A colleague has the repository, but neither the release files nor this module cache.
          shell(go, "GOPROXY=off GOMODCACHE=\"$1\" go build", work + "/other-modules");
        }
        Path python = Files.createDirectory(work.resolve("python" + way));
        Files.writeString(python.resolve("main.py"), blocks.get(5));
        requireStored(
            shell(
                python,
                "python3 -m venv v; . v/bin/activate\n"
                    + blocks.get(3 + way)
                    + "python main.py \"$1\"",
                store.url()));
        Files.writeString(python.resolve("main.py"), blocks.get(6));
        requireStored(shell(python, "v/bin/python main.py \"$1\"", store.url()));
      }
    }
  }

  /** The order of execution decides the versions. */
  private static List<String> outcomes(String lines) {
    return lines
        .replaceAll("\"(version|id)\":\\d+", "$1")
        .lines()
        .filter(line -> !line.isEmpty())
        .sorted()
        .toList();
  }

  private static void requireStored(String output) {
    assertTrue(output.lines().toList().getLast().matches("stored [1-9][0-9]*"), output);
  }

  private static List<String> blocks(String page) throws IOException {
    return Pattern.compile("(?s)```\\w+\n(.*?)```")
        .matcher(Files.readString(CliProcess.ROOT.resolve("docs/reference/" + page)))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private String shell(Path directory, String script, String argument) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder("sh", "-ec", script, "sh", argument)
            .directory(Files.createDirectories(directory).toFile())
            .redirectErrorStream(true);
    command
        .environment()
        .putAll(
            Map.of(
                "DIST",
                work + "/dist",
                "REPOSITORY",
                REPOSITORY,
                "GOPRIVATE",
                "git.example.test",
                "GOMODCACHE",
                work + "/modules",
                "GOFLAGS",
                "-modcacherw -trimpath",
                "CGO_ENABLED",
                "0",
                "GIT_ALLOW_PROTOCOL",
                "file:https",
                "GIT_CONFIG_GLOBAL",
                gitConfiguration()));
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), script + output);
    return output;
  }

  /** Go leaves out the suffix. */
  private String gitConfiguration() throws IOException {
    return Files.writeString(
            work.resolve("gitconfig"),
            """
            [url "file://%s/repository"]
            insteadOf = https://%s
            insteadOf = https://%s
            """
                .formatted(work, REPOSITORY, REPOSITORY.replace(".git", "")))
        .toString();
  }
}
