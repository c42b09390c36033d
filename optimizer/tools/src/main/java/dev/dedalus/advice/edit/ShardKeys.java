package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proposes {@code sharded by} for a key that all requests of an unsharded program have. */
final class ShardKeys {
  /** Each candidate costs a search for a plan and a comparison. */
  private static final int CANDIDATES_MAX = 2;

  private final KeyCandidate key;

  /** The tables whose rows belong to no key. */
  private final SequencedSet<String> copied = new LinkedHashSet<>();

  private ShardKeys(KeyCandidate key) {
    this.key = key;
  }

  static List<CandidateEdit> candidates(CandidateEdit start) {
    CheckedProgram program = start.program();
    if (program.service().isPresent() && !program.sharding().isDeclared()) {
      return ProvedShardKeys.edit(start, program.service().get()).stream().toList();
    }
    return fields(program)
        .filter(key ->
            lacking(start, key).isEmpty()
                && key.flow().rules().stream().noneMatch(key::isCrossedBy))
        .limit(CANDIDATES_MAX)
        .flatMap(key -> new ShardKeys(key).edit(start).stream())
        .toList();
  }

  /** Describes the keys that only a minority of the requests lack. */
  static List<String> missingFields(CandidateEdit start) {
    return fields(start.program())
        .filter(key ->
            !lacking(start, key).isEmpty()
                && 2 * lacking(start, key).size() < start.program().requests().size())
        .limit(CANDIDATES_MAX)
        .map(key ->
            ("Every request has `%s`, except %s. If each of those can be"
                    + " limited to one `%1$s`, add the field and tune again.")
                .formatted(key.name(), Names.listed(lacking(start, key))))
        .toList();
  }

  private static Stream<KeyCandidate> fields(CheckedProgram program) {
    return program.sharding().isDeclared() || ServiceContract.isService(program)
        ? Stream.empty()
        : KeyCandidate.of(new ValueFlow(program)).stream().filter(KeyCandidate::isField);
  }

  private static List<String> lacking(CandidateEdit start, KeyCandidate key) {
    return start.source().declarations(Declaration.Request.class).stream()
        .filter(request -> key.fieldOf(request).isEmpty())
        .map(Declaration.Request::name)
        .toList();
  }

  private Optional<CandidateEdit> edit(CandidateEdit start) {
    List<Declaration> sharded = start.source().declarations().stream().map(this::sharded).toList();
    List<String> differences = new ArrayList<>();
    differences.add(
        ("Requests with different values of `%s` no longer affect each other or"
                + " have a common order. It is not proved that they are independent.")
            .formatted(key.name()));
    if (!copied.isEmpty()) {
      differences.add("Each shard has its own " + Names.listed(copied) + ".");
    }
    List<String> weakened =
        start.source().declarations(Declaration.Test.class).stream()
            .filter(test -> !test.properties().stated().isEmpty())
            .map(Declaration.Test::name)
            .toList();
    if (!weakened.isEmpty()) {
      differences.add(
          "The properties of "
              + Names.listed(weakened)
              + " are tested only within each shard, and may no longer hold across keys.");
    }
    boolean repliesWithNumber =
        key.flow().declared().stream()
            .anyMatch(one ->
                one.domain().is(Domain.Mark.COUNTER) && key.flow().reachesClients(one.domain()));
    List<String> notes = new ArrayList<>();
    notes.add(
        "The declaration is not proved, so the planner uses it only with spec.plan.assumeIndependentKeys.");
    if (repliesWithNumber) {
      notes.add(
          "A reply contains a counter's number. If shards may repeat it, declare its column `per shard`.");
    }
    String summary = "declare `sharded by " + key.name() + "`";
    return start.with(sharded, new Change(summary, summary, differences, notes, true));
  }

  private Declaration sharded(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Request request -> shardedBy(request, key.fieldOf(request).orElseThrow());
      case Declaration.Component component ->
          component.withBody(
              component.body().stream()
                  .map(one ->
                      one instanceof Declaration.Table table
                          ? sharded(component.name(), table)
                          : one)
                  .toList());
      default -> declaration;
    };
  }

  /** Leaves the tables of included files alone, since unsharded programs may include them too. */
  private Declaration sharded(String component, Declaration.Table table) {
    if (table.span().included().isPresent()) {
      return table;
    }
    if (!key.ownsRows(component, table)) {
      copied.add(table.name());
    }
    return key.positions(component, table.name(), table.columns().size()).stream()
        .filter(at ->
            key.flow().register(component, table.name()).stream()
                .allMatch(register -> register.key().contains(at)))
        .filter(_ -> !isNumberedLog(component, table))
        .findFirst()
        .map(at -> new TableCopy(table).shardedBy(table.columns().get(at).name()).build())
        .orElse(table);
  }

  /**
   * A split must copy a log whole, because a child would wait forever at the entries of the other
   * child.
   */
  private boolean isNumberedLog(String component, Declaration.Table table) {
    return table.keep().isEmpty()
        && IntStream.range(0, table.columns().size())
            .mapToObj(i -> key.flow().column(component, table.name(), i))
            .anyMatch(column -> key.flow().counters(column) > 1);
  }

  static Declaration shardedBy(Declaration.Request request, String column) {
    return new Declaration.Request(
        request.name(),
        request.columns(),
        Optional.of(new Declaration.ColumnName(column, request.span())),
        request.target(),
        request.replies(),
        request.handling(),
        request.exemptFromQuota(),
        request.span());
  }
}
