package dev.dedalus.advice;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyIndependence;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;

/** Proposes {@code sharded by} for a column that all requests of an unsharded program share. */
final class ShardKeys {
  /** Each candidate costs a search for a plan and a test of the declaration. */
  private static final int CANDIDATES_MAX = 2;

  private final CheckedProgram program;
  private final Relation.Column key;

  private ShardKeys(CheckedProgram program, Relation.Column key) {
    this.program = program;
    this.key = key;
  }

  /** Lists the edits that add the declaration. They have not been tested. */
  static List<CandidateEdit> candidates(CheckedProgram program) {
    if (program.sharding().isDeclared() || program.requests().isEmpty()) {
      return List.of();
    }
    if (program.service().isPresent()) {
      return ProvedShardKeys.edit(program, program.service().get()).stream().toList();
    }
    List<Relation> requests =
        program.requests().stream().map(Request::relation).map(program::global).toList();
    return requests.getFirst().columns().stream()
        .filter(column -> !column.name().equals("client"))
        .filter(column -> !Request.AUTOMATIC_COLUMNS.contains(column.name()))
        .filter(column -> requests.stream().allMatch(request -> request.columns().contains(column)))
        .map(column -> new ShardKeys(program, column))
        .filter(ShardKeys::isPlausible)
        .limit(CANDIDATES_MAX)
        .flatMap(candidate -> candidate.edit().stream())
        .toList();
  }

  /** Whether it is proved, or else tested, that one shard and several give the same replies. */
  static boolean passesTest(CandidateEdit edit) {
    return edit.program().service().isPresent()
        || KeyIndependence.check(edit.program()) instanceof IndependenceVerdict.NoDifference;
  }

  /** A byte string is usually an opaque payload, unless a register has it in its key. */
  private boolean isPlausible() {
    return key.type() != Type.Basic.BYTES
        || program.components().stream()
            .flatMap(component -> component.relations().values().stream())
            .anyMatch(relation -> register(relation).isPresent() && canDivide(relation));
  }

  private boolean canDivide(Relation relation) {
    int column = relation.columns().indexOf(key);
    return column >= 0
        && register(relation).map(register -> register.key().contains(column)).orElse(true);
  }

  private static Optional<Relation.Register> register(Relation relation) {
    return relation.table().flatMap(Relation.Table::register);
  }

  private Optional<CandidateEdit> edit() {
    return CandidateEdit.of(program)
        .with(
            program.source().declarations().stream().map(this::sharded).toList(),
            "declare `sharded by " + key.name() + "`",
            List.of(
                "This claims that requests with different values of `%s` never affect each other."
                        .formatted(key.name())
                    + " Generated requests found no counterexample, but that is not a proof."));
  }

  private Declaration sharded(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Request request -> shardedBy(request, key.name());
      case Declaration.Component component ->
          CandidateEdit.withBody(
              component,
              component.body().stream()
                  .map(statement -> sharded(program.component(component.name()), statement))
                  .toList());
      default -> declaration;
    };
  }

  /** Leaves the tables of included files alone, since the author may be unable to edit them. */
  private Declaration sharded(Component component, Declaration statement) {
    if (statement instanceof Declaration.Table table
        && !table.name().contains("::")
        && program.relation(component, table.name()).filter(this::canDivide).isPresent()) {
      return shardedBy(table, key.name());
    }
    return statement;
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

  static Declaration shardedBy(Declaration.Table table, String column) {
    return new Declaration.Table(
        table.name(),
        table.columns(),
        table.until(),
        table.init(),
        table.key(),
        table.keep(),
        Optional.of(new Declaration.ColumnName(column, table.span())),
        table.storesAnswers(),
        table.expiresAt(),
        table.firesAt(),
        table.checks(),
        table.span());
  }
}
