package dev.dedalus.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.placement.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;

/** Goals and workloads as JSON trees. */
final class GoalsTree {
  private static final int PODS_MAX = 10_000;
  static final int PAYLOAD_MAX = 4 << 20;
  private static final List<String> GOALS =
      List.of(
          "throughputPerSecond",
          "maxPods",
          "maxCpu",
          "maxAddedHops",
          "entry",
          "routersMin",
          "routersMax",
          "disabled",
          "shardsMin",
          "shardsMax");

  private static final String ROUTERS = "Routers";
  private static final String RELAY = "Relay";

  private GoalsTree() {}

  /** Writes the bounds on shards only for a sharded plan, since released nodes reject them. */
  static ObjectNode write(Goals goals, boolean isSharded) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    goals.throughputPerSecond().ifPresent(rate -> json.put("throughputPerSecond", rate));
    goals.maxPods().ifPresent(pods -> json.put("maxPods", pods));
    goals.maxCpu().ifPresent(cores -> json.put("maxCpu", cores));
    goals.maxAddedHops().ifPresent(hops -> json.put("maxAddedHops", hops));
    json.put(
        "entry",
        switch (goals.entry()) {
          case ROUTERS -> ROUTERS;
          case RELAY -> RELAY;
        });
    json.put("routersMin", goals.routersMin());
    json.put("routersMax", goals.routersMax());
    StepTree.texts(json.putArray("disabled"), List.copyOf(goals.disabled()));
    if (isSharded) {
      json.put("shardsMin", goals.shards().min()).put("shardsMax", goals.shards().max());
    }
    return json;
  }

  static Goals readGoals(JsonCursor place) throws PlanFormatException {
    place.object(GOALS);
    Optional<JsonCursor> throughput = place.optional("throughputPerSecond");
    Optional<JsonCursor> cpu = place.optional("maxCpu");
    Optional<JsonCursor> pods = place.optional("maxPods");
    Optional<JsonCursor> hops = place.optional("maxAddedHops");
    return new Goals(
        throughput.isPresent()
            ? OptionalDouble.of(throughput.get().number())
            : OptionalDouble.empty(),
        pods.isPresent() ? OptionalInt.of(pods.get().integer(1, PODS_MAX)) : OptionalInt.empty(),
        cpu.isPresent() ? OptionalDouble.of(cpu.get().number()) : OptionalDouble.empty(),
        hops.isPresent() ? OptionalInt.of(hops.get().integer(0, PODS_MAX)) : OptionalInt.empty(),
        entry(place.field("entry")),
        place.field("routersMin").integer(1, PODS_MAX),
        place.field("routersMax").integer(1, PODS_MAX),
        new TreeSet<>(place.field("disabled").texts()),
        shards(place));
  }

  private static ShardBounds shards(JsonCursor place) throws PlanFormatException {
    if (place.optional("shardsMin").isEmpty()) {
      return ShardBounds.ANY;
    }
    int min = place.field("shardsMin").integer(1, Shard.COUNT_MAX);
    if (!Shard.isCount(min)) {
      throw place.field("shardsMin").wrong("the number must be a power of two");
    }
    return new ShardBounds(min, place.field("shardsMax").integer(min, Shard.COUNT_MAX));
  }

  private static Goals.Entry entry(JsonCursor place) throws PlanFormatException {
    return switch (place.text()) {
      case ROUTERS -> Goals.Entry.ROUTERS;
      case RELAY -> Goals.Entry.RELAY;
      default -> throw place.wrong("expected \"Routers\" or \"Relay\"");
    };
  }

  /** Omits what binary clients lack, since released nodes reject those keys. */
  static ObjectNode write(Workload workload) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode requests = json.putArray("requests");
    for (Workload.RequestLoad request : workload.requests()) {
      ObjectNode entry =
          requests
              .addObject()
              .put("name", request.name())
              .put("share", request.share())
              .put("payloadBytes", request.payloadBytes());
      if (request.keyed()) {
        entry.put("keyed", true);
      }
    }
    workload.clients().ifPresent(clients -> json.put("clients", clients));
    workload.concurrency().ifPresent(inFlight -> json.put("concurrency", inFlight));
    ClientCalls calls = workload.calls();
    if (calls.transport() != ClientTransport.BINARY) {
      json.put("transport", calls.transport().label())
          .put("tls", calls.tls())
          .put("tokens", calls.tokens());
    }
    WorkloadDataTree.write(json, workload.data());
    return json;
  }

  static Workload readWorkload(JsonCursor place) throws PlanFormatException {
    List<Workload.RequestLoad> requests = new ArrayList<>();
    for (JsonCursor element :
        place
            .object(
                List.of(
                    "requests",
                    "clients",
                    "concurrency",
                    "transport",
                    "tls",
                    "tokens",
                    "fields",
                    "setup"))
            .field("requests")
            .elements()) {
      element.object(List.of("name", "share", "payloadBytes", "keyed"));
      requests.add(
          new Workload.RequestLoad(
              element.field("name").text(),
              element.field("share").number(),
              element.field("payloadBytes").integer(0, PAYLOAD_MAX),
              isSet(element, "keyed")));
    }
    return new Workload(
        requests,
        count(place, "clients"),
        count(place, "concurrency"),
        calls(place),
        WorkloadDataTree.read(place));
  }

  private static OptionalInt count(JsonCursor place, String key) throws PlanFormatException {
    return place.optional(key).isPresent()
        ? OptionalInt.of(place.field(key).integer(1, Workload.CLIENTS_MAX))
        : OptionalInt.empty();
  }

  private static ClientCalls calls(JsonCursor place) throws PlanFormatException {
    if (place.optional("transport").isEmpty()) {
      return ClientCalls.BINARY;
    }
    JsonCursor transport = place.field("transport");
    return new ClientCalls(
        ClientTransport.of(transport.text())
            .orElseThrow(() -> transport.wrong("expected \"Binary\", \"Batches\" or \"Http\"")),
        isSet(place, "tls"),
        isSet(place, "tokens"));
  }

  private static boolean isSet(JsonCursor place, String flag) {
    return place.node().path(flag).booleanValue();
  }
}
