package dev.dedalus.cli.running;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.PlanFormatException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The protocols that this user runs on this machine: a file each, in a folder that only the user
 * can read, and a directory with the binding of each. A file whose process is gone counts as
 * absent, and is deleted when it is met.
 */
public final class RunningProtocols {
  private static final String END = ".json";
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private final Path folder;

  /** Those of a folder, which need not exist. */
  public RunningProtocols(Path folder) {
    this.folder = folder;
  }

  /** Explains why a command could not read the files of a running protocol, or reach it. */
  public static CommandException failure(String name, IOException failure) {
    return CommandException.failed(
        failure.getCause() instanceof PlanFormatException unreadable
            ? "cannot read the plan of " + name + ": " + unreadable.getMessage()
            : name + " has stopped: " + Causes.describe(failure));
  }

  /** Those of the user. */
  public static RunningProtocols ofUser() {
    String runtime = System.getenv("XDG_RUNTIME_DIR");
    return new RunningProtocols(
        runtime == null || runtime.isEmpty() || !Files.isDirectory(Path.of(runtime))
            ? Path.of(
                System.getProperty("java.io.tmpdir"), "dedalus-" + System.getProperty("user.name"))
            : Path.of(runtime, "dedalus"));
  }

  /** The protocol of this name. */
  public Optional<RunningProtocol> find(String name) {
    Path file = folder.resolve(name + END);
    if (!folder.equals(file.getParent())) {
      return Optional.empty();
    }
    Optional<RunningProtocol> found;
    try {
      found = RunningProtocol.read(Files.readString(file, StandardCharsets.UTF_8));
    } catch (IOException absent) {
      return Optional.empty();
    }
    if (found.isEmpty() || !found.get().isAlive()) {
      // A later process with the same id has replaced those keys with its own.
      found
          .map(RunningProtocol::process)
          .filter(id -> ProcessHandle.of(id).isEmpty())
          .ifPresent(this::deleteKeys);
      delete(name);
      return Optional.empty();
    }
    return found;
  }

  /**
   * The protocol of this name, which takes requests.
   *
   * @param terminal says how this command is called
   * @throws CommandException if there is none, or it is still starting
   */
  public RunningProtocol require(String name, Terminal terminal) throws CommandException {
    Optional<RunningProtocol> found = find(name);
    if (found.isEmpty()) {
      List<String> names = names();
      throw CommandException.usage(
          "no protocol "
              + name
              + " runs here; "
              + (names.isEmpty()
                  ? "start one with: " + terminal.command() + " run MANIFEST"
                  : "running: " + String.join(", ", names)));
    }
    if (found.get().reach().clientPorts().isEmpty()) {
      throw CommandException.failed(name + " is still starting; try again");
    }
    return found.get();
  }

  /** Like {@link #require}, for a command that needs the protocol's node processes. */
  public RunningProtocol requireNodes(String name, Terminal terminal) throws CommandException {
    RunningProtocol found = require(name, terminal);
    if (found.reach().devPage().isPresent()) {
      throw CommandException.input(
          name
              + " is served by 'dedalus dev' at "
              + found.reach().devPage().get()
              + "; this command needs 'dedalus run'");
    }
    if (found.reach().plan().isEmpty()) {
      throw CommandException.input(
          name + " was started by a version before 0.6.0; stop it, and run it again with this one");
    }
    return found;
  }

  /** Returns the directory with the binding of a protocol, which exists while that runs. */
  public Path binding(String name) {
    return folder.resolve(name + "-app");
  }

  /** The names of all, in order. */
  public List<String> names() {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + END)) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        names.add(name.substring(0, name.length() - END.length()));
      }
    } catch (IOException absent) {
      return List.of();
    }
    return names.stream().filter(name -> find(name).isPresent()).sorted().toList();
  }

  /**
   * Takes a name for this process.
   *
   * @throws CommandException if another process has it, or the folder cannot be written
   */
  public Claim claim(String name) throws CommandException {
    try {
      makeFolder();
      Path half = half(name, RunningProtocol.Reach.NONE);
      try {
        requireTrustedOwner(Files.getOwner(half));
        Optional<RunningProtocol> other = find(name);
        if (other.isEmpty()) {
          // Fails if another process was faster; the file is whole from the start.
          Files.createLink(folder.resolve(name + END), half);
          return new Claim(name);
        }
        throw CommandException.failed(
            name
                + " already runs here, in process "
                + other.get().process()
                + "; stop it first, or give this one another name");
      } finally {
        Files.deleteIfExists(half);
      }
    } catch (FileAlreadyExistsException e) {
      throw CommandException.failed(name + " is being started by another process");
    } catch (IOException e) {
      throw CommandException.failed("cannot write to " + folder + ": " + Causes.describe(e));
    }
  }

  /** Creates the directory for this process's keys. If it is killed, {@link #find} deletes them. */
  Path createKeyDirectory() throws IOException, CommandException {
    makeFolder();
    Path keys = keys(ProcessHandle.current().pid());
    new TemporaryDirectory(keys).close();
    Files.createDirectory(keys, OWNER_ONLY);
    requireTrustedOwner(Files.getOwner(keys));
    return keys;
  }

  /** Deletes the keys of a process. */
  void deleteKeys(long process) {
    try {
      new TemporaryDirectory(keys(process)).close();
      Files.deleteIfExists(folder);
    } catch (IOException _) {
      // Others use the folder, and leftover keys are valid for no later run.
    }
  }

  private Path keys(long process) {
    return folder.resolve(".keys-" + process);
  }

  /** Writes what is to become the file of a name. */
  private Path half(String name, RunningProtocol.Reach reach) throws IOException {
    RunningProtocol mine = RunningProtocol.ofThisProcess(name, reach);
    return Files.writeString(folder.resolve(name + "." + mine.process()), mine.write());
  }

  /**
   * Refuses a directory that another user has created in the shared temporary directory. That user
   * could replace the ports in it, and would then receive requests and the state transfer secret.
   * Under {@code sudo}, the directory can belong to the owner of its parent.
   */
  private void requireTrustedOwner(UserPrincipal self) throws IOException, CommandException {
    UserPrincipal owner = Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS);
    if (!owner.equals(self) && !owner.equals(Files.getOwner(folder.resolveSibling(".")))) {
      throw CommandException.failed(
          "cannot record the running protocol in %s, because it belongs to the user %s; remove it,"
                  .formatted(folder, owner.getName())
              + " or set XDG_RUNTIME_DIR to a directory of your own");
    }
  }

  private void makeFolder() throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    try {
      Files.createDirectory(folder, OWNER_ONLY);
    } catch (FileAlreadyExistsException e) {
      // Another process was faster.
    }
  }

  private void delete(String name) {
    try {
      new TemporaryDirectory(binding(name)).close();
      Files.deleteIfExists(folder.resolve(name + END));
      Files.deleteIfExists(folder);
    } catch (DirectoryNotEmptyException | NoSuchFileException e) {
      // Others use the folder.
    } catch (IOException e) {
      // A file that cannot be deleted is ignored for ever, since its process is gone.
    }
  }

  /** A name that this process has. */
  public final class Claim implements AutoCloseable {
    private final String name;

    private Claim(String name) {
      this.name = name;
    }

    /**
     * Says where the protocol is to be found.
     *
     * @throws CommandException if the file cannot be written
     */
    public void publish(RunningProtocol.Reach reach) throws CommandException {
      try {
        Path half = half(name, reach);
        Files.move(half, folder.resolve(name + END), StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        throw CommandException.failed("cannot write to " + folder + ": " + Causes.describe(e));
      }
    }

    /**
     * Writes the binding, and returns its directory. Clients see all of its files or none.
     *
     * @throws CommandException if a file cannot be written
     */
    public Path bind(Map<String, String> entries) throws CommandException {
      try {
        Path next = Files.createTempDirectory(folder, "." + name, OWNER_ONLY);
        for (Map.Entry<String, String> entry : entries.entrySet()) {
          Files.writeString(next.resolve(entry.getKey()), entry.getValue());
        }
        new TemporaryDirectory(binding(name)).close();
        return Files.move(next, binding(name), StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        throw CommandException.failed("cannot write to " + folder + ": " + Causes.describe(e));
      }
    }

    /** Gives the name back. */
    @Override
    public void close() {
      delete(name);
    }
  }
}
