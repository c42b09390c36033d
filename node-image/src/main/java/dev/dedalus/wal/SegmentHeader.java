package dev.dedalus.wal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.ShardScheme;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * The header in the first block of each WAL file, which identifies the node and describes its
 * relations well enough to read the rows without the program.
 *
 * @param node the name of the physical node
 * @param plan the plan's nodes hash, which covers what its nodes run
 * @param instances the number of logical nodes of each component, in program order
 * @param relations the durable relations of each shard
 * @param sharding how the plan divides keys into shards
 * @param shards the shards that the node hosts. Each relation of each shard has its own number in
 *     the WAL: first come all relations of the first shard, then those of the second, and so on.
 * @param inputs the external inputs with which the rows were computed
 */
public record SegmentHeader(
    String node,
    String plan,
    SequencedMap<String, Integer> instances,
    List<DurableRelation> relations,
    ShardScheme sharding,
    ShardRange shards,
    ExternalInputs inputs) {
  /** The limit on a node's shards times its durable relations. */
  public static final int NUMBERS_MAX = ChangeBuffer.LIFE;

  /** A relation, with the types of its columns as the language writes them. */
  public record DurableRelation(String name, List<String> columns) {
    public DurableRelation {
      columns = List.copyOf(columns);
    }
  }

  public SegmentHeader {
    instances = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(instances));
    relations = List.copyOf(relations);
    if ((long) shards.size() * relations.size() > NUMBERS_MAX) {
      throw new IllegalArgumentException(
          ("%s has %d shards with %d durable relations each, but a WAL holds at most %d in total;"
                  + " give its component more partitions")
              .formatted(node, shards.size(), relations.size(), NUMBERS_MAX));
    }
  }

  /** Creates a header without external inputs. */
  public SegmentHeader(
      String node,
      String plan,
      SequencedMap<String, Integer> instances,
      List<DurableRelation> relations,
      ShardScheme sharding,
      ShardRange shards) {
    this(node, plan, instances, relations, sharding, shards, ExternalInputs.NONE);
  }

  /** Creates the header of a node in a plan with one shard. */
  public SegmentHeader(
      String node,
      String plan,
      SequencedMap<String, Integer> instances,
      List<DurableRelation> relations) {
    this(node, plan, instances, relations, ShardScheme.UNSHARDED, ShardRange.WHOLE);
  }

  /** Returns this header with other external inputs. */
  public SegmentHeader withInputs(ExternalInputs others) {
    return new SegmentHeader(node, plan, instances, relations, sharding, shards, others);
  }

  /** Returns the WAL number of a relation, given by its index, in one of the node's shards. */
  public int number(int shard, int relation) {
    return Objects.checkIndex(shard - shards.first(), shards.size()) * relations.size() + relation;
  }

  /** Returns the index of the shard to which a WAL number belongs. */
  public int shardOf(int number) {
    return shards.first() + Objects.checkIndex(number / relations.size(), shards.size());
  }

  /** Returns the index in {@link #relations} of the relation that has a WAL number. */
  public int relationOf(int number) {
    return number % relations.size();
  }

  /** Names the node, its plan and its shards, for messages. */
  String describe() {
    String name = node + " in plan " + plan;
    return sharding.isSharded()
        ? "%s (shards %d to %d of %d, hash function %s)"
            .formatted(name, shards.first(), shards.end() - 1, shards.count(), sharding.hash())
        : name;
  }

  /** Encodes the header as JSON, with the start time of the latest known incarnation. */
  HeaderBlock write(long lifeMillis) {
    ObjectNode json = Json.MAPPER.createObjectNode();
    json.put("node", node).put("plan", plan).put("life", lifeMillis);
    ObjectNode components = json.putObject("instances");
    instances.forEach(components::put);
    ObjectNode kept = json.putObject("relations");
    relations.forEach(
        relation -> kept.set(relation.name(), Json.MAPPER.valueToTree(relation.columns())));
    if (!inputs.isEmpty()) {
      json.set("inputs", inputs.toJson());
    }
    int version = BlockFormat.UNSHARDED_VERSION;
    if (sharding.isSharded()) {
      version = BlockFormat.VERSION;
      sharding
          .write(json.putObject("shards"))
          .put("first", shards.first())
          .put("end", shards.end());
    }
    try {
      return new HeaderBlock(version, Json.MAPPER.writeValueAsBytes(json));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree can always be written", e);
    }
  }

  /** The decoded header block of a file. */
  record FirstBlock(SegmentHeader owner, long lifeMillis) {
    static FirstBlock read(WireInput body) throws IOException {
      JsonNode json = Json.MAPPER.readTree(body.array(), body.position(), body.left());
      SequencedMap<String, Integer> instances = new LinkedHashMap<>();
      json.path("instances")
          .properties()
          .forEach(one -> instances.put(one.getKey(), one.getValue().intValue()));
      List<DurableRelation> relations = new ArrayList<>();
      json.path("relations")
          .properties()
          .forEach(one -> {
            List<String> columns = new ArrayList<>();
            one.getValue().forEach(column -> columns.add(column.textValue()));
            relations.add(new DurableRelation(one.getKey(), columns));
          });
      JsonNode shards = json.path("shards");
      ShardScheme sharding = ShardScheme.read(shards);
      ShardRange range =
          new ShardRange(
              shards.path("first").asInt(0), shards.path("end").asInt(1), sharding.count());
      return new FirstBlock(
          new SegmentHeader(
              json.path("node").asText(),
              json.path("plan").asText(),
              instances,
              relations,
              sharding,
              range,
              ExternalInputs.read(json.path("inputs"))),
          json.path("life").longValue());
    }
  }
}
