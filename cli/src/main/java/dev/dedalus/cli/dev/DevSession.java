package dev.dedalus.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.syntax.DiagnosticText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps a {@link DevServer} on the latest valid version of a file, and reports each save. */
public final class DevSession implements AutoCloseable {
  private final Path file;
  private final Map<String, String> parameters;
  private final Terminal terminal;
  private final WatchedFiles files;
  private final LocalCredentials credentials;
  private final DevServer server;
  private final BackgroundTests tests;
  private volatile String name = "";
  private volatile String errors = "";
  private volatile String warnings = "";
  private volatile String failure = "";
  private final AtomicInteger versions = new AtomicInteger();

  /**
   * Creates a session that serves nothing yet.
   *
   * @param arguments the file and the parameters, as words of a command
   * @param port the client port, or 0 for any free port
   */
  public DevSession(
      Path file,
      Map<String, String> parameters,
      String arguments,
      int port,
      LocalCredentials credentials,
      Terminal terminal) {
    this.credentials = credentials;
    this.file = file;
    this.parameters = parameters;
    this.terminal = terminal;
    this.files = new WatchedFiles(file);
    this.tests = new BackgroundTests(terminal, arguments);
    this.server = new DevServer(port, credentials.files(), this::failed);
  }

  /** Returns the name of the first version that was served, or empty before that. */
  public Optional<String> name() {
    return Optional.of(name).filter(one -> !one.isEmpty());
  }

  /** Returns the client port. */
  public int port() {
    return server.address().getPort();
  }

  /** Returns what the client port requires. */
  public LocalCredentials credentials() {
    return credentials;
  }

  DevServer server() {
    return server;
  }

  /** Reloads the file if it has been saved. */
  public synchronized void poll() {
    if (files.poll()) {
      reload(true);
    }
  }

  /** Loads the file, or reports why the previous version keeps running. */
  public synchronized void reload(boolean keepsData) {
    tests.cancel();
    try {
      load(keepsData);
      errors = "";
    } catch (CommandException refused) {
      errors =
          refused.getMessage()
              + "\n"
              + (name.isEmpty()
                  ? "Nothing is served until you correct the file."
                  : "The previous version keeps serving.");
      terminal.errors().println(errors);
    }
  }

  /** Starts the saved version empty, or the running one if the file has a mistake. */
  synchronized void clear() throws CommandException {
    reload(false);
    if (!errors.isEmpty()) {
      server.load(server.version().orElseThrow(), false, _ -> {});
      failure = "";
      versions.incrementAndGet();
    }
  }

  private void load(boolean keepsData) throws CommandException {
    long startNanos = System.nanoTime();
    ReadResult read = InputReader.read(file, parameters);
    files.add(read);
    Inputs inputs =
        read.inputs()
            .orElseThrow(() ->
                CommandException.input(DiagnosticText.print(read.findings()).stripTrailing()));
    StringBuilder notes =
        new StringBuilder(
            DiagnosticText.print(
                read.findings().stream()
                    .filter(one -> !one.source().name().startsWith("library:"))
                    .toList()));
    ProgramVersion next = ProgramVersion.of(read);
    Optional<ProgramVersion> before = server.version().filter(_ -> keepsData);
    if (before.filter(next::runsLike).isPresent()) {
      terminal.print("the rules are unchanged");
    } else {
      boolean converts =
          next.isService()
              && before.filter(ProgramVersion::isService).isPresent()
              && (before.get().component().equals(next.component()) || server.hasRows());
      try {
        server.load(
            next, converts, warning -> notes.append("warning: ").append(warning).append('\n'));
      } catch (CommandException refused) {
        throw CommandException.input(
            "cannot load "
                + file
                + ": "
                + refused.getMessage()
                + (converts ? "\nTo start empty instead, use \"Clear data\" on the page." : ""));
      }
      failure = "";
      if (versions.incrementAndGet() == 1) {
        name = inputs.name();
      } else {
        terminal.print(
            "reloaded in %d ms, %s"
                .formatted(
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                    converts ? "with the data" : "without data"));
      }
    }
    warnings = notes.toString();
    terminal.errors().print(warnings);
    tests.start(inputs.program());
  }

  private void failed(String problem) {
    if (!problem.equals(failure)) {
      failure = problem;
      terminal.errors().println(Terminal.printable(problem));
    }
  }

  /** Returns all that the page shows, except the forms and the rows. */
  ObjectNode state() throws CommandException {
    BackgroundTests.Report tested = tests.report();
    return server
        .state()
        .put("name", name)
        .put("port", port())
        .put("version", versions.get())
        .put("errors", String.join("\n", errors, failure, tested.failures()).strip())
        .put("warnings", warnings)
        .put("tests", tested.summary());
  }

  @Override
  public void close() {
    tests.close();
    server.close();
  }
}
