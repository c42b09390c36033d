package dev.dedalus.admin.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whether a node makes progress, as it reports at {@code GET /progress} on its health port.
 *
 * @param message the problem and its repair, as a phrase that follows the node's name
 * @param cause the error with which this process has failed on the blocking log entry
 * @param lossId the ID with which an administrator can skip the blocking command
 * @param unreachable for how many seconds the process has had no connection to a node, by the
 *     node's name; absent before the process has a network, and in releases before 0.6.0
 * @param stalledChannels the channels and tables of timers that a router sees stalled for lack of
 *     memory. They leave the process ready.
 * @param version the version of the process; absent in releases before 0.7.0
 */
public record ProgressStatus(
    State state,
    String message,
    Optional<String> cause,
    Optional<String> lossId,
    Optional<Map<String, Long>> unreachable,
    List<String> stalledChannels,
    Optional<Version> version) {
  /** The path on the health port. */
  public static final String PATH = "/progress";

  /** The status of a process without a problem. */
  public static final ProgressStatus RUNNING = of(State.RUNNING, "");

  /** Stands for the answer of a release that lacks this path. */
  private static final ProgressStatus WITHOUT_PATH =
      new ProgressStatus(
          State.RUNNING,
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty());

  /** What stops a node. */
  public enum State {
    /** Nothing. */
    RUNNING,
    /** A step does not end. */
    STUCK,
    /** Steps run, but the next entry of a replicated log can be neither applied nor skipped. */
    BLOCKED,
    /** A cutover forbids steps. */
    FENCED
  }

  public ProgressStatus {
    stalledChannels = stalledChannels.stream().sorted().toList();
  }

  /** Creates a status of this version that says nothing about connections. */
  public ProgressStatus(
      State state, String message, Optional<String> cause, Optional<String> lossId) {
    this(
        state,
        message,
        cause,
        lossId,
        Optional.empty(),
        List.of(),
        Optional.of(BuildVersion.CURRENT));
  }

  /** Returns a copy with the unreachable nodes. */
  public ProgressStatus withUnreachable(Map<String, Long> seconds) {
    return new ProgressStatus(
        state, message, cause, lossId, Optional.of(seconds), stalledChannels, version);
  }

  /** Returns a copy with the stalled channels. */
  public ProgressStatus withStalledChannels(List<String> channels) {
    return new ProgressStatus(state, message, cause, lossId, unreachable, channels, version);
  }

  /** Returns a status without a cause or a loss ID. */
  public static ProgressStatus of(State state, String message) {
    return new ProgressStatus(state, message, Optional.empty(), Optional.empty());
  }

  /** Returns why the node is not ready, as a phrase that follows its name. */
  public Optional<String> problem() {
    return state != State.RUNNING
        ? Optional.of(message + cause.map(". The error was: "::concat).orElse(""))
        : Optional.empty();
  }

  /** Asks a process at its health port. Returns empty if it gives no valid answer in time. */
  public static Optional<ProgressStatus> ask(InetSocketAddress address, int millisMax) {
    return read(HealthResponse.get(address, millisMax, PATH));
  }

  /** Asks over an open connection, whose reads must have a timeout. */
  public static Optional<ProgressStatus> ask(InputStream in, OutputStream out, int millisMax)
      throws IOException {
    return read(HealthResponse.get(in, out, millisMax, PATH));
  }

  private static Optional<ProgressStatus> read(List<HealthResponse> responses) {
    return responses.stream()
        .findFirst()
        .flatMap(
            response -> response.notFound() ? Optional.of(WITHOUT_PATH) : parse(response.body()));
  }

  private static Optional<ProgressStatus> parse(String body) {
    try {
      JsonNode json = Json.MAPPER.readTree(body);
      return Optional.of(
          new ProgressStatus(
              State.valueOf(json.path("state").asText().toUpperCase(Locale.ROOT)),
              json.path("message").asText(),
              Optional.ofNullable(json.path("cause").textValue()),
              Optional.ofNullable(json.path("lossId").textValue()),
              Optional.ofNullable(json.get("unreachable")).map(ProgressStatus::seconds),
              json.path("stalledChannels").valueStream().map(JsonNode::asText).toList(),
              Optional.ofNullable(json.path("version").textValue()).map(Version::parse)));
    } catch (JsonProcessingException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Map<String, Long> seconds(JsonNode byNode) {
    Map<String, Long> seconds = new TreeMap<>();
    byNode.properties().forEach(node -> seconds.put(node.getKey(), node.getValue().asLong()));
    return seconds;
  }

  /** The body of the response. */
  public String toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("state", state.name().toLowerCase(Locale.ROOT)).put("message", message);
    cause.ifPresent(text -> json.put("cause", text));
    lossId.ifPresent(id -> json.put("lossId", id));
    unreachable.ifPresent(nodes -> nodes.forEach(json.putObject("unreachable")::put));
    stalledChannels.forEach(channel -> json.withArrayProperty("stalledChannels").add(channel));
    version.ifPresent(number -> json.put("version", number.toString()));
    return json.toString();
  }
}
