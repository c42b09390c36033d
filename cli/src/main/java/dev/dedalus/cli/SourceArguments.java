package dev.dedalus.cli;

import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.syntax.SourceText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a command is about: a manifest, or a program and its parameters. */
final class SourceArguments {
  @Parameters(
      index = "0",
      paramLabel = "MANIFEST",
      description = "A manifest, a program (*.ded), or a plan written by 'dedalus plan'.")
  private Path file = Path.of("");

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      description = "Set a parameter of a .ded program. A manifest sets its own parameters.")
  private Map<String, String> parameters = new TreeMap<>();

  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description = "Plan with this machine profile, written by 'dedalus calibrate'.")
  private Optional<Path> profile = Optional.empty();

  SourceArguments() {}

  /** Names a file without parameters and without a profile. */
  SourceArguments(Path file) {
    this.file = file;
  }

  Path file() {
    return file;
  }

  Map<String, String> parameters() {
    return parameters;
  }

  /** Returns the profile of the option, which takes precedence over that of a manifest. */
  Optional<MachineProfile> profile() throws CommandException {
    if (profile.isEmpty()) {
      return Optional.empty();
    }
    SourceText text = TextFile.read(profile.get());
    try {
      return Optional.of(ProfileJson.read(text.text()));
    } catch (IllegalArgumentException e) {
      throw CommandException.input(text.name() + " is not a machine profile: " + e.getMessage());
    }
  }

  /** Returns some inputs with the profile of the option, if there is one. */
  Inputs profiled(Inputs inputs) throws CommandException {
    Optional<MachineProfile> given = profile();
    Optional<String> mismatch = given.flatMap(one -> one.components().mismatch(inputs.program()));
    if (mismatch.isPresent()) {
      throw CommandException.input(
          profile.orElseThrow() + " " + mismatch.get() + "; run dedalus calibrate with " + file);
    }
    return given.map(inputs::on).orElse(inputs);
  }

  /** The words that say this, as a shell takes them. */
  String words() {
    StringBuilder words = new StringBuilder(words(parameters));
    profile.ifPresent(
        path -> words.append("--profile ").append(quoted(path.toString())).append(' '));
    return words.append(quoted(file.toString())).toString();
  }

  /** Returns the options for some parameters, each followed by a space. */
  static String words(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(one -> "-p " + quoted(one.getKey() + "=" + one.getValue()) + " ")
        .collect(Collectors.joining());
  }

  /** A word as a shell takes it. */
  static String quoted(String word) {
    return word.matches("[A-Za-z0-9_./=:,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
