package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assembles an ordinary program from a service's declarations and its generated rules. */
final class ExpandedProgram {

  private final ReplicatedService service;
  private final Declaration.Component declared;
  private final List<LetterTable> letters;
  private final int survives;
  private final GeneratedRules out;
  private final List<String> durable;

  private ExpandedProgram(
      LoweredService service, int survives, GeneratedRules out, List<String> durable) {
    this.service = service.written();
    this.declared = service.component();
    this.letters = LetterTable.all(service);
    this.survives = survives;
    this.out = out;
    this.durable = durable;
  }

  /**
   * Returns the program, or empty if the generated rules alone exceed the limit of a program.
   *
   * @param durable the tables of the library that a server keeps, apart from {@code replies}
   */
  static Optional<ParsedProgram> of(
      LoweredService service, int survives, GeneratedRules out, List<String> durable) {
    return out.body().size() > Limits.RULES
        ? Optional.empty()
        : Optional.of(new ExpandedProgram(service, survives, out, durable).program());
  }

  private ParsedProgram program() {
    List<Declaration> statements = new ArrayList<>();
    for (Declaration statement : service.typed().source().declarations()) {
      if (!(statement instanceof Declaration.Component)
          && !(statement instanceof Declaration.Request lowered
              && lowered.handling().isBackground())) {
        statements.add(
            statement instanceof Declaration.Request request ? request(request) : statement);
      }
    }
    statements.addAll(out.globals());
    statements.add(component());
    return service.source().withDeclarations(statements);
  }

  private Declaration request(Declaration.Request request) {
    Span span = request.span();
    List<Declaration.Column> columns = new ArrayList<>(request.columns());
    columns.add(1, new Declaration.Column("low", new TypeName.Simple("int", span), span));
    boolean writes =
        service.requests().stream()
            .anyMatch(one ->
                one.name().equals(request.name())
                    && (one.has(Effect.WRITE) || one.has(Effect.SEND)));
    return new Declaration.Request(
        request.name(),
        columns,
        request.shardedBy(),
        Optional.of(new Declaration.Target(false, declared.name(), span)),
        request.replies(),
        Handling.of(request.handling().kind()),
        request.exemptFromQuota() || !writes,
        span);
  }

  private Declaration component() {
    Span span = declared.nameSpan();
    List<Declaration> body = new ArrayList<>();
    if (survives > 0) {
      body.add(new Declaration.PeerRecovery(Optional.empty(), Optional.empty(), span));
    }
    body.addAll(state());
    body.addAll(out.body());
    List<String> keeps = new ArrayList<>(tableNames());
    durable.forEach(name -> keeps.add(Names.PREFIX + name));
    // Without keys, this table stays empty. Its type may then change when the author adds them.
    if (service.typed().sharding().isDeclared()) {
      keeps.add(Names.PREFIX + "replies");
    }
    return new Declaration.Component(
        declared.name(),
        Optional.of(new Term.Constant(Value.of(2L * survives + 1), span)),
        Optional.of(new Term.Constant(Value.of(survives), span)),
        Optional.of(keeps),
        Optional.of(new Declaration.Readiness(Names.PREFIX + "caught_up", span)),
        body,
        span,
        declared.span());
  }

  private List<String> tableNames() {
    return Stream.concat(
            service.tables().stream().map(ReplicatedService.Table::name),
            letters.stream().map(LetterTable::name))
        .toList();
  }

  private static boolean isOfChannel(Declaration statement) {
    String table =
        switch (statement) {
          case Declaration.Table one -> one.name();
          case Declaration.Rename one -> one.table();
          case Declaration.Convert one -> one.rule().head().relation();
          default -> "";
        };
    return table.startsWith(Handling.SENT);
  }

  /** Returns the author's tables, facts and renames, and what migrations need to know of them. */
  private List<Declaration> state() {
    List<Declaration> state = new ArrayList<>();
    for (Declaration statement :
        declared.body().stream().filter(one -> !isOfChannel(one)).toList()) {
      if (statement instanceof Declaration.Table written) {
        ReplicatedService.Table table = service.table(written.name()).orElseThrow();
        state.add(TableRules.stored(written, table));
        state.add(new Declaration.TableKey(table.name(), TableRules.keyNames(table), table.span()));
      } else if (statement instanceof Declaration.Fact
          || statement instanceof Declaration.Rename
          || statement instanceof Declaration.Convert) {
        state.add(statement);
      }
    }
    letters.forEach(table -> state.addAll(table.declarations(declared)));
    if (!tableNames().isEmpty()) {
      state.add(
          new Declaration.TableRole(Declaration.Role.STATE, tableNames(), declared.nameSpan()));
    }
    return state;
  }
}
