package dev.dedalus.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that determines the shard of a key. It is stored with the data, because a plan that
 * differs in any of it would look for keys in the wrong shards.
 *
 * @param count the number of shards
 * @param hash the name of the function that maps a key to its shard
 * @param keys the {@code sharded by} column of each request, by name, and of each table, by {@code
 *     component.table}. The map is empty for a single shard, whose keys do not matter.
 */
public record ShardScheme(int count, String hash, SortedMap<String, String> keys) {
  /** XXH3 of the key's canonical bytes modulo 4,096, divided into contiguous ranges of slots. */
  public static final String HASH = "xxh3-64/4096";

  /** The scheme of every plan with one shard. */
  public static final ShardScheme UNSHARDED = new ShardScheme(1, HASH, new TreeMap<>());

  private static final String TYPE_SEPARATOR = ": ";

  public ShardScheme {
    keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
  }

  /** Returns the scheme of a plan's nodes. */
  public static ShardScheme of(Placement placement) {
    if (placement.shards() == 1) {
      return UNSHARDED;
    }
    CheckedProgram program = placement.program();
    SortedMap<String, String> keys = new TreeMap<>();
    program
        .sharding()
        .requests()
        .forEach((name, column) -> keys.put(name, key(program.global(name), column, "")));
    for (Component component : program.components()) {
      for (Relation table : component.relations().values()) {
        // Stored rows have no column names, so the position is part of a table's key.
        program
            .sharding()
            .tableKey(component.name(), table.name())
            .ifPresent(column ->
                keys.put(
                    DurableSchema.name(component.name(), table.name()),
                    key(table, column, position(column))));
      }
    }
    return new ShardScheme(placement.shards(), HASH, keys);
  }

  private static String key(Relation relation, int index, String position) {
    Relation.Column column = relation.columns().get(index);
    return column.name() + position + TYPE_SEPARATOR + column.type();
  }

  private static String position(int column) {
    return " (column " + (column + 1) + ")";
  }

  /** Returns this scheme with the names and column positions that the tables get. */
  public ShardScheme after(Conversion conversion) {
    SortedMap<String, String> converted = new TreeMap<>(keys);
    converted.keySet().removeAll(conversion.tables().keySet());
    conversion
        .tables()
        .forEach((name, table) -> {
          String key = keys.get(name);
          if (key != null) {
            converted.put(conversion.newName(name), moved(key, table.columns().orElse(List.of())));
          }
        });
    return new ShardScheme(count, hash, converted);
  }

  private static String moved(String key, List<Integer> columns) {
    for (int column = 0; column < columns.size(); column++) {
      if (key.contains(position(columns.get(column)))) {
        return key.replace(position(columns.get(column)), position(column));
      }
    }
    // No column holds the old key, so the result must equal no key of a new scheme.
    return key + " (replaced)";
  }

  /** Whether there is more than one shard. */
  public boolean isSharded() {
    return count > 1;
  }

  /**
   * Returns one sentence for each reason why data stored under this scheme cannot be used under
   * another scheme.
   *
   * @param retained the tables whose rows are transferred, as {@code component.table}
   */
  public List<String> obstacles(ShardScheme next, Collection<String> retained) {
    if (!isSharded()) {
      return List.of();
    }
    String stored = "the data has " + count + " shards, ";
    if (next.count < count) {
      return List.of(
          stored
              + "but the new plan has "
              + next.count
              + "; shards cannot be merged, so keep `sharded by` and plan for at least "
              + count);
    }
    if (!next.hash.equals(hash)) {
      return List.of(
          stored + "chosen by the hash function " + hash + ", but the new plan uses " + next.hash);
    }
    List<String> changed = new ArrayList<>(retained);
    keys.keySet().stream()
        .filter(name -> isRequest(name) && next.keys.containsKey(name))
        .forEach(changed::add);
    changed.removeIf(name -> Objects.equals(keys.get(name), next.keys.get(name)));
    if (changed.isEmpty() && Collections.disjoint(keyTypes(), next.keyTypes())) {
      return List.of(stored + "so the type of the requests' `sharded by` column cannot change");
    }
    return changed.stream()
        .map(name ->
            "%sso `sharded by` of %s cannot change from %s to %s"
                .formatted(stored, name, quoted(name), next.quoted(name)))
        .toList();
  }

  private String quoted(String name) {
    return keys.containsKey(name) ? "`" + keys.get(name) + "`" : "none";
  }

  private static boolean isRequest(String name) {
    return !name.contains(".");
  }

  /** Only a service with channels can have several. */
  private List<String> keyTypes() {
    return keys.entrySet().stream()
        .filter(key -> isRequest(key.getKey()))
        .map(Map.Entry::getValue)
        .map(key -> key.substring(key.indexOf(TYPE_SEPARATOR) + 1))
        .toList();
  }

  /** Adds the fields with which WAL headers and backups store the scheme. */
  public ObjectNode write(ObjectNode json) {
    json.put("count", count).put("hash", hash);
    keys.forEach(json.putObject("keys")::put);
    return json;
  }

  /** Reads the output of {@link #write}. A missing node stands for {@link #UNSHARDED}. */
  public static ShardScheme read(JsonNode json) {
    if (json.isMissingNode()) {
      return UNSHARDED;
    }
    SortedMap<String, String> keys = new TreeMap<>();
    json.path("keys").properties().forEach(key -> keys.put(key.getKey(), key.getValue().asText()));
    return new ShardScheme(json.path("count").asInt(), json.path("hash").asText(), keys);
  }
}
