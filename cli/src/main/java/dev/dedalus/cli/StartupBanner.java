package dev.dedalus.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.access.BindingFiles;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.Examples;
import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.cli.running.LocalProtocol;
import dev.dedalus.client.Binding;
import dev.dedalus.client.Catalogue;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Workload;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.semantics.IntRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Tells the user where to send requests to a protocol that has just started. */
final class StartupBanner {
  private final Inputs inputs;
  private final LocalProtocol protocol;
  private final Optional<DataDirectory> data;
  private final LocalCredentials credentials;
  private final Path binding;
  private final Optional<String> page;
  private final String command;

  /**
   * Creates the banner.
   *
   * @param page the URL of the protocol's dashboard
   */
  StartupBanner(
      Inputs inputs,
      LocalProtocol protocol,
      Optional<DataDirectory> data,
      LocalCredentials credentials,
      Path binding,
      Optional<String> page,
      String command) {
    this.inputs = inputs;
    this.protocol = protocol;
    this.data = data;
    this.credentials = credentials;
    this.binding = binding;
    this.page = page;
    this.command = command;
  }

  /** The banner as text, with example commands for each request of the workload. */
  String text(Optional<Duration> time) {
    String router = url(protocol.clientPorts().getFirst());
    StringBuilder text = new StringBuilder(inputs.name()).append(" is running. Try:\n");
    Catalogue catalogue = ProgramCatalogue.of(inputs.program());
    for (Workload.RequestLoad load : inputs.workload().requests()) {
      RequestForm form = catalogue.request(load.name());
      FieldDetails details =
          ProgramCatalogue.details(inputs.program()).getOrDefault(load.name(), FieldDetails.NONE);
      Map<String, IntRange> ranges = inputs.program().request(load.name()).ranges();
      text.append("  ").append(Examples.curl(curl(), form, details, ranges, router)).append('\n');
      text.append("  ")
          .append(Examples.call(command, inputs.name(), form, details, ranges))
          .append('\n');
    }
    ClientPortFiles files = credentials.files();
    if (files.tls().isPresent() && !credentials.hasOwnCertificate()) {
      text.append("The routers use TLS. Add --cacert FILE to these commands.\n");
    }
    if (files.access().isEmpty()) {
      text.append("Every client that can connect may read and change the data.\n");
    } else if (credentials.token().isEmpty()) {
      text.append(
          "The routers require a token or a client certificate (docs/operate/authentication.md).\n");
    }
    text.append("Binding for clients: ").append(binding).append('\n');
    text.append(
        data.map(directory -> "Data directory: " + directory + "\n")
            .orElse("All state is lost on exit.\n"));
    text.append(processIds());
    text.append("OpenAPI description: ").append(router).append("/openapi.json\n");
    page.ifPresent(url -> text.append("Dashboard: ").append(url).append('\n'));
    return text.append(
            time.map(given -> "It stops after " + given.toSeconds() + " s, or with Ctrl-C.\n")
                .orElse("Press Ctrl-C to stop it.\n"))
        .toString();
  }

  /** Reads the token from a file, because other users can see the arguments of a process. */
  private String curl() {
    String authority = SourceArguments.quoted(binding.resolve(Binding.CA_FILE).toString());
    String header = SourceArguments.quoted(binding.resolve(BindingFiles.HEADER).toString());
    return "curl"
        + (credentials.hasOwnCertificate() ? " --cacert " + authority : "")
        + (credentials.token().isPresent() ? " -H @" + header : "");
  }

  /** Lists the process ids, four to a line, so that a user can kill a process to see the effect. */
  private String processIds() {
    return protocol.members().stream()
        .map(member -> member.name() + " " + member.process())
        .gather(Gatherers.windowFixed(4))
        .map(line -> String.join(", ", line))
        .collect(Collectors.joining(",\n  ", "Process ids: ", "\n"));
  }

  /**
   * The banner as JSON: {@code {"protocol": .., "urls": [..], "binding": .., "processes": [..]}},
   * with the additional keys {@code "token"} for the binding's token, {@code "data"} for a data
   * directory and {@code "ui"} for a dashboard.
   */
  String json() {
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("protocol", inputs.name());
    ArrayNode urls = document.putArray("urls");
    protocol.clientPorts().forEach(port -> urls.add(url(port)));
    document.put("binding", binding.toString());
    credentials.token().ifPresent(token -> document.put("token", token));
    ArrayNode processes = document.putArray("processes");
    for (LocalProtocol.Member member : protocol.members()) {
      processes
          .addObject()
          .put("name", member.name())
          .put("process", member.process())
          .put("port", member.port())
          .put("healthPort", member.healthPort());
    }
    data.ifPresent(directory -> document.put("data", directory.toString()));
    page.ifPresent(url -> document.put("ui", url));
    return document.toString();
  }

  private String url(int port) {
    return credentials.url(protocol.clientHost(), port).toString();
  }
}
