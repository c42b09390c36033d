package dev.dedalus.cli;

import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.cli.running.RequestArguments;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.RequestForm;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.value.Value;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus call}. */
@Command(
    name = "call",
    description = "Sends one request to a local protocol and prints the reply.",
    footer = {
      "",
      "Examples:",
      "  dedalus call voting-small command hello",
      "  dedalus call quorum-write put item=a version=1 content=0x00ff",
      "  dedalus call quorum-write get --json '{\"item\": \"a\"}' --timeout 2s",
      "",
      "Give fields by name or by position. Write strings as plain text, bytes as text or as"
          + " 0x followed by hexadecimal digits, and tuples and sets as JSON. Put -- before a "
          + "value that starts with a dash.",
      "",
      "The same user must have started the protocol. The JSON output is the router's HTTP"
          + " response, with bytes in base64.",
      "",
      "Exits with status 3 if the request fails or no reply arrives in time."
    })
final class CallCommand implements Callable<Integer> {
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

  private final Terminal terminal;
  private final RunningProtocols running;

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "Name of the local protocol, as printed by 'dedalus run'.")
  private String name = "";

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

  @Mixin private CredentialOptions credentials = new CredentialOptions();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  CallCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    if (json.isPresent() && !words.isEmpty()) {
      throw CommandException.usage("give the fields either as arguments or with --json");
    }
    if (timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw CommandException.usage("--timeout is at most " + TIMEOUT_MAX.toMinutes() + "m");
    }
    if (wait.compareTo(TIMEOUT_MAX) > 0) {
      throw CommandException.usage("--wait is at most " + TIMEOUT_MAX.toMinutes() + "m");
    }
    RunningProtocol protocol = running.require(name, terminal);
    InetSocketAddress router =
        new InetSocketAddress(
            protocol.reach().clientHost(), protocol.reach().clientPorts().getFirst());
    try (DedalusClient client =
        DedalusClient.connect(
            router,
            ClientOptions.newSession().withTimeout(timeout),
            credentials.security(router.getAddress()))) {
      send(client, protocol);
      return ExitStatus.DONE;
    } catch (RequestException e) {
      throw CommandException.failed(
          name + ": " + e.reason().message(String.valueOf(e.getMessage())));
    }
  }

  private void send(DedalusClient client, RunningProtocol protocol) throws CommandException {
    RequestForm form;
    try {
      form = client.catalogue().request(request);
    } catch (NoSuchElementException e) {
      throw CommandException.usage(name + " has " + e.getMessage());
    }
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
    FieldDetails declared = client.details(reply.relation());
    FieldDetails details =
        declared.types().isEmpty()
            ? ReplyText.detailsInPlan(reply, protocol.reach().plan())
            : declared;
    switch (output) {
      case text -> terminal.print(ReplyText.text(reply, details));
      case json -> terminal.print(ReplyText.json(reply, details));
    }
  }
}
