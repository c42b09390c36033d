package dev.dedalus.cli.call;

import dev.dedalus.cli.bulk.BulkOptions;
import dev.dedalus.cli.bulk.Destination;
import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.cli.running.RequestArguments;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.DurationConverter;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.RequestForm;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.value.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The request of a {@code call} command, or its file of requests. They follow the protocol's name.
 */
public abstract class RequestCommand implements Callable<Integer> {
  /** The help's paragraph on fields. */
  public static final String FIELDS =
      "Give fields by name or by position. Write strings as plain text, bytes as text or as"
          + " 0x followed by hexadecimal digits, and tuples and sets as JSON. Put -- before a "
          + "value that starts with a dash.";

  /** The help's paragraph on exit statuses. */
  public static final String EXIT_STATUSES =
      "Exits with status 3 if the request fails or no reply arrives in time. With"
          + " --from, exits with status 1 if a row was rejected, and with status 3 if rows remain to be sent.";

  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

  @Parameters(
      index = "1",
      paramLabel = "REQUEST",
      description = "Name of the request, as declared in the program.")
  private String request = "";

  @Parameters(
      index = "2..*",
      paramLabel = "FIELD",
      description = "A field as name=value, or a bare value for the next field not given by name.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--json",
      paramLabel = "OBJECT",
      description = "Give all fields as one JSON object.")
  private Optional<String> json = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Maximum time to wait for the reply (default: 10s).")
  private Duration timeout = Duration.ofSeconds(10);

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long a service may withhold a reply that is marked 'waits'. The timeout starts afterwards.")
  private Duration wait = Duration.ZERO;

  @ArgGroup(exclusive = false)
  private @Nullable BulkOptions bulk;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  /** Rejects options that contradict each other. */
  protected final void checkOptions() throws CommandException {
    if (json.isPresent() && !words.isEmpty()) {
      throw CommandException.usage("give the fields either as arguments or with --json");
    }
    if (timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw CommandException.usage("--timeout is at most " + TIMEOUT_MAX.toMinutes() + "m");
    }
    if (wait.compareTo(TIMEOUT_MAX) > 0) {
      throw CommandException.usage("--wait is at most " + TIMEOUT_MAX.toMinutes() + "m");
    }
    if (bulk != null && (json.isPresent() || !words.isEmpty() || !wait.isZero())) {
      throw CommandException.usage("--from cannot be combined with fields, --json or --wait");
    }
  }

  /** Sends the request or the file, prints the result, and returns the exit status. */
  protected final int run(Destination destination, Terminal terminal, StopSignal signal)
      throws CommandException {
    String name = destination.name();
    try {
      if (bulk != null) {
        signal.attendWithoutInterrupt();
        return bulk.run(
            new BulkOptions.Invocation(
                destination,
                request,
                timeout,
                output,
                terminal,
                InstantSource.system(),
                signal::isTold));
      }
      try (DedalusClient client =
          DedalusClient.connect(
              destination.router().find(),
              ClientOptions.newSession().withTimeout(timeout),
              destination.security())) {
        send(client, name, terminal);
        return ExitStatus.DONE;
      }
    } catch (RequestException e) {
      throw CommandException.failed(
          name + ": " + e.reason().message(String.valueOf(e.getMessage())));
    }
  }

  private void send(DedalusClient client, String name, Terminal terminal) throws CommandException {
    RequestForm form = RequestArguments.form(client.catalogue(), name, request);
    RequestArguments fields = new RequestArguments(form, client.details(request));
    Value[] values = json.isPresent() ? fields.readJson(json.get()) : fields.read(words);
    if (!form.answered()) {
      if (client.forbiddenRequests().contains(request)) {
        throw CommandException.failed(
            name + ": forbidden: no access rule allows this caller to send " + request);
      }
      client.post(form.name(), values);
      terminal.errors().println("sent; " + form.name() + " declares no reply");
      return;
    }
    Reply reply;
    try {
      reply = client.send(form.name(), wait, values).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RequestException refused) {
        throw CommandException.failed(
            name + ": " + refused.reason().message(String.valueOf(refused.getMessage())));
      }
      throw e;
    }
    FieldDetails details = client.details(reply.relation());
    switch (output) {
      case text -> terminal.print(ReplyText.text(reply, details));
      case json -> terminal.print(ReplyText.json(reply, details));
    }
  }
}
