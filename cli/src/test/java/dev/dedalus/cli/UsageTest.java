package dev.dedalus.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.kubectl.KubectlCommand;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageTest {
  private static final String SAMPLE = "../crds/samples/voting-small.yaml";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apply",
        "backup",
        "compare",
        "calibrate",
        "bench",
        "call",
        "check",
        "completion",
        "convert",
        "dev",
        "lsp",
        "query",
        "explain",
        "init",
        "log",
        "plan",
        "run",
        "status",
        "test",
        "tune",
        "version"
      })
  void everyCommandHasAPage(String command) throws IOException {
    Outcome outcome = Outcome.of(command, "--help");
    assertEquals(0, outcome.status());
    Golden.check("help/" + command + ".txt", outcome.out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "approve", "backup", "compare", "diff", "explain", "query", "replace", "restore", "status"
      })
  void everyCommandOfThePluginHasAPage(String command) throws IOException {
    Outcome outcome = Outcome.ofPlugin(command, "--help");
    assertEquals(0, outcome.status());
    Golden.check("help/kubectl/" + command + ".txt", outcome.out());
  }

  @Test
  void theFirstPageOfThePluginListsTheCommands() throws IOException {
    Outcome outcome = Outcome.ofPlugin("--help");
    assertEquals(0, outcome.status());
    Golden.check("help/kubectl/dedalus.txt", outcome.out());
  }

  @Test
  void theFirstPageListsTheCommands() throws IOException {
    Outcome outcome = Outcome.of("--help");
    assertEquals(0, outcome.status());
    Golden.check("help/dedalus.txt", outcome.out());
  }

  @Test
  void theManualHasTheGeneratedReference() throws IOException {
    PrintStream unused = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    Terminal terminal = new Terminal(unused, unused, false, "dedalus");
    Golden.check(
        Path.of("../docs/reference/commands.md"),
        CommandsPage.of(
            Main.commands(terminal, StopSignal.none(), new RunningProtocols(Path.of("unused"))),
            KubectlCommand.of(terminal, StopSignal.none())));
  }

  @Test
  void withoutACommandThePageIsPrinted() {
    Outcome outcome = Outcome.of();
    assertEquals(2, outcome.status());
    assertEquals("", outcome.out());
    assertTrue(outcome.errors().contains("dedalus: a command is needed"), outcome.errors());
  }

  @Test
  void versionIsTheBuilds() {
    Outcome outcome = Outcome.of("--version");
    assertEquals(0, outcome.status());
    assertTrue(
        outcome.out().matches("dedalus [0-9]+\\.[0-9]+\\.[0-9]+\\S* \\(Java [0-9]+\\)\n"),
        outcome.out());
  }

  @Test
  void formatsAreNamed() {
    Outcome outcome = Outcome.of("version", "--output", "json");
    assertTrue(
        outcome
            .out()
            .contains(
                "\"formats\":{\"plan\":1,\"resources\":\"dedalus.dev/v1alpha1\",\"frames\":1,"
                    + "\"log\":2}"),
        outcome.out());
    assertTrue(Outcome.of("version").out().contains("\nplans      format 1\n"));
  }

  @Test
  void shellsCompleteCommandsAndOptions() {
    assertTrue(Outcome.of("completion", "bash").out().contains("--outstanding"));
    String fish = Outcome.of("completion", "fish").out();
    assertTrue(fish.contains("'__fish_seen_subcommand_from bench' -l rate -r -d 'Schedule"), fish);
  }

  @Test
  void fishDescriptionsAreSingleQuotedWords() {
    String fish = Outcome.of("completion", "fish").out();
    assertTrue(fish.contains("-d 'Prints the plan that meets a manifest\\'s goals.'\n"), fish);
    for (String line : fish.lines().toList()) {
      String unescaped = line.replace("\\\\", "").replace("\\'", "");
      assertTrue(unescaped.matches("complete -c dedalus -n ('[^']+')?[^']+ -d '[^']+'"), line);
    }
  }

  @Test
  void wrongUsageIsASentence() {
    assertUsage("dedalus: there is no such command\nDid you mean: dedalus run?", "rum", SAMPLE);
    assertUsage("Missing required parameter: 'MANIFEST'", "run");
    assertUsage("--load needs --for, such as --for 20s", "run", "--load", "3", SAMPLE);
    assertUsage("--port must be from 1 to 65535", "run", "--port", "70000", SAMPLE);
    assertUsage("expected a time such as 500ms, 20s or 5m, not 20", "run", "--for", "20", SAMPLE);
    assertUsage("expected one of [text, json]", "check", "--output", "xml", SAMPLE);
    assertUsage("mutually exclusive", "plan", "--base", "--steps", "x.json", SAMPLE);
    assertUsage("mutually exclusive", "test", "--seed", "1", "--seeds", "2", SAMPLE);
    assertUsage("--seeds must be from 1 to 1000000000", "test", "--seeds", "0", SAMPLE);
    assertUsage(
        "the program has no test x; it has: every_command_is_answered, nobody_answers_alone",
        "test",
        SAMPLE,
        "x");
    assertUsage("omit --base", "bench", "--base", "--compare", SAMPLE);
    assertUsage("Http, Batches or Binary", "bench", "--transport", "grpc", SAMPLE);
    assertUsage(
        "--url starts no protocol", "bench", "--url", "http://127.0.0.1:1", "--compare", SAMPLE);
    assertUsage("use --output html", "explain", "--analyze", "--output", "svg", "items");
    assertUsage("uses the running plan", "explain", "--analyze", "--base", "items");
    assertUsage("--outstanding must be from 1", "bench", "--outstanding", "0", SAMPLE);
    assertUsage("--connections must be from 1 to 1000", "bench", "--connections", "1001", SAMPLE);
    assertUsage("set --outstanding to at least 301", "bench", "--connections", "301", SAMPLE);
    assertUsage("--keys must be from 1", "bench", "--keys", "0", SAMPLE);
    assertUsage("--zipf must be from 0 to 4", "bench", "--zipf", "NaN", SAMPLE);
    assertUsage("--keys and --zipf need a program", "bench", "--base", "--zipf", "1", SAMPLE);
    assertUsage("--rate must be from 1 to 1000000", "bench", "--rate", "0", SAMPLE);
    assertUsage("omit --requests", "bench", "--machine", "0.1", "--requests", "9", SAMPLE);
    assertUsage("--machine must be from 0.01 to ", "bench", "--machine", "2", SAMPLE);
    assertUsage("--machine must be from 0.01 to ", "bench", "--machine", "NaN", SAMPLE);
    assertUsage("no protocol nobody runs here", "call", "nobody", "command", "x");
    assertUsage(
        "--from must be one of hydroflow, molly, paper, not ded",
        "convert",
        "--from",
        "ded",
        SAMPLE);
    assertUsage("Missing required option: '--from=DIALECT'", "convert", SAMPLE);
    assertUsage("either as arguments or with --json", "call", "a", "b", "c", "--json", "{}");
  }

  private static void assertUsage(String expected, String... arguments) {
    Outcome outcome = Outcome.of(arguments);
    assertTrue(outcome.errors().contains(expected), outcome.errors());
    assertEquals(2, outcome.status(), outcome.errors());
    assertEquals("", outcome.out());
  }
}
