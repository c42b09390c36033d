package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.trace.ExplainedRun;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.RuleSources;
import dev.dedalus.trace.TraceHeading;
import dev.dedalus.trace.TraceHtml;
import dev.dedalus.trace.TraceJson;
import dev.dedalus.trace.TraceText;
import dev.dedalus.wal.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import picocli.CommandLine.Option;

/** The option of {@code test} that writes the trace of one run to files. */
final class TraceOption {
  private static final String NAME = "--trace";

  @Option(
      names = NAME,
      paramLabel = "FILE",
      description =
          "Write the first failed run, or else the first run, with all rows and derivations."
              + " FILE ends in .html (a diagram), .json or .txt. Can be repeated.")
  private List<Path> files = new ArrayList<>();

  boolean isGiven() {
    return !files.isEmpty();
  }

  /** Checks the files before the tests run, which can take long. */
  void check() throws CommandException {
    for (Path file : files) {
      var _ = format(file);
      Path directory = file.toAbsolutePath().getParent();
      if (Files.isDirectory(file)) {
        throw CommandException.usage(NAME + ": " + file + " is a directory; name a file");
      }
      if (directory == null || !Files.isDirectory(directory)) {
        throw CommandException.usage(NAME + ": the directory of " + file + " does not exist");
      }
    }
  }

  /** Writes each file, and reports that on standard error. */
  void write(RecordedRun recorded, TraceHeading heading, RuleSources sources, Terminal terminal)
      throws CommandException {
    ExplainedRun run = ExplainedRun.of(recorded, sources);
    for (Path file : files) {
      try {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
          // Rows can contain the keys that were passed as parameters.
          var _ = OwnerOnly.createFile(file);
        }
        Files.writeString(file, format(file).apply(run, heading));
      } catch (IOException e) {
        throw CommandException.failed(NAME + ": cannot write " + file + ": " + e);
      }
      terminal.errors().println("wrote the trace of " + heading.test() + " to " + file);
    }
    run.omissions().forEach(omission -> terminal.errors().println("note: " + omission));
  }

  private static BiFunction<ExplainedRun, TraceHeading, String> format(Path file)
      throws CommandException {
    String name = file.toString().toLowerCase(Locale.ROOT);
    return switch (name.substring(Math.max(0, name.lastIndexOf('.')))) {
      case ".html" -> TraceHtml::of;
      case ".json" -> (run, heading) -> TraceJson.of(run, heading) + "\n";
      case ".txt" -> TraceText::of;
      default ->
          throw CommandException.usage(
              NAME + ": the name " + file + " must end in .html, .json or .txt to select a format");
    };
  }
}
