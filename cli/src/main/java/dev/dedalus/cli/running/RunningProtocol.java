package dev.dedalus.cli.running;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A protocol that a command of this user runs on this machine.
 *
 * @param process id of the command that runs it
 * @param started when that process started, as {@link ProcessStart} says; tells it from a later one
 *     of the same id
 * @param reach where it is to be found
 */
public record RunningProtocol(String name, long process, String started, Reach reach) {

  /**
   * Where a protocol is to be found on this machine.
   *
   * @param clientHost the address of the client ports; all other ports are on loopback
   * @param clientPorts router by router; empty while it starts
   * @param healthPorts the health port of each process, by its name
   * @param copyPorts where nodes hand out copies of what they keep, by their names
   * @param plan the file with what runs
   * @param moves whether it can get another plan
   * @param last the timeline of its latest migration
   * @param next the hash of the plan that it is getting
   * @param devPage the URL of its page, if {@code dedalus dev} serves it
   */
  public record Reach(
      InetAddress clientHost,
      List<Integer> clientPorts,
      SortedMap<String, Integer> healthPorts,
      SortedMap<String, Integer> copyPorts,
      Optional<Path> plan,
      boolean moves,
      LastMigration last,
      Optional<String> next,
      Optional<String> devPage) {
    /** Nowhere yet. */
    static final Reach NONE = withoutNodes(List.of(), Optional.empty());

    public Reach {
      clientPorts = List.copyOf(clientPorts);
      healthPorts = Collections.unmodifiableSortedMap(new TreeMap<>(healthPorts));
      copyPorts = Collections.unmodifiableSortedMap(new TreeMap<>(copyPorts));
    }

    /** Returns the ports of a protocol that has no processes of its own. */
    public static Reach withoutNodes(List<Integer> clientPorts, Optional<String> devPage) {
      return new Reach(
          InetAddress.getLoopbackAddress(),
          clientPorts,
          new TreeMap<>(),
          new TreeMap<>(),
          Optional.empty(),
          false,
          LastMigration.NONE,
          Optional.empty(),
          devPage);
    }

    /** Returns a copy for a protocol that can migrate. */
    Reach moving(LastMigration latest) {
      return new Reach(
          clientHost, clientPorts, healthPorts, copyPorts, plan, true, latest, next, devPage);
    }

    /** The same while it is getting another plan. */
    Reach movingTo(String hash) {
      return new Reach(
          clientHost,
          clientPorts,
          healthPorts,
          copyPorts,
          plan,
          moves,
          last,
          Optional.of(hash),
          devPage);
    }
  }

  /** One that this process runs. */
  static RunningProtocol ofThisProcess(String name, Reach reach) {
    ProcessHandle self = ProcessHandle.current();
    return new RunningProtocol(name, self.pid(), ProcessStart.of(self), reach);
  }

  /** Whether the command still runs. */
  boolean isAlive() {
    return ProcessHandle.of(process)
        .filter(handle -> handle.isAlive() && ProcessStart.of(handle).equals(started))
        .isPresent();
  }

  String write() {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("name", name)
            .put("process", process)
            .put("started", started);
    json.put("clientHost", reach.clientHost().getHostAddress());
    ArrayNode ports = json.putArray("clientPorts");
    reach.clientPorts().forEach(ports::add);
    ObjectNode health = json.putObject("healthPorts");
    reach.healthPorts().forEach(health::put);
    ObjectNode copies = json.putObject("copyPorts");
    reach.copyPorts().forEach(copies::put);
    reach.plan().ifPresent(plan -> json.put("plan", plan.toString()));
    reach.devPage().ifPresent(url -> json.put("devPage", url));
    json.put("moves", reach.moves());
    reach.last().addTo(json);
    reach.next().ifPresent(hash -> json.put("next", hash));
    return json.toString();
  }

  /** Empty if the text is none. */
  static Optional<RunningProtocol> read(String text) {
    try {
      JsonNode json = Json.MAPPER.readTree(text);
      if (!json.path("process").isIntegralNumber()) {
        return Optional.empty();
      }
      List<Integer> ports = new ArrayList<>();
      json.path("clientPorts").forEach(port -> ports.add(port.asInt()));
      return Optional.of(
          new RunningProtocol(
              json.path("name").asText(),
              json.path("process").longValue(),
              json.path("started").asText(),
              new Reach(
                  InetAddress.ofLiteral(json.path("clientHost").asText("127.0.0.1")),
                  ports,
                  ports(json.path("healthPorts")),
                  ports(json.path("copyPorts")),
                  Optional.ofNullable(json.path("plan").textValue()).map(Path::of),
                  json.path("moves").asBoolean(),
                  LastMigration.read(json),
                  Optional.ofNullable(json.path("next").textValue()),
                  Optional.ofNullable(json.path("devPage").textValue()))));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static SortedMap<String, Integer> ports(JsonNode byName) {
    SortedMap<String, Integer> ports = new TreeMap<>();
    byName.properties().forEach(one -> ports.put(one.getKey(), one.getValue().asInt()));
    return ports;
  }
}
