package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@code sharded by} and {@code per shard} clauses of a program
 * (docs/operate/scaling.md#shards). Columns are indexes into {@link Relation#columns()}, so the
 * first declared column of a request is 1.
 *
 * @param requests the key column of each request; empty if the program is not sharded
 * @param tables the key column of each table that a split divides, by {@code component.table}
 * @param perShard for each reply that has any, the columns whose values depend on the shard
 */
public record Sharding(
    SortedMap<String, Integer> requests,
    SortedMap<String, Integer> tables,
    SortedMap<String, List<Integer>> perShard) {
  public Sharding {
    requests = Collections.unmodifiableSortedMap(new TreeMap<>(requests));
    tables = Collections.unmodifiableSortedMap(new TreeMap<>(tables));
    perShard = Collections.unmodifiableSortedMap(new TreeMap<>(perShard));
  }

  /** Collects the clauses of a program whose included files have been expanded. */
  static Sharding of(ParsedProgram program) {
    SortedMap<String, Integer> requests = new TreeMap<>();
    SortedMap<String, Integer> tables = new TreeMap<>();
    SortedMap<String, List<Integer>> perShard = new TreeMap<>();
    for (Declaration declaration : program.declarations()) {
      switch (declaration) {
        case Declaration.Request request ->
            index(request.shardedBy(), request.columns())
                .ifPresent(column -> requests.put(request.name(), column + 1));
        case Declaration.Reply reply when !reply.perShard().isEmpty() ->
            perShard.put(
                reply.name(),
                reply.perShard().stream().map(name -> name.indexIn(reply.columns())).toList());
        case Declaration.Component component -> {
          for (Declaration statement : component.body()) {
            if (statement instanceof Declaration.Table table) {
              index(table.shardedBy(), table.columns())
                  .ifPresent(column -> tables.put(name(component.name(), table.name()), column));
            }
          }
        }
        default -> {}
      }
    }
    return new Sharding(requests, tables, perShard);
  }

  /** Whether the program may run as several shards. */
  public boolean isDeclared() {
    return !requests.isEmpty();
  }

  /** Returns the key column of a request, or empty if the program is not sharded. */
  public OptionalInt requestKey(String request) {
    return optional(requests.get(request));
  }

  /** Returns the key column of a table, or empty if a split copies the relation whole. */
  public OptionalInt tableKey(String component, String table) {
    return optional(tables.get(name(component, table)));
  }

  /** Returns the columns of a reply that may differ between runs with different shard counts. */
  public List<Integer> perShardColumns(String reply) {
    return perShard.getOrDefault(reply, List.of());
  }

  private static Optional<Integer> index(
      Optional<Declaration.ColumnName> key, List<Declaration.Column> columns) {
    return key.map(name -> name.indexIn(columns));
  }

  private static String name(String component, String table) {
    return component + "." + table;
  }

  private static OptionalInt optional(@Nullable Integer column) {
    return column == null ? OptionalInt.empty() : OptionalInt.of(column);
  }
}
