package dev.dedalus.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The line that a process prints once its ports are bound.
 *
 * @param name of the node or router
 * @param port where peers connect
 * @param healthPort where {@code /readyz} and {@code /metrics} are served
 * @param clientPort where clients connect; routers only
 * @param copyPort where copies of what it keeps are handed out; nodes with a log only
 * @param controlPort where the commands of a cutover arrive
 */
public record PortAnnouncement(
    String name,
    int port,
    int healthPort,
    OptionalInt clientPort,
    OptionalInt copyPort,
    OptionalInt controlPort) {

  /** Creates an announcement without a control port. */
  public PortAnnouncement(
      String name, int port, int healthPort, OptionalInt clientPort, OptionalInt copyPort) {
    this(name, port, healthPort, clientPort, copyPort, OptionalInt.empty());
  }

  /** Returns a copy with a control port, or without one for 0. */
  public PortAnnouncement withControlPort(int control) {
    return new PortAnnouncement(
        name,
        port,
        healthPort,
        clientPort,
        copyPort,
        control == 0 ? OptionalInt.empty() : OptionalInt.of(control));
  }

  /** The announcement in a line of output; empty if the line is something else. */
  public static Optional<PortAnnouncement> read(String line) {
    if (!line.startsWith("{\"name\"")) {
      return Optional.empty();
    }
    try {
      JsonNode json = Json.MAPPER.readTree(line);
      if (!json.path("port").isInt() || !json.path("healthPort").isInt()) {
        return Optional.empty();
      }
      return Optional.of(
          new PortAnnouncement(
              json.path("name").asText(),
              json.path("port").intValue(),
              json.path("healthPort").intValue(),
              port(json.path("clientPort")),
              port(json.path("copyPort")),
              port(json.path("controlPort"))));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static OptionalInt port(JsonNode stated) {
    return stated.isInt() ? OptionalInt.of(stated.intValue()) : OptionalInt.empty();
  }

  /** Where it serves its health on this machine. */
  public InetSocketAddress health() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), healthPort);
  }

  /** The line, without its end. */
  public String write() {
    var json =
        Json.MAPPER
            .createObjectNode()
            .put("name", name)
            .put("port", port)
            .put("healthPort", healthPort);
    clientPort.ifPresent(number -> json.put("clientPort", number));
    copyPort.ifPresent(number -> json.put("copyPort", number));
    controlPort.ifPresent(number -> json.put("controlPort", number));
    return json.toString();
  }
}
