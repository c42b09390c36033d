package dev.dedalus.admin.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The state of a node's disk, as the node reports it at {@code GET /storage} on its health port.
 *
 * @param loss present exactly in the states {@code LOST} and {@code RECOVERING}
 * @param message an explanation for people
 * @param quotaExceeded describes the storage quotas that are exceeded, if any
 * @param memoryNeededBytes the smallest memory limit of a pod whose quota admits the node's state,
 *     or 0 if that is unknown
 */
public record StorageStatus(
    State state,
    Optional<Loss> loss,
    String message,
    Optional<String> quotaExceeded,
    long memoryNeededBytes) {
  /** The path on the health port. */
  public static final String PATH = "/storage";

  /** The state of the disk. */
  public enum State {
    /** The node has not yet fsynced a WAL, for example because it waits for a backup. */
    NEW,
    /** The node has a durable WAL and knows of no unresolved loss. */
    INTACT,
    /** The node has lost its durable state and waits for a decision. */
    LOST,
    /** The node has lost its durable state, has started blank, and has not been ready since. */
    RECOVERING
  }

  /** How the durable state was lost. */
  public enum Cause {
    /** The node has started before, but its directory contains no WAL. */
    EMPTY,
    /** The end of the WAL is missing. */
    TRUNCATED,
    /** The WAL is valid, but older than a state that a peer has seen. */
    ROLLED_BACK,
    /** The WAL cannot be read. */
    CORRUPT;

    /** The name in JSON and in messages, such as {@code rolled-back}. */
    public String text() {
      return textOf(this);
    }

    /** Returns the cause with this {@link #text}. */
    public static Optional<Cause> of(String text) {
      return named(values(), text);
    }
  }

  /**
   * One loss of a node's durable state.
   *
   * @param id identifies the loss across restarts; 1 to 64 lowercase letters and digits
   */
  public record Loss(Cause cause, String id) {
    private static final Pattern ID = Pattern.compile("[a-z0-9]{1,64}");

    public Loss {
      if (!isId(id)) {
        throw new IllegalArgumentException("not a loss ID: " + id);
      }
    }

    /** Whether a text has the form of a loss ID, which makes it safe in a file name. */
    public static boolean isId(String text) {
      return ID.matcher(text).matches();
    }
  }

  public StorageStatus {
    if (loss.isPresent() != (state == State.LOST || state == State.RECOVERING)) {
      throw new IllegalArgumentException("state " + state + " with loss " + loss);
    }
  }

  /** Creates the status of a node that is within its quota. */
  public StorageStatus(State state, Optional<Loss> loss, String message) {
    this(state, loss, message, Optional.empty(), 0);
  }

  /** Returns a copy with the description of the exceeded quotas. */
  public StorageStatus withQuotaExceeded(Optional<String> description) {
    return new StorageStatus(state, loss, message, description, memoryNeededBytes);
  }

  /** Returns a copy with the memory limit that the state needs. */
  public StorageStatus withMemoryNeeded(long bytes) {
    return new StorageStatus(state, loss, message, quotaExceeded, bytes);
  }

  /** Whether the node has had a WAL, so that its first start must be recorded. */
  public boolean hasStarted() {
    return state != State.NEW;
  }

  /**
   * Asks a node at its health port.
   *
   * @return empty if the process does not answer, has no WAL, or is of a release without this path
   */
  public static Optional<StorageStatus> ask(InetSocketAddress address, int millisMax) {
    return HealthResponse.get(address, millisMax, PATH).stream()
        .findFirst()
        .filter(HealthResponse::ok)
        .flatMap(response -> parse(response.body()));
  }

  /** Parses the body of a response. Returns empty if the text is not a valid status. */
  public static Optional<StorageStatus> parse(String body) {
    try {
      JsonNode json = Json.MAPPER.readTree(body);
      Optional<Loss> loss =
          Cause.of(json.path("cause").asText())
              .map(cause -> new Loss(cause, json.path("lossId").asText()));
      return named(State.values(), json.path("state").asText())
          .map(state ->
              new StorageStatus(
                  state,
                  loss,
                  json.path("message").asText(),
                  Optional.ofNullable(json.path("quotaExceeded").textValue()),
                  json.path("memoryNeededBytes").asLong()));
    } catch (JsonProcessingException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** The body of the response. */
  public String toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("state", textOf(state));
    loss.ifPresent(lost -> json.put("cause", lost.cause().text()).put("lossId", lost.id()));
    quotaExceeded.ifPresent(description -> json.put("quotaExceeded", description));
    if (memoryNeededBytes > 0) {
      json.put("memoryNeededBytes", memoryNeededBytes);
    }
    return json.put("message", message).toString();
  }

  private static String textOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static <E extends Enum<E>> Optional<E> named(E[] constants, String text) {
    return Arrays.stream(constants).filter(each -> textOf(each).equals(text)).findFirst();
  }
}
