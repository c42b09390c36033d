package dev.dedalus.cli.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Field;
import dev.dedalus.client.Reply;
import dev.dedalus.value.Value;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Clients of a store that never retry, so that any error or broken connection fails the test. Odd
 * clients use HTTP, and even clients share one session of the Java client.
 */
final class StrictClients implements RegisterWorkload.Store, AutoCloseable {
  /** Long, so that a busy machine fails no request. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final DedalusClient session;
  private final String url;

  StrictClients(InetSocketAddress router) {
    session = DedalusClient.connect(router, ClientOptions.newSession().withTimeout(TIMEOUT));
    url = "http://127.0.0.1:" + router.getPort() + "/v1/requests/";
  }

  @Override
  public String ask(int client, String operation, String... fields) throws Exception {
    if (client % 2 == 1) {
      return post(operation, fields);
    }
    Reply reply =
        session.send(operation, Arrays.stream(fields).map(Value::of).toArray(Value[]::new)).get();
    return reply.relation().equals("found")
        ? "found " + ((Value.StringValue) reply.value("value")).value()
        : reply.relation();
  }

  private String post(String operation, String... values) throws Exception {
    List<Field> fields = session.catalogue().request(operation).fields();
    ObjectNode body = json.createObjectNode();
    for (int i = 0; i < values.length; i++) {
      body.put(fields.get(i).name(), values[i]);
    }
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(URI.create(url + operation + "?timeout=1m"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new AssertionError(response.statusCode() + " " + response.body());
    }
    JsonNode reply = json.readTree(response.body());
    return (reply.path("reply").asText() + " " + reply.at("/fields/value").asText()).strip();
  }

  @Override
  public void close() {
    session.close();
    http.close();
  }
}
