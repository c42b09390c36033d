package dev.dedalus.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.advice.Adviser;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cli.tune.EditableTexts;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.inputs.ShardingFindings;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.syntax.DiagnosticJson;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus check}. */
@Command(
    name = "check",
    description = "Reports all errors and warnings in programs and manifests.",
    footer = {
      "",
      "Examples:",
      "  dedalus check crds/samples/voting-small.yaml",
      "  dedalus check --output json crds/samples/voting.yaml crds/samples/voting-small.yaml",
      "",
      "For a program with `sharded by`, the command also tests that its keys are independent,"
          + " or proves it for a replicated component;"
          + " see docs/write/testing.md. The text output also says if a small edit may let a"
          + " component run on more nodes, which 'dedalus tune' shows, and if a manifest admits"
          + " anonymous clients. These two notes affect neither the JSON output nor the exit"
          + " status.",
      "",
      "Exits with status 1 if there is an error. Warnings do not affect the exit status."
    })
final class CheckCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "A manifest, a program (*.ded), or a plan written by 'dedalus plan'.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      description = "Set a parameter of the .ded programs. A manifest sets its own parameters.")
  private Map<String, String> parameters = new TreeMap<>();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  CheckCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    List<CheckedFile> readings = new ArrayList<>();
    for (Path file : files) {
      ReadResult read = InputReader.read(file, parameters);
      ShardingFindings tested = ShardingFindings.of(read);
      readings.add(new CheckedFile(read, tested.findings(), tested.inconclusive()));
    }
    switch (output) {
      case text -> readings.forEach(reading -> terminal.print(text(reading)));
      case json -> terminal.print(json(readings));
    }
    boolean wrong =
        readings.stream().flatMap(one -> one.findings().stream()).anyMatch(Finding::error);
    return wrong ? ExitStatus.WRONG_INPUT : ExitStatus.DONE;
  }

  /** A file with all its findings, and the reason why its shards could not be tested, if any. */
  private record CheckedFile(
      ReadResult read, List<Finding> findings, Optional<String> inconclusive) {}

  private String text(CheckedFile reading) {
    List<Finding> findings = reading.findings();
    String name = reading.read().source().name();
    return DiagnosticText.print(findings)
        + name
        + ": "
        + count(findings)
        + "\n"
        + reading
            .inconclusive()
            .map(reason ->
                name + ": the test of `sharded by` had no result, because " + reason + "\n")
            .orElse("")
        + (ShardingFindings.isProved(reading.read())
            ? name + ": the sharding is proved: every request uses only the rows of its own key\n"
            : "")
        + advice(reading.read())
        + openNotice(reading.read());
  }

  /** A notice and not a warning, because the manifest has asked for it. */
  private static String openNotice(ReadResult reading) {
    boolean isOpen =
        reading.inputs().isPresent()
            && reading
                .manifest()
                .filter(manifest -> manifest.protocol().spec().access().admitsAnonymous())
                .isPresent();
    return isOpen
        ? reading.source().name()
            + ": with spec.access.anonymous, every pod that can connect may read and change the data\n"
        : "";
  }

  /** Says only that there is advice, because finding it requires planning. */
  private String advice(ReadResult reading) {
    List<String> components =
        EditableTexts.of(reading, parameters.keySet())
            .map(texts ->
                Adviser.improvable(
                    reading.inputs().orElseThrow().program(),
                    reading.inputs().orElseThrow().workload(),
                    texts))
            .orElse(List.of());
    return components.isEmpty()
        ? ""
        : reading.source().name()
            + ": an edit may let "
            + String.join(" and ", components)
            + " run on more nodes; dedalus tune searches for one\n";
  }

  /** The document of a single file, or a list of one for each. */
  private static String json(List<CheckedFile> readings) {
    ArrayNode documents = JsonNodeFactory.instance.arrayNode();
    for (CheckedFile reading : readings) {
      documents.add(DiagnosticJson.of(reading.read().source().name(), reading.findings()));
    }
    return (documents.size() == 1 ? documents.get(0) : documents).toString();
  }

  /** How many there are of each kind: {@code 2 errors, 1 warning}. */
  private static String count(List<Finding> findings) {
    long errors = findings.stream().filter(Finding::error).count();
    long warnings = findings.size() - errors;
    return number(errors, "error") + ", " + number(warnings, "warning");
  }

  private static String number(long count, String noun) {
    return count == 1 ? "1 " + noun : count + " " + noun + "s";
  }
}
