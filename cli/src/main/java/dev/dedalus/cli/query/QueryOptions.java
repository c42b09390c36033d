package dev.dedalus.cli.query;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.Omission;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.encoding.Json;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryException;
import dev.dedalus.query.QueryTable;
import dev.dedalus.query.TableSource;
import dev.dedalus.replicas.StoredTables;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments and the work that {@code dedalus query} and {@code kubectl dedalus query} share.
 */
public final class QueryOptions {
  /** The last paragraph of the commands' help. */
  public static final String EXIT_STATUSES =
      "Exits with status 1 if the query is invalid or too large,"
          + " and with status 3 if the data cannot be read or is incomplete. See docs/operate/data.md.";

  /**
   * The header in which {@code dedalus dev} returns the warnings of a query, as URL-encoded lines.
   */
  public static final String WARNINGS_HEADER = "Dedalus-Warnings";

  /**
   * Pending messages and restarts usually pass within moments, but each attempt is a whole copy.
   */
  private static final int ATTEMPTS_MAX = 3;

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final String ACCEPT = "To accept such a result, add --allow-incomplete.";

  @Parameters(
      index = "+",
      paramLabel = "QUERY",
      description = "A table's name, the body of a rule, or a whole rule.")
  private String text = "";

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default), csv, or json with one object on each line.")
  private ResultWriter.Format output = ResultWriter.Format.text;

  @Option(
      names = "--allow-incomplete",
      description =
          "Print the result with a warning, although it may lack the latest writes or the effects of"
              + " messages, or a sum counts equal rows once.")
  private boolean allowsIncomplete;

  /** The data lacks something that the result should have. */
  private static final class IncompleteException extends IOException {
    private static final long serialVersionUID = 1;

    IncompleteException(List<String> gaps) {
      super(String.join(". Also, ", gaps) + ". " + ACCEPT);
    }
  }

  /** Work that needs a temporary directory. */
  public interface Task {
    void run(Path scratch) throws IOException, CommandException;
  }

  /**
   * Runs a task, and returns the exit status. The copies in its directory are also deleted after
   * Ctrl-C.
   */
  public static int run(String source, Task task) throws CommandException {
    try (TemporaryDirectory scratch = TemporaryDirectory.create()) {
      scratch.deleteOnExit();
      task.run(scratch.path());
      return ExitStatus.DONE;
    } catch (QueryException invalid) {
      throw CommandException.input(String.valueOf(invalid.getMessage()));
    } catch (IOException failed) {
      throw CommandException.failed("cannot query " + source + ": " + Causes.describe(failed));
    }
  }

  /** Queries a consistent copy of running nodes, given the {@link QueryPort} of each. */
  public void onNodes(Plan plan, Map<String, Endpoint> ports, Path scratch, Terminal terminal)
      throws IOException, CommandException {
    Query query = query(plan);
    Map<String, Endpoint> endpoints = new TreeMap<>(ports);
    endpoints.replaceAll((_, port) -> QueryPort.of(port));
    Path file = scratch.resolve("copy");
    for (int attempt = 1; ; attempt++) {
      var _ =
          new BackupWriter("query", plan, endpoints)
              .take(BackupWriter.Coverage.AVAILABLE_NODES, Backup.to(file));
      try (BackupFile copy = BackupFile.open(file)) {
        print(query, plan, copy, terminal);
        return;
      } catch (IncompleteException incomplete) {
        if (attempt == ATTEMPTS_MAX) {
          throw incomplete;
        }
      }
      Files.delete(file);
      Scheduler.SYSTEM.sleep(RETRY_PAUSE.toNanos());
    }
  }

  /** Queries a backup, as of the time when it was taken. */
  public void onBackup(BackupFile backup, Terminal terminal) throws IOException, CommandException {
    Plan plan = backup.archive().plan();
    print(query(plan), plan, backup, terminal);
  }

  /** Queries a data directory. */
  public void onDirectory(DataDirectory directory, Path scratch, Terminal terminal)
      throws IOException, CommandException {
    Plan plan = PlanFile.read(directory.planFile());
    Query query = query(plan);
    DirectoryCopy copy = DirectoryCopy.of(plan, directory.nodes(), scratch);
    print(
        query,
        new StoredTables(plan.placement(), copy, System.currentTimeMillis()),
        copy.omissions(),
        terminal);
  }

  /** Lets {@code dedalus dev} evaluate the query, given the URL of its page. */
  public void onPage(String page, Terminal terminal) throws IOException, CommandException {
    HttpURLConnection http =
        (HttpURLConnection) URI.create(page + "export").toURL().openConnection(Proxy.NO_PROXY);
    http.setDoOutput(true);
    http.setReadTimeout(Math.toIntExact(TimeUnit.MINUTES.toMillis(5)));
    Json.MAPPER.writeValue(http.getOutputStream(), Map.of("query", text, "format", output));
    if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
      throw CommandException.input(
          new String(http.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
    }
    String gaps = Objects.toString(http.getHeaderField(WARNINGS_HEADER), "");
    requireComplete(URLDecoder.decode(gaps, StandardCharsets.UTF_8).lines().toList(), terminal);
    try (InputStream rows = http.getInputStream()) {
      if (rows.transferTo(terminal.checkedOut()) < http.getContentLengthLong()) {
        throw new IOException("the result is incomplete");
      }
    }
  }

  private Query query(Plan plan) throws QueryException, CommandException {
    CheckedProgram program = plan.program();
    if (Backup.nodes(plan).isEmpty()) {
      throw CommandException.input("the protocol has no durable state to query");
    }
    Query query =
        Query.of(
            text,
            program,
            QueryTable.of(program).stream()
                .filter(table -> program.component(table.component()).keeps(table.stored()))
                .toList());
    if (!allowsIncomplete && !query.ruleWarnings().isEmpty()) {
      throw CommandException.input(String.join("; ", query.ruleWarnings()) + ". " + ACCEPT);
    }
    return query;
  }

  private void print(Query query, Plan plan, BackupFile copy, Terminal terminal)
      throws IOException {
    print(
        query,
        new StoredTables(plan.placement(), copy, copy.contents().taken().toEpochMilli()),
        copy.contents().omitted().values().stream().distinct().map(Omission::reason).toList(),
        terminal);
  }

  /**
   * Prints the result.
   *
   * @param omissions the reason for each node that the source lacks
   */
  private void print(Query query, TableSource source, List<String> omissions, Terminal terminal)
      throws IOException {
    requireComplete(
        Stream.concat(
                omissions.stream().map("the result may lack the latest writes, because "::concat),
                query.warnings(source).stream())
            .toList(),
        terminal);
    ResultWriter.print(query, source, output, terminal.checkedOut());
  }

  private void requireComplete(List<String> gaps, Terminal terminal) throws IncompleteException {
    if (!gaps.isEmpty() && !allowsIncomplete) {
      throw new IncompleteException(gaps);
    }
    gaps.forEach(gap -> terminal.errors().println("warning: " + gap));
  }
}
