package dev.dedalus.cli;

import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.StateHome;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say where {@code dedalus run} stores its data. At most one is given. */
final class DataOptions {
  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description =
          "Store the plan and the write-ahead logs (WALs) in this directory (default: one for each"
              + " file, in the directory `dedalus` of XDG_STATE_HOME or ~/.local/state).")
  private Optional<Path> data = Optional.empty();

  @Option(
      names = "--temporary",
      description = "Start empty, and lose all data on exit. The stored data stays as it is.")
  private boolean temporary;

  @Option(names = "--reset", description = "Delete the file's default directory, and start empty.")
  private boolean reset;

  /** The directory that the user has named. */
  Optional<DataDirectory> named() {
    return data.map(DataDirectory::new);
  }

  /** Keeps generated requests away from the data in the default directory. */
  void useForLoad() throws CommandException {
    if (reset) {
      throw CommandException.usage("--load does not use the stored data, so leave out --reset");
    }
    temporary = data.isEmpty();
  }

  /** The directory for whose data the file must be planned. */
  Optional<DataDirectory> resumed(Path file) throws CommandException {
    if (data.isPresent() || temporary || reset) {
      return named();
    }
    return StateHome.ofUser().directoryOf(file).filter(one -> Files.exists(one.planFile()));
  }

  /** Deletes the data in the default directory, if the user has asked for that. */
  void resetIfRequested(Path file) throws CommandException {
    Optional<DataDirectory> directory =
        reset ? StateHome.ofUser().directoryOf(file) : Optional.empty();
    if (directory.isPresent()) {
      directory.get().reset();
    }
  }

  /** The directory in which the file's plan runs, or empty if nothing outlives the run. */
  Optional<DataDirectory> directory(Path file, Plan plan) throws CommandException {
    Optional<DataDirectory> resumed = resumed(file);
    if (resumed.isPresent() || temporary || Backup.nodes(plan).isEmpty()) {
      return resumed;
    }
    Optional<DataDirectory> created = StateHome.ofUser().directoryOf(file);
    if (created.isEmpty()) {
      throw CommandException.usage(
          file + " is not a regular file, and so has no data directory; use --data or --temporary");
    }
    return created;
  }

  /** Adds the ways to an empty start to a failure that the default directory has caused. */
  CommandException explain(CommandException failure) {
    return data.isPresent()
        ? failure
        : failure.withAdvice("To start empty, use --temporary, or --reset to delete the data.");
  }
}
