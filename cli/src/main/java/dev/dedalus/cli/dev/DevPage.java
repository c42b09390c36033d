package dev.dedalus.cli.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.watch.StatusPage;
import dev.dedalus.admin.watch.StatusPageServer;
import dev.dedalus.cli.query.CellText;
import dev.dedalus.cli.query.QueryOptions;
import dev.dedalus.cli.query.ResultWriter;
import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.cli.running.RequestArguments;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.RequestForm;
import dev.dedalus.encoding.Json;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryException;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Value;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionException;

/**
 * The requests of the page. All are POSTs with a JSON body, so a browser always names their origin.
 * Values travel as text, because JavaScript would round them.
 */
public final class DevPage {
  static final int ROWS_MAX = 100;
  static final int BODY_BYTES_MAX = 4 << 20;

  private final DevSession session;

  private DevPage(DevSession session) {
    this.session = session;
  }

  /** Serves the page of a session that has a program, on a port or, for 0, on any free one. */
  public static StatusPageServer serve(DevSession session, int port) throws IOException {
    return new StatusPageServer(port, StatusPage.load(DevPage.class), new DevPage(session)::handle);
  }

  private void handle(String path, HttpExchange exchange) throws IOException {
    HttpHeaders headers = new DefaultHttpHeaders();
    exchange.getRequestHeaders().forEach(headers::add);
    if (!CorsPolicy.NONE.permits(headers, exchange.getLocalAddress())) {
      StatusPageServer.send(exchange, 403, "text/plain", "other sites may not use this page");
    } else if (!exchange.getRequestMethod().equals("POST")) {
      StatusPageServer.send(exchange, 405, "text/plain", "only POST is allowed");
    } else {
      try {
        answer(path, exchange);
      } catch (CommandException
          | QueryException
          | IllegalArgumentException
          | NoSuchElementException wrong) {
        StatusPageServer.send(exchange, 400, "text/plain", String.valueOf(wrong.getMessage()));
      }
    }
  }

  private void answer(String path, HttpExchange exchange) throws IOException, CommandException {
    byte[] bytes = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
    if (bytes.length > BODY_BYTES_MAX) {
      throw CommandException.input("the request exceeds 4 MiB");
    }
    JsonNode body = CellText.json(new String(bytes, StandardCharsets.UTF_8));
    if (path.equals("export")) {
      export(body, exchange);
      return;
    }
    Object result =
        switch (path) {
          case "state" -> session.state().set("requests", forms());
          case "rows" -> rows(body.path("query").asText());
          case "call" -> call(body);
          case "clock" -> session.server().advance(body.path("seconds").asLong());
          case "clear" -> {
            session.clear();
            yield true;
          }
          default -> throw CommandException.usage("there is no path " + path);
        };
    StatusPageServer.send(
        exchange, 200, "application/json", Json.MAPPER.writeValueAsString(result));
  }

  private ArrayNode forms() {
    CheckedProgram program = session.server().version().orElseThrow().program();
    Map<String, FieldDetails> all = ProgramCatalogue.details(program);
    ArrayNode forms = JsonNodeFactory.instance.arrayNode();
    for (RequestForm form : ProgramCatalogue.of(program).requests()) {
      FieldDetails details = all.getOrDefault(form.name(), FieldDetails.NONE);
      ArrayNode fields = forms.addObject().put("name", form.name()).putArray("fields");
      for (Field field : form.fields()) {
        DeclaredType type = details.type(field);
        Value fallback = details.defaults().get(field.name());
        fields
            .addObject()
            .put("name", field.name())
            .put("type", type.toString())
            .put("default", fallback == null ? null : ReplyText.text(fallback, type));
      }
    }
    return forms;
  }

  /**
   * Sends a request through the client port, with its fields as {@code dedalus call} takes them.
   */
  private String call(JsonNode body) throws CommandException {
    try (DedalusClient client =
        DedalusClient.connect(
            session.server().address(),
            ClientOptions.newSession(),
            session.credentials().client())) {
      RequestForm form = client.catalogue().request(body.path("request").asText());
      Value[] values =
          new RequestArguments(form, client.details(form.name()))
              .read(body.path("fields").valueStream().map(JsonNode::asText).toList());
      if (!form.answered()) {
        client.post(form.name(), values);
        return "sent";
      }
      Reply reply = client.send(form.name(), values).join();
      return RecentEntries.shortened(ReplyText.text(reply, client.details(reply.relation())));
    } catch (CompletionException | RequestException refused) {
      throw CommandException.failed(String.valueOf(Causes.root(refused).getMessage()));
    }
  }

  private Map<String, Object> rows(String text) throws IOException, CommandException {
    DevServer.Selection selection = session.server().select(text);
    Query query = selection.query();
    List<List<String>> rows = new ArrayList<>();
    long[] count = {0};
    query.run(
        selection.rows(),
        Query.BYTES_MAX,
        row -> {
          if (count[0]++ < ROWS_MAX) {
            rows.add(
                ResultWriter.cells(row, query.types()).stream()
                    .map(RecentEntries::shortened)
                    .toList());
          }
        });
    return Map.of("columns", query.names(), "rows", rows, "count", count[0]);
  }

  /** The result goes through a file, so that a late failure is still an error. */
  private void export(JsonNode body, HttpExchange exchange) throws IOException, CommandException {
    DevServer.Selection selection = session.server().select(body.path("query").asText());
    try (TemporaryDirectory scratch = TemporaryDirectory.create()) {
      Path file = scratch.path().resolve("result");
      try (OutputStream out = Files.newOutputStream(file)) {
        ResultWriter.print(
            selection.query(),
            selection.rows(),
            ResultWriter.Format.valueOf(body.path("format").asText()),
            out);
      }
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      String warnings = String.join("\n", selection.query().warnings(selection.rows()));
      exchange
          .getResponseHeaders()
          .set(QueryOptions.WARNINGS_HEADER, URLEncoder.encode(warnings, StandardCharsets.UTF_8));
      exchange.sendResponseHeaders(200, Files.size(file));
      Files.copy(file, exchange.getResponseBody());
    }
  }
}
