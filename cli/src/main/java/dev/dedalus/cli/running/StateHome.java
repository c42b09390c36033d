package dev.dedalus.cli.running;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The parent of a user's default data directories. Their names are a stored format: a run must find
 * the directory of every earlier release.
 */
public record StateHome(Path path) {
  private static final int HASH_BYTES = 6;
  private static final int NAME_LENGTH_MAX = 64;

  /** Follows the XDG Base Directory Specification, which ignores a relative path. */
  public static StateHome ofUser() {
    return new StateHome(
        variable("XDG_STATE_HOME")
            .orElseGet(() ->
                variable("HOME")
                    .orElseGet(() -> Path.of(System.getProperty("user.home")))
                    .resolve(".local/state"))
            .resolve("dedalus"));
  }

  private static Optional<Path> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).map(Path::of).filter(Path::isAbsolute);
  }

  /**
   * Returns the directory for a manifest, a program or a plan, by any path that leads to it. A pipe
   * has none.
   */
  public Optional<DataDirectory> directoryOf(Path file) throws CommandException {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    Path real;
    try {
      real = file.toRealPath();
    } catch (IOException e) {
      throw CommandException.usage(file + " cannot be read: " + Causes.describe(e));
    }
    String name = String.valueOf(real.getFileName()).replaceAll("[^\\w.-]", "_");
    return Optional.of(
        new DataDirectory(
            path.resolve(
                name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX))
                    + "-"
                    + Sha256.hex(real.toString(), HASH_BYTES))));
  }
}
