package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses the statements that a program with a replicated component cannot have. */
public final class ServiceRestrictions {

  /** The expansion adds up to four columns to a relation. */
  static final int ARITY_MAX = Limits.ARITY - 4;

  /** A stored letter has six more columns, to which a snapshot adds three. */
  private static final int LETTER_FIELDS_MAX = Limits.ARITY - 9;

  private static final Set<String> ABOUT_THE_NODE =
      Set.of("self", "ordinal", "incarnation", "shard", "shards");

  private final Declaration.Component component;
  private final List<Diagnostic> errors = new ArrayList<>();
  private final Set<String> tables = new HashSet<>();
  private final Set<String> declared = new HashSet<>();

  private ServiceRestrictions(Declaration.Component component) {
    this.component = component;
  }

  /** Returns the first replicated component of a program. */
  public static Optional<Declaration.Component> replicated(ParsedProgram program) {
    return program.declarations(Declaration.Component.class).stream()
        .filter(Declaration.Component::replicated)
        .findFirst();
  }

  /** Returns the errors of a program that has a replicated component, and no includes. */
  public static List<Diagnostic> check(ParsedProgram program) {
    ServiceRestrictions check = new ServiceRestrictions(replicated(program).orElseThrow());
    program.declarations().forEach(check::global);
    check.component.body().forEach(check::declare);
    check.component.body().forEach(check::statement);
    return check.errors;
  }

  private void global(Declaration statement) {
    switch (statement) {
      case Declaration.Component other when !other.nameSpan().hasSameStart(component.nameSpan()) ->
          refuse(
              other.nameSpan(),
              "a program with a replicated component cannot have a further component",
              "move these rules into `" + component.name() + "`, or into a program of their own");
      case Declaration.Component _ -> clauses();
      case Declaration.Request request -> request(request);
      case Declaration.Reply reply -> message(reply.name(), reply.columns(), reply.span());
      case Declaration.Function function -> relation(function.name(), 0, function.span());
      case Declaration.TypeAlias alias -> name(alias.name(), alias.span());
      case Declaration.Const constant -> name(constant.name(), constant.span());
      default -> {}
    }
  }

  private void clauses() {
    relation(component.name(), 0, component.nameSpan());
    component
        .instances()
        .ifPresent(count ->
            refuse(
                count.span(),
                "a replicated component has no number of instances",
                "write `survives f`, which runs 2f + 1 servers"));
    if (component.keeps().isPresent() || component.ready().isPresent()) {
      refuse(
          component.nameSpan(),
          "a replicated component has no `keeps` or `ready` clause",
          "remove the clause; all tables are durable, and a server is ready when it has caught up");
    }
  }

  private void request(Declaration.Request request) {
    message(request.name(), request.columns(), request.span());
    request
        .target()
        .ifPresent(target ->
            refuse(
                target.span(),
                "a request to a replicated component has no target",
                "remove the `to` clause; any server takes the request"));
    if (request.handling().isBackground() && request.columns().size() > LETTER_FIELDS_MAX + 1) {
      refuse(
          request.span(),
          "a message or a timer can have at most " + LETTER_FIELDS_MAX + " columns",
          "group several columns into a record");
    } else if (request.replies().isEmpty() && !request.handling().isBackground()) {
      refuse(
          request.span(),
          "request `" + request.name() + "` has no reply, so a client cannot tell if it was lost",
          "add `-> done`, declare `reply done(id: int);`, and send it");
    }
    for (Declaration.Column column : request.columns()) {
      if (column.name().equals("low")) {
        refuse(
            column.span(),
            "the compiler adds the column `low` to each request, to detect retries",
            "remove this column, or rename it");
      }
    }
  }

  private void message(String name, List<Declaration.Column> columns, Span span) {
    relation(name, columns.size(), span);
    if (columns.isEmpty() || !columns.getFirst().name().equals("id")) {
      refuse(span, "`" + name + "` does not begin with its id", "make `id: int` the first column");
    }
  }

  private void declare(Declaration statement) {
    switch (statement) {
      case Declaration.Table table -> {
        tables.add(table.name());
        relation(table.name(), table.columns().size(), table.span());
      }
      case Declaration.Fact fact -> relation(fact.relation(), fact.arguments().size(), fact.span());
      case Declaration.RuleStatement(Rule rule) when rule.kind() != Rule.Kind.SEND ->
          relation(rule.head().relation(), rule.head().arguments().size(), rule.head().span());
      default -> {}
    }
  }

  private void relation(String name, int arity, Span span) {
    name(name, span);
    declared.add(name);
    if (name.equals(ReplicatedService.NOW) || name.equals(ReplicatedService.REVISION)) {
      refuse(span, "`" + name + "` is built into a replicated component", "choose another name");
    }
    if (arity > ARITY_MAX) {
      refuse(
          span,
          "`%s` has %d columns, and a replicated service allows %d"
              .formatted(name, arity, ARITY_MAX),
          "group several columns into a tuple");
    }
  }

  private void name(String name, Span span) {
    if (name.startsWith(Names.PREFIX)) {
      refuse(
          span,
          "names that begin with `" + Names.PREFIX + "` belong to the generated protocol",
          "choose another prefix");
    } else if (Relation.isReadByRuntime(name) || Relation.SIGNALS.contains(name)) {
      refuse(span, "`" + name + "` belongs to the generated protocol", "choose another name");
    }
  }

  private void statement(Declaration statement) {
    switch (statement) {
      case Declaration.Table table -> table(table);
      case Declaration.RuleStatement(Rule rule) -> rule(rule);
      case Declaration.Delete deletion -> deletion(deletion);
      case Declaration.Timer timer ->
          refuse(
              timer.span(),
              "a replicated component has no timers, because they fire differently on each server",
              "store a deadline that you compute from `now(t)`, and declare it with `expires at` or `fires at`");
      case Declaration.Forget forget ->
          refuse(
              forget.span(),
              "a replicated component has no `forget`, because all servers must have the same rows",
              "write `delete " + forget.relation() + "(..) :+ ..`, or declare `expires at`");
      case Declaration.Rename rename -> rename(rename);
      case Declaration.Convert conversion -> name(conversion.former(), conversion.span());
      case Declaration.PeerRecovery _, Declaration.TableRole _, Declaration.TableKey _ ->
          refuse(
              statement.span(),
              "the compiler declares the log and the recovery of a replicated component",
              "remove this statement");
      default -> {}
    }
  }

  private void rename(Declaration.Rename rename) {
    name(rename.former(), rename.span());
    if (rename.replacement().isPresent()) {
      refuse(
          rename.span(),
          "a replicated component cannot replace the rows of a table in a migration",
          "remove `with` and its row; a new table starts with its `init` rows");
    }
  }

  private void table(Declaration.Table table) {
    table
        .until()
        .ifPresent(until ->
            refuse(
                until.span(),
                "a table of a replicated component has no `until`",
                "write `delete " + table.name() + "(..) :+ " + until.relation() + "(..).`"));
    if (table.storesAnswers()) {
      refuse(
          table.span(),
          "the compiler stores the answers of a replicated component",
          "remove `stores answers`; each request executes once without such a table");
    }
    for (Declaration.Column column : table.columns()) {
      if (column.name().startsWith(Names.COLUMN_PREFIX)) {
        refuse(
            column.span(),
            "columns that begin with `"
                + Names.COLUMN_PREFIX
                + "` belong to the generated protocol",
            "rename this column");
      }
    }
  }

  private void rule(Rule rule) {
    String head = rule.head().relation();
    if (rule.kind() == Rule.Kind.NOW && tables.contains(head)) {
      refuse(
          rule.head().span(),
          "table `" + head + "` cannot change while a request reads it",
          "write it with `:+`; all writes of a request take effect together afterwards");
    } else if (rule.kind() == Rule.Kind.NEXT && !tables.contains(head)) {
      refuse(
          rule.head().span(),
          "`" + head + "` is not a table, and a request must finish in one tick",
          "derive it with `:-`, or declare `table " + head + "(..)` to store its rows");
    }
    rule.body().forEach(this::item);
  }

  private void deletion(Declaration.Delete deletion) {
    if (!tables.contains(deletion.rows().relation())) {
      refuse(
          deletion.rows().span(),
          "`" + deletion.rows().relation() + "` is not a table",
          "name a table after `delete`; a derived row disappears with the rows that it follows from");
    }
    item(deletion.rows());
    deletion.body().forEach(this::item);
  }

  private void item(BodyItem item) {
    TermTree.variables(TermTree.of(item)).forEach((name, use) -> name(name, use.span()));
    if (!(item instanceof BodyItem.Literal literal)) {
      return;
    }
    String name = literal.relation();
    boolean builtIn =
        !declared.contains(name)
            && (ABOUT_THE_NODE.contains(name)
                || (name.startsWith("self::") && !ImplicitFunctions.isName(name)));
    if (builtIn || name.equals(component.name())) {
      refuse(
          literal.span(),
          "`" + name + "` describes the servers, and a replicated service behaves like one node",
          "read `now(t)` for the time, or `revision(n)` for a number that never repeats");
    } else if (literal.fresh()) {
      refuse(
          literal.span(),
          "a replicated component has no `new`, because each request has one tick",
          "read the request that writes `"
              + name
              + "`, and `!"
              + name
              + "(..)` for the state before it");
    }
  }

  private void refuse(Span span, String message, String help) {
    errors.add(error(span, message, help));
  }

  static Diagnostic error(Span span, String message, String help) {
    return new Diagnostic(
        DiagnosticCode.NOT_REPLICABLE, span, message, Optional.of(help), List.of());
  }
}
