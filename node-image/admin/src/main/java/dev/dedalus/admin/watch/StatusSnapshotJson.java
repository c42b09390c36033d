package dev.dedalus.admin.watch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.placement.ShardRange;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes a status snapshot as JSON with keys in a fixed order, as docs/reference/commands.md
 * describes.
 */
public final class StatusSnapshotJson {
  private static final int DIGITS = 3;

  private StatusSnapshotJson() {}

  /** The picture as a tree. */
  public static ObjectNode of(StatusSnapshot snapshot) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("protocol", snapshot.protocol());
    json.put("time", snapshot.time().toString());
    json.put("ready", snapshot.isReady());
    json.put("move", snapshot.move().orElse(null));
    traffic(json, snapshot.traffic());
    ArrayNode parts = json.putArray("parts");
    snapshot.parts().forEach(part -> parts.add(part(part)));
    ArrayNode channels = json.putArray("channels");
    for (StatusSnapshot.Channel channel : snapshot.channels()) {
      ObjectNode one = channels.addObject();
      one.put("from", channel.from()).put("to", channel.to());
      put(one, "messagesPerSecond", channel.messagesPerSecond());
      channel.relations().forEach(one.putArray("relations")::add);
    }
    snapshot.shards().forEach(shard -> json.withArrayProperty("shards").add(shard(shard)));
    if (!snapshot.messages().equals(MessageBacklog.NONE)) {
      json.set("messages", messages(snapshot.messages()));
    }
    json.set("plan", outline(snapshot.plan()));
    json.set("base", outline(snapshot.base()));
    json.set("history", history(snapshot));
    ArrayNode marks = json.putArray("marks");
    for (StatusSnapshot.Mark mark : snapshot.marks()) {
      marks
          .addObject()
          .put("time", mark.time().toString())
          .put("kind", mark.kind().name().toLowerCase(Locale.ROOT))
          .put("what", mark.what());
    }
    return json;
  }

  private static void traffic(ObjectNode json, StatusSnapshot.Traffic traffic) {
    json.put("measured", traffic.isMeasured());
    put(json, "repliesPerSecond", traffic.repliesPerSecond());
    put(json, "errorsPerSecond", traffic.errorsPerSecond());
    ObjectNode latency = json.putObject("latencyMicros");
    put(latency, "p50", traffic.p50Micros());
    put(latency, "p99", traffic.p99Micros());
    json.put("unanswered", traffic.unanswered());
  }

  private static ObjectNode part(StatusSnapshot.Part part) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", part.name()).put("component", part.component());
    json.put("instances", part.instances()).put("partitions", part.partitions());
    put(json, "skew", part.skew());
    ArrayNode processes = json.putArray("processes");
    for (StatusSnapshot.Member process : part.processes()) {
      ObjectNode one = processes.addObject();
      one.put("name", process.name());
      one.put("answers", process.answers()).put("ready", process.ready());
      one.put("waitsFor", process.waitsFor().orElse(null));
      put(one, "cores", process.cores());
      put(one, "messagesPerSecond", process.messagesPerSecond());
      one.put("residentBytes", Math.round(process.residentBytes()));
      one.put("started", process.started().map(Object::toString).orElse(null));
    }
    return json;
  }

  private static ObjectNode shard(ShardLoad shard) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("shard", shard.shard()).put("state", shard.state().name().toLowerCase(Locale.ROOT));
    put(json, "requestsPerSecond", shard.requestsPerSecond());
    put(json, "repliesPerSecond", shard.repliesPerSecond());
    return json.put("unanswered", shard.unanswered());
  }

  private static ObjectNode messages(MessageBacklog backlog) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("pending", backlog.pending());
    backlog.parked().forEach(json.putObject("parked")::put);
    json.put("deadLetters", backlog.deadLetters());
    backlog.stalled().forEach(json.putArray("stalled")::add);
    return json;
  }

  private static ObjectNode outline(Optional<PlanOutline> outline) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    if (outline.isEmpty()) {
      return json;
    }
    PlanOutline plan = outline.get();
    json.put("hash", plan.hash()).put("asWritten", plan.asWritten());
    put(json, "predictedPerSecond", plan.throughputPerSecond());
    json.put("busiest", plan.busiest()).put("pods", plan.pods()).put("routers", plan.routers());
    if (plan.shards() > 1) {
      json.put("shards", plan.shards());
    }
    ArrayNode parts = json.putArray("parts");
    for (PlanOutline.Part part : plan.parts()) {
      ObjectNode one =
          parts
              .addObject()
              .put("name", part.name())
              .put("component", part.component())
              .put("instances", part.instances())
              .put("partitions", part.partitions());
      if (plan.shards() > 1) {
        for (ShardRange range : plan.shardsOf(part)) {
          ArrayNode indexes = one.withArrayProperty("shards").addArray();
          range.shards().forEach(shard -> indexes.add(shard.index()));
        }
      }
    }
    return json;
  }

  /** Columns, which are much shorter than rows. */
  private static ObjectNode history(StatusSnapshot snapshot) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode ago = json.putArray("secondsAgo");
    ArrayNode replies = json.putArray("repliesPerSecond");
    ArrayNode p50 = json.putArray("p50Micros");
    ArrayNode p99 = json.putArray("p99Micros");
    for (StatusSnapshot.Traffic traffic : snapshot.history()) {
      ago.add(Duration.between(traffic.time(), snapshot.time()).toSeconds());
      replies.add(Math.round(traffic.repliesPerSecond()));
      add(p50, traffic.p50Micros());
      add(p99, traffic.p99Micros());
    }
    return json;
  }

  private static void add(ArrayNode column, OptionalLong number) {
    if (number.isPresent()) {
      column.add(number.getAsLong());
    } else {
      column.addNull();
    }
  }

  private static void put(ObjectNode json, String name, OptionalLong number) {
    if (number.isPresent()) {
      json.put(name, number.getAsLong());
    } else {
      json.putNull(name);
    }
  }

  private static void put(ObjectNode json, String name, double number) {
    json.put(name, BigDecimal.valueOf(number).setScale(DIGITS, RoundingMode.HALF_UP).doubleValue());
  }
}
