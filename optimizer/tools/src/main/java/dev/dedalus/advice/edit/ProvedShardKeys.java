package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.replicated.ShardKeySearch;
import dev.dedalus.syntax.Declaration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Proposes the {@code sharded by} clauses that can be proved for a replicated component. */
final class ProvedShardKeys {

  private ProvedShardKeys() {}

  /** Returns the edit of the service's source, if the search finds such clauses. */
  static Optional<CandidateEdit> edit(CandidateEdit start, ReplicatedService service) {
    if (!(ShardKeySearch.of(service) instanceof ShardKeySearch.Found keys)) {
      return Optional.empty();
    }
    return start.with(
        sharded(start.source().declarations(), keys),
        new Change(
            "declare " + keys.clauses(),
            readsRevision(service) ? List.of("Two keys can get the same `revision`.") : List.of(),
            List.of(
                "It is proved that every request uses only the rows of its"
                    + " own key. Each shard has its own `now` and `revision`, and detects only its own reused ids.")));
  }

  private static boolean readsRevision(ReplicatedService service) {
    return service.written().declarations(Declaration.Component.class).stream()
        .flatMap(component -> component.statements(Declaration.RuleStatement.class).stream())
        .flatMap(statement -> statement.rule().literals().stream())
        .anyMatch(literal -> literal.relation().equals("revision"));
  }

  private static List<Declaration> sharded(
      List<Declaration> statements, ShardKeySearch.Found keys) {
    return statements.stream()
        .map(statement ->
            switch (statement) {
              case Declaration.Component component ->
                  component.withBody(sharded(component.body(), keys));
              case Declaration.Request request ->
                  ShardKeys.shardedBy(
                      request, Objects.requireNonNull(keys.requests().get(request.name())));
              case Declaration.Table table when keys.tables().containsKey(table.name()) ->
                  new TableCopy(table)
                      .shardedBy(Objects.requireNonNull(keys.tables().get(table.name())))
                      .build();
              default -> statement;
            })
        .toList();
  }
}
