package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.Table;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Searches for {@code sharded by} clauses for which the {@link ShardingProof} holds.
 *
 * <p>It chooses a column for one changing table after another, and treats the remaining tables as
 * constant. More sharded tables only add conditions, so it abandons a choice as soon as a view
 * fails, or a request has no suitable field. Requests do not constrain each other.
 */
public final class ShardKeySearch {

  /** The most choices to try. Each runs the proof once for every field of every request. */
  private static final int CHOICES_MAX = 200;

  /** The outcome of the search. */
  public sealed interface Result {}

  /**
   * Clauses for which the proof holds.
   *
   * @param requests the name of the key column of each request
   * @param tables the same for each table that changes
   */
  public record Found(Map<String, String> requests, Map<String, String> tables) implements Result {

    public Found {
      requests = Map.copyOf(requests);
      tables = Map.copyOf(tables);
    }

    /** Returns a phrase such as {@code `sharded by key` on `get`, `put` and `data`}. */
    public String clauses() {
      SortedMap<String, List<String>> owners = new TreeMap<>();
      for (Map<String, String> keys : List.of(requests, tables)) {
        new TreeMap<>(keys)
            .forEach((owner, key) ->
                owners.computeIfAbsent(key, _ -> new ArrayList<>()).add("`" + owner + "`"));
      }
      return owners.entrySet().stream()
          .map(key -> "`sharded by %s` on %s".formatted(key.getKey(), listed(key.getValue())))
          .collect(Collectors.joining(", and "));
    }

    private static String listed(List<String> names) {
      return names.size() == 1
          ? names.getFirst()
          : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
  }

  /**
   * No clauses were found.
   *
   * @param reason what defeated the choice that got furthest, as a clause
   */
  public record NotFound(String reason) implements Result {}

  private final ReplicatedService service;
  private final List<Table> changing;
  private final Map<String, Integer> chosen = new HashMap<>();
  private int choices;
  private int furthest = -1;
  private String obstacle = "no request has a field that could be the key";

  private ShardKeySearch(ReplicatedService service) {
    this.service = service;
    this.changing =
        service.tables().stream()
            .filter(table -> ShardingProof.change(service, table).isPresent())
            .toList();
  }

  /** Searches, and ignores the clauses that the service already has. */
  public static Result of(ReplicatedService service) {
    return new ShardKeySearch(service).search();
  }

  private Result search() {
    Optional<String> hopeless =
        changing.stream()
            .filter(table -> table.key().isEmpty())
            .map(table ->
                "all requests share the single row of table `%s`%s"
                    .formatted(table.name(), line(table.span())))
            .findFirst();
    if (hopeless.isPresent()) {
      return new NotFound(hopeless.get());
    }
    for (Type type : types()) {
      Optional<Found> found = extend(type);
      if (found.isPresent()) {
        return found.get();
      }
    }
    return new NotFound(
        choices > CHOICES_MAX
            ? "the search stopped after %d choices of columns".formatted(CHOICES_MAX)
            : obstacle);
  }

  private List<Type> types() {
    return service.requests().stream()
        .flatMap(request -> fields(request).stream().map(field -> column(request, field).type()))
        .distinct()
        .toList();
  }

  /** Checks the choice so far, and completes it. */
  private Optional<Found> extend(Type type) {
    if (++choices > CHOICES_MAX) {
      return Optional.empty();
    }
    Optional<Map<String, String>> requests = requestKeys(type);
    if (requests.isEmpty() || chosen.size() == changing.size()) {
      return requests.map(keys -> new Found(keys, tableKeys()));
    }
    Table table = changing.get(chosen.size());
    List<Integer> columns =
        table.key().stream().filter(key -> table.columns().get(key).type().equals(type)).toList();
    if (columns.isEmpty()) {
      fail(
          "the key of table `%s` has no column of type %s, like the other keys%s"
              .formatted(table.name(), type, line(table.span())));
    }
    for (int column : columns) {
      chosen.put(table.name(), column);
      Optional<Found> found = extend(type);
      chosen.remove(table.name());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Map<String, String> tableKeys() {
    Map<String, String> names = new HashMap<>();
    chosen.forEach((table, column) ->
        names.put(table, service.table(table).orElseThrow().columns().get(column).name()));
    return names;
  }

  private Optional<Map<String, String>> requestKeys(Type type) {
    ShardingProof proof = new ShardingProof(service, chosen);
    Optional<String> mixed = first(proof.viewErrors());
    if (mixed.isPresent()) {
      fail(mixed.get());
      return Optional.empty();
    }
    Map<String, String> keys = new HashMap<>();
    for (ServiceRequest request : service.requests()) {
      if (request.handling().spansShards()) {
        continue;
      }
      Optional<String> key = requestKey(proof, request, type);
      if (key.isEmpty()) {
        return Optional.empty();
      }
      if (!request.handling().isBackground()) {
        keys.put(request.name(), key.get());
      }
    }
    return Optional.of(keys);
  }

  /** If several fields would do, it prefers one with the name of a table's key. */
  private Optional<String> requestKey(ShardingProof proof, ServiceRequest request, Type type) {
    Map<String, String> tables = tableKeys();
    List<Integer> fields =
        fields(request).stream()
            .filter(field -> column(request, field).type().equals(type))
            .sorted(
                Comparator.comparing(field -> !tables.containsValue(column(request, field).name())))
            .toList();
    List<List<Diagnostic>> failures = new ArrayList<>();
    for (int field : fields) {
      List<Diagnostic> errors = proof.errors(request, field);
      if (errors.isEmpty()) {
        return Optional.of(column(request, field).name());
      }
      failures.add(errors);
    }
    fail(
        failures.stream()
            .min(Comparator.comparingInt(List::size))
            .flatMap(ShardKeySearch::first)
            .orElse(
                "request `%s` has no field of type %s that could be its key"
                    .formatted(request.name(), type)));
    return Optional.empty();
  }

  private void fail(String reason) {
    if (chosen.size() > furthest) {
      furthest = chosen.size();
      obstacle = reason;
    }
  }

  /** The columns of a request without the client and the id. */
  private List<Integer> fields(ServiceRequest request) {
    return IntStream.range(1, service.typed().global(request.name()).arity())
        .filter(field -> !Request.AUTOMATIC_COLUMNS.contains(column(request, field).name()))
        .boxed()
        .toList();
  }

  private Relation.Column column(ServiceRequest request, int field) {
    return service.typed().global(request.name()).columns().get(field);
  }

  private static Optional<String> first(List<Diagnostic> errors) {
    return errors.stream().findFirst().map(error -> error.message() + line(error.span()));
  }

  private static String line(Span span) {
    return " (" + span.includedLine().orElse("line " + span.line()) + ")";
  }
}
