package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the {@code sharded by} and {@code per shard} clauses of a program are well-formed.
 * That the keys are independent can be proved only for a replicated component.
 */
final class ShardingCheck {
  private final ProgramScope program;
  private final DiagnosticCollector report;
  private final List<Declaration.Request> requests;

  /** The first sharded request, with which all other clauses must agree. */
  private final Optional<Declaration.Request> first;

  private ShardingCheck(
      ProgramScope program, List<Declaration.Request> requests, DiagnosticCollector report) {
    this.program = program;
    this.report = report;
    this.requests = requests;
    this.first =
        requests.stream()
            .filter(request ->
                request.shardedBy().isPresent() && request.handling().kind() != Handling.Kind.TIMER)
            .findFirst();
  }

  static void check(
      List<Declaration> declarations, ProgramScope program, DiagnosticCollector report) {
    List<Declaration.Request> requests = all(Declaration.Request.class, declarations);
    ShardingCheck check = new ShardingCheck(program, requests, report);
    requests.forEach(check::request);
    all(Declaration.Reply.class, declarations).forEach(check::reply);
    for (ComponentScope component : program.components()) {
      component.tables().forEach(table -> check.table(component, table));
      all(Declaration.PeerRecovery.class, component.source().body()).forEach(check::recovery);
    }
  }

  private static <T> List<T> all(Class<T> kind, List<Declaration> declarations) {
    return declarations.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private void request(Declaration.Request request) {
    // The sharding proof reports a table of timers that has no key.
    if (request.handling().spansShards() || request.handling().kind() == Handling.Kind.TIMER) {
      return;
    }
    if (request.shardedBy().isEmpty()) {
      first.ifPresent(sharded ->
          error(
              request.span(),
              "request `%s` is not sharded, but `%s` is".formatted(request.name(), sharded.name()),
              "add `sharded by` with the request's key column; a read of a service can instead be `from all shards`",
              firstClause()));
      return;
    }
    Declaration.ColumnName key = request.shardedBy().get();
    if (!exists(key, request.name(), request.columns())) {
      return;
    }
    if (Request.AUTOMATIC_COLUMNS.contains(key.name())) {
      error(
          key.span(),
          "a request cannot be sharded by `" + key.name() + "`, which is filled in automatically",
          "name the column that identifies the data that the request reads or changes");
    } else {
      sameType(key, program.globals().get(request.name()));
    }
  }

  private void table(ComponentScope component, Declaration.Table table) {
    if (table.shardedBy().isEmpty()) {
      return;
    }
    Declaration.ColumnName key = table.shardedBy().get();
    if (!isSharded(key.span(), "table `" + table.name() + "` is sharded")
        || !exists(key, table.name(), table.columns())) {
      return;
    }
    sameType(key, component.relations().get(table.name()));
    Relation.Register register = component.registers().get(table.name());
    if (register != null && !register.key().contains(key.indexIn(table.columns()))) {
      error(
          key.span(),
          "`%s` is not part of the key of register `%s`".formatted(key.name(), table.name()),
          "shard a register by one of its key columns, so that competing rows are in one shard");
    }
  }

  private void reply(Declaration.Reply reply) {
    for (Declaration.ColumnName column : reply.perShard()) {
      if (isSharded(column.span(), "reply `" + reply.name() + "` has a column per shard")
          && exists(column, reply.name(), reply.columns())
          && column.name().equals("id")) {
        error(column.span(), "the id of a reply cannot be per shard", "remove `id` from the list");
      }
    }
    if (first.isPresent()
        && !RouterProtocol.isReply(reply.name())
        && requests.stream().noneMatch(request -> request.replies().contains(reply.name()))) {
      error(
          reply.span(),
          "reply `" + reply.name() + "` answers no request, so it belongs to no shard",
          "list it after the `->` of a request; only the shard of a request's key may reply",
          firstClause());
    }
  }

  private void recovery(Declaration.PeerRecovery recovery) {
    if (first.isPresent() && recovery.merge().isPresent()) {
      error(
          recovery.merge().get().span(),
          "a sharded program cannot use `by merging`",
          "transfer the state with rules, or remove `sharded by` and let the planner partition",
          firstClause());
    }
  }

  private boolean isSharded(Span span, String claim) {
    if (first.isEmpty()) {
      error(span, claim + ", but no request is sharded", "add `sharded by` to every request");
    }
    return first.isPresent();
  }

  private boolean exists(
      Declaration.ColumnName column, String relation, List<Declaration.Column> columns) {
    boolean found = column.indexIn(columns) >= 0;
    if (!found) {
      error(
          column.span(),
          "`%s` has no column `%s`".formatted(relation, column.name()),
          Suggestion.or(
              column.name(),
              columns.stream().map(Declaration.Column::name).toList(),
              "name one of its declared columns"));
    }
    return found;
  }

  private void sameType(Declaration.ColumnName key, @Nullable Signature relation) {
    Declaration.Request sharded = first.orElseThrow();
    Optional<Type> expected =
        type(sharded.shardedBy().orElseThrow(), program.globals().get(sharded.name()));
    Optional<Type> actual = type(key, relation);
    if (expected.isPresent() && actual.isPresent() && !expected.equals(actual) && !hasMessages()) {
      error(
          key.span(),
          "the key `%s` has type %s, but the key of `%s` has type %s"
              .formatted(key.name(), actual.get(), sharded.name(), expected.get()),
          "shard all requests and tables by keys of one type",
          firstClause());
    }
  }

  /**
   * Whether the program is a service with channels, or the expansion of one. Its keys may have
   * several types.
   */
  private boolean hasMessages() {
    return program.globals().containsKey(RouterProtocol.name(ToServer.Deliver.class))
        || requests.stream().anyMatch(one -> one.handling().kind() == Handling.Kind.MESSAGE);
  }

  /** Returns the type of a column, or empty after an error that has already been reported. */
  private static Optional<Type> type(Declaration.ColumnName key, @Nullable Signature relation) {
    return Optional.ofNullable(relation).stream()
        .flatMap(signature -> signature.columns().stream())
        .filter(column -> column.name().equals(key.name()))
        .flatMap(column -> column.type().stream())
        .findFirst();
  }

  private Diagnostic.Related firstClause() {
    Span key = first.flatMap(Declaration.Request::shardedBy).orElseThrow().span();
    return new Diagnostic.Related(key, "the first sharded request is here");
  }

  private void error(Span span, String message, String help, Diagnostic.Related... related) {
    report.add(DiagnosticCode.SHARDING, span, message, help, related);
  }
}
