package dev.dedalus.admin.watch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The structure and the predictions of a plan, read from its JSON without checking the plan again.
 *
 * @param asWritten whether it is the program as written
 * @param routes what is sent from where to where
 * @param throughputPerSecond at which the busiest node is fully busy
 * @param busiest the part of that node, or {@link #ROUTER}
 * @param pods nodes and routers
 * @param shards 1 if the plan is not sharded
 */
public record PlanOutline(
    String hash,
    boolean asWritten,
    List<Part> parts,
    List<Route> routes,
    int routers,
    double throughputPerSecond,
    String busiest,
    int pods,
    int shards) {
  /** Stands for routers, and for the clients behind them, among the parts. */
  public static final String ROUTER = "router";

  private static final String CLIENT = "client";

  public PlanOutline {
    parts = List.copyOf(parts);
    routes = List.copyOf(routes);
  }

  /** Returns the shards of each partition of a part. The plan must be sharded. */
  public List<ShardRange> shardsOf(Part part) {
    return IntStream.range(0, part.partitions())
        .mapToObj(partition -> ShardRange.ofPartition(partition, part.partitions(), shards))
        .toList();
  }

  /** A part of a component. */
  public record Part(String name, String component, int instances, int partitions) {
    /** The name of one of its nodes. */
    String node(int instance, int partition) {
      return name + "-" + instance + "-" + partition;
    }
  }

  /** A relation that travels from a part to a part. */
  public record Route(String relation, String from, String to) {}

  /** Returns the outline of a plan. */
  public static PlanOutline of(Plan plan) {
    return read(PlanJson.write(plan)).orElseThrow();
  }

  /** The name of a node's part, by that of the node. */
  public Map<String, String> partOfNode() {
    Map<String, String> parts = new HashMap<>();
    for (Part part : parts()) {
      for (int instance = 0; instance < part.instances(); instance++) {
        for (int partition = 0; partition < part.partitions(); partition++) {
          parts.put(part.node(instance, partition), part.name());
        }
      }
    }
    return parts;
  }

  /** The outline of a plan; empty if the text is none. */
  public static Optional<PlanOutline> read(String planJson) {
    try {
      JsonNode plan = Json.MAPPER.readTree(planJson);
      JsonNode predicted = plan.path("predicted");
      return plan.path("hash").isTextual()
          ? Optional.of(
              new PlanOutline(
                  plan.path("hash").asText(),
                  plan.path("steps").isEmpty(),
                  parts(plan.path("components")),
                  routes(plan.path("routes")),
                  plan.path("routers").asInt(),
                  predicted.path("throughputPerSecond").asDouble(),
                  predicted.path("busiest").asText(),
                  predicted.path("pods").asInt(),
                  plan.path("sharding").path("shards").asInt(1)))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static List<Part> parts(JsonNode components) {
    List<Part> parts = new ArrayList<>();
    for (JsonNode part : components) {
      parts.add(
          new Part(
              part.path("name").asText(),
              part.path("partOf").asText(),
              part.path("instances").asInt(),
              part.path("partitions").asInt()));
    }
    return parts;
  }

  private static List<Route> routes(JsonNode stated) {
    List<Route> routes = new ArrayList<>();
    for (JsonNode route : stated) {
      routes.add(
          new Route(
              route.path("relation").asText(),
              end(route.path("from").asText()),
              end(route.path("to").asText())));
    }
    return routes;
  }

  private static String end(String name) {
    return name.equals(CLIENT) ? ROUTER : name;
  }
}
