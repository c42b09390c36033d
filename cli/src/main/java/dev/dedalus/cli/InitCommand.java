package dev.dedalus.cli;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.Metadata;
import dev.dedalus.process.ExitStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus init}. */
@Command(
    name = "init",
    description = "Creates a project with a working program, tests and a manifest.",
    footer = {
      "",
      "Examples:",
      "  dedalus init --replicated shop",
      "  dedalus init ledger",
      "",
      "The directory must not exist yet. It gets NAME.ded (the program and its tests),"
          + " NAME.yaml (the manifest), kustomization.yaml and README.md."
    })
final class InitCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Option(
      names = "--replicated",
      description =
          "Create a replicated service, which you write for one node and which runs on three Raft"
              + " servers. Without this option, the program has one ordinary component, as a start"
              + " for a protocol of your own.")
  private boolean replicated;

  @Parameters(
      paramLabel = "NAME",
      description =
          "Name of the protocol and of its new directory, or a path that ends in that name."
              + " Use up to 40 lower-case letters, digits and dashes, starting with a letter.")
  private Path folder = Path.of("");

  InitCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    String name = String.valueOf(folder.getFileName());
    if (!name.matches(Metadata.NAME)) {
      throw CommandException.usage(
          "a name must have up to 40 lower-case letters, digits and dashes, and begin with a letter; "
              + SourceArguments.quoted(name)
              + " does not");
    }
    try {
      Path parent = folder.toAbsolutePath().getParent();
      Files.createDirectories(Objects.requireNonNull(parent));
      Files.createDirectory(folder);
      String kind = replicated ? "replicated/" : "protocol/";
      for (String file : List.of("NAME.ded", "NAME.yaml", "README.md")) {
        write(file, template(kind + file), name);
      }
      write("kustomization.yaml", template("kustomization.yaml"), name);
    } catch (FileAlreadyExistsException e) {
      throw CommandException.usage(e.getFile() + " already exists");
    } catch (IOException e) {
      throw CommandException.failed(folder + " cannot be written: " + Causes.describe(e));
    }
    terminal.print(next(name));
    return ExitStatus.DONE;
  }

  private void write(String file, String template, String name) throws IOException {
    Files.writeString(folder.resolve(named(file, name)), named(template, name));
  }

  private String next(String name) {
    String path = SourceArguments.quoted(folder.resolve(name).toString());
    String kind = replicated ? "replicated service" : "protocol";
    return """
    %s has a %s with tests. Try:
      %s dev %s.ded
      %s run %s.yaml
    """
        .formatted(folder, kind, terminal.command(), path, terminal.command(), path);
  }

  /** Programs have no dashes in their names. */
  private static String named(String text, String name) {
    return text.replace("NAME", name).replace("PROGRAM", name.replace('-', '_'));
  }

  private static String template(String file) throws IOException {
    try (InputStream stream = InitCommand.class.getResourceAsStream("init/" + file)) {
      return new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
