package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.ReplicatedService.Table;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proves that every request of a replicated component reads and writes only rows of its own key
 * (docs/internals/rewrites.md#the-sharding-proof). It relies on the {@link ServiceRestrictions},
 * which leave a rule nothing to read but tables, views, events, facts, functions, and the time and
 * revision of its request.
 */
public final class ShardingProof {

  private final ReplicatedService service;
  private final Map<String, Integer> tables;
  private final ViewKeys views;

  /**
   * Prepares the proof for a choice of columns.
   *
   * @param tables the key column of each sharded table. All other tables are taken to be constant.
   */
  ShardingProof(ReplicatedService service, Map<String, Integer> tables) {
    this.service = service;
    this.tables = Map.copyOf(tables);
    this.views = new ViewKeys(keyedViews(service), tables);
  }

  private static List<Rule> keyedViews(ReplicatedService service) {
    List<Rule> all = service.views().stream().map(ServiceRule::rule).toList();
    return service.requests().stream().noneMatch(one -> one.handling().spansShards())
        ? all
        : ViewKeys.usedBy(
            service.requests().stream()
                .filter(one -> !one.handling().spansShards())
                .flatMap(one -> one.caused().stream())
                .map(ServiceRule::rule)
                .toList(),
            all);
  }

  /** Returns the errors in the {@code sharded by} clauses; none if there are no such clauses. */
  public static List<Diagnostic> check(ReplicatedService service) {
    if (service.requests().stream().noneMatch(request -> request.shardKey().isPresent())) {
      return List.of();
    }
    List<Diagnostic> errors = new ArrayList<>();
    Map<String, Integer> tables = new HashMap<>();
    for (Table table : service.tables()) {
      table.shardKey().ifPresent(column -> tables.put(table.name(), column));
      declarationError(service, table).ifPresent(errors::add);
    }
    ShardingProof proof = new ShardingProof(service, tables);
    errors.addAll(proof.viewErrors());
    for (ServiceRequest request : service.requests()) {
      // DED-0621 has already refused a program in which only some requests are sharded.
      request.shardKey().ifPresent(key -> errors.addAll(proof.errors(request, key)));
    }
    return List.copyOf(errors);
  }

  /** Returns the first place that changes a table: a rule, or the declaration of its deadline. */
  static Optional<Span> change(ReplicatedService service, Table table) {
    return service.rules().stream()
        .filter(rule -> rule.effect() == Effect.WRITE || rule.effect() == Effect.DELETE)
        .filter(rule -> rule.head().equals(table.name()))
        .map(rule -> rule.rule().head().span())
        .findFirst()
        .or(() ->
            Optional.of(table.span())
                .filter(_ -> table.deadline().isPresent() || table.due().isPresent()));
  }

  private static Optional<Diagnostic> declarationError(ReplicatedService service, Table table) {
    if (table.shardKey().isEmpty()) {
      return change(service, table).map(span -> shared(table, span));
    }
    int column = table.shardKey().getAsInt();
    if (table.key().contains(column)) {
      return Optional.empty();
    }
    String name = table.columns().get(column).name();
    return Optional.of(
        error(
            table.span(),
            "a write to table `%s` can replace a row with another `%s`"
                .formatted(table.name(), name),
            "add `%s` to the `key` of the table".formatted(name)));
  }

  private static Diagnostic shared(Table table, Span change) {
    return new Diagnostic(
        DiagnosticCode.KEYS_SHARE_STATE,
        change,
        "all keys share table `%s`, which changes but has no `sharded by`".formatted(table.name()),
        Optional.of(
            "give the table a column for the request's key, and name it in `key` and `sharded by`;"
                + " `revision(n)` can replace a shared counter"),
        change.hasSameStart(table.span())
            ? List.of()
            : List.of(new Diagnostic.Related(table.span(), "the table is declared here")));
  }

  List<Diagnostic> viewErrors() {
    return views.mixes().stream().map(this::error).toList();
  }

  /** Returns the errors in the rules that a request causes, if it is sharded by this column. */
  List<Diagnostic> errors(ServiceRequest request, int column) {
    List<Rule> events =
        request.caused().stream()
            .filter(rule -> rule.effect() == Effect.DERIVE)
            .map(ServiceRule::rule)
            .toList();
    EventKeys keys = new EventKeys(request.name(), column, events);
    String field = service.typed().global(request.name()).columns().get(column).name();
    List<Diagnostic> errors = new ArrayList<>();
    for (ServiceRule rule : request.caused()) {
      boolean changes = rule.effect() == Effect.WRITE || rule.effect() == Effect.DELETE;
      Integer written = changes ? tables.get(rule.head()) : null;
      List<BodyItem.Literal> reads = new ArrayList<>(keys.foreignReads(rule.rule(), views));
      if (written != null && !keys.derivesKey(rule.rule(), written)) {
        String verb = rule.effect() == Effect.WRITE ? "write" : "delete";
        errors.add(foreign(request, field, verb, rule.head(), rule.rule().head().span()));
        if (rule.effect() == Effect.DELETE) {
          reads.remove(rule.literals().getFirst());
        }
      }
      for (BodyItem.Literal read : reads) {
        errors.add(foreign(request, field, "read", read.relation(), read.span()));
      }
    }
    return errors;
  }

  private Diagnostic foreign(
      ServiceRequest request, String field, String verb, String relation, Span span) {
    return error(
        span,
        "%s, with the key `%s`, can %s rows of other keys in %s"
            .formatted(request.title(), field, verb, source(relation)),
        "put the request's `%s` into %s, and pass it on through each derived relation; "
                .formatted(field, keyColumn(relation))
            + (verb.equals("read")
                ? "if a request needs several keys, shard by a value that they have in common, or remove `sharded by`"
                : channelAdvice(relation)));
  }

  /** Shows how a change of another key's row becomes a message. */
  private String channelAdvice(String name) {
    Table table = service.table(name).orElseThrow();
    Relation.Column key = table.columns().get(Objects.requireNonNull(tables.get(name)));
    return ("to change another key in a `service`, declare `channel change(%1$s: %2$s, ..) sharded by %1$s;`, send"
            + " `change{%1$s: OTHER, ..} :~ ..` here, and change `%3$s` in a rule that reads `change{%1$s, ..}`")
        .formatted(key.name(), key.type(), name);
  }

  private Diagnostic error(ViewKeys.Mix mix) {
    return mix.numbers()
        ? error(
            mix.span(),
            "view `%s` numbers rows of different keys in %s"
                .formatted(mix.view(), source(mix.read())),
            "restart the numbers for each key, as in `index(; key)`")
        : error(
            mix.span(),
            "view `%s` combines rows of different keys in %s"
                .formatted(mix.view(), source(mix.read())),
            "give the view a column for the key, outside any aggregate, and use its variable as the"
                + " key of every table and view in the body");
  }

  private String source(String relation) {
    String table = views.table(relation);
    return "table `%s`".formatted(table)
        + (table.equals(relation) ? "" : ", through view `%s`".formatted(relation));
  }

  private String keyColumn(String relation) {
    List<Integer> columns = Objects.requireNonNull(views.columns().get(relation));
    Optional<Table> table = service.table(relation);
    return columns.stream()
        .map(column ->
            table
                .map(known -> "`" + known.columns().get(column).name() + "`")
                .orElse(String.valueOf(column + 1)))
        .collect(Collectors.joining(" or ", "column ", " of `" + relation + "`"));
  }

  private static Diagnostic error(Span span, String message, String help) {
    return new Diagnostic(
        DiagnosticCode.KEYS_SHARE_STATE, span, message, Optional.of(help), List.of());
  }
}
