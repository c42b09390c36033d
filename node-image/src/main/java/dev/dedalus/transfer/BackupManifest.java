package dev.dedalus.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metadata stored in a backup file.
 *
 * @param id the backup's random id
 * @param protocol the name of the source protocol
 * @param sharding the shards of the source. A restore needs as many shards or more.
 * @param nodes the logical node and shards of each copied physical node, by physical name
 */
public record BackupManifest(
    String id,
    Instant taken,
    String protocol,
    ShardScheme sharding,
    SortedMap<String, ShardHost> nodes) {
  /** The format of a backup with one shard. Every later release can read this format. */
  public static final int FORMAT = 1;

  /** The format of a backup with several shards, which earlier releases refuse. */
  public static final int SHARDED_FORMAT = 2;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  public BackupManifest {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  byte[] write() throws IOException {
    ObjectNode json = MAPPER.createObjectNode();
    json.put("format", sharding.isSharded() ? SHARDED_FORMAT : FORMAT).put("id", id);
    json.put("taken", taken.toString()).put("protocol", protocol);
    if (sharding.isSharded()) {
      var _ = sharding.write(json.putObject("shards"));
    }
    ObjectNode all = json.putObject("nodes");
    nodes.forEach((name, host) -> {
      ObjectNode node = all.putObject(name);
      node.put("component", host.logical().component()).put("instance", host.logical().ordinal());
      if (sharding.isSharded()) {
        node.put("firstShard", host.shards().first()).put("endShard", host.shards().end());
      }
    });
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(json);
  }

  /**
   * Parses the output of {@link #write}.
   *
   * @throws IOException if the bytes are not a manifest, or have a later format
   */
  static BackupManifest read(byte[] bytes) throws IOException {
    JsonNode json = MAPPER.readTree(bytes);
    int format = json.path("format").asInt();
    if (format != FORMAT && format != SHARDED_FORMAT) {
      throw new IOException(
          "it has backup format "
              + format
              + ", but this version reads formats up to "
              + SHARDED_FORMAT);
    }
    ShardScheme sharding = ShardScheme.read(json.path("shards"));
    try {
      SortedMap<String, ShardHost> nodes = new TreeMap<>();
      json.path("nodes")
          .properties()
          .forEach(node -> nodes.put(node.getKey(), host(node.getValue(), sharding.count())));
      return new BackupManifest(
          json.path("id").asText(),
          Instant.parse(json.path("taken").asText()),
          json.path("protocol").asText(),
          sharding,
          nodes);
    } catch (DateTimeParseException e) {
      throw new IOException("its manifest has no valid timestamp", e);
    } catch (IllegalArgumentException e) {
      throw new IOException("its manifest is invalid: " + e.getMessage(), e);
    }
  }

  private static ShardHost host(JsonNode node, int shards) {
    return new ShardHost(
        new NodeValue(node.path("component").asText(), node.path("instance").asInt()),
        new ShardRange(node.path("firstShard").asInt(0), node.path("endShard").asInt(1), shards));
  }
}
