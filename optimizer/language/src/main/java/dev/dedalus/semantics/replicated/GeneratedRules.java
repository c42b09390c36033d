package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.not;
import static dev.dedalus.semantics.replicated.Trees.raft;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.contract.RecordRows;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Collects the statements of an expansion. Each gets the position of the declaration that it is
 * generated for, which traces and errors then name. A body consists of items and lists of items.
 */
final class GeneratedRules {

  private final Set<String> constants;
  private final SequencedSet<Declaration> globals;
  private final List<Declaration> body;
  private final Span span;

  private GeneratedRules(
      Set<String> constants, SequencedSet<Declaration> globals, List<Declaration> body, Span span) {
    this.constants = constants;
    this.globals = globals;
    this.body = body;
    this.span = span;
  }

  /** Returns an empty collection at the position of the service's component. */
  static GeneratedRules of(LoweredService service) {
    Set<String> constants = new HashSet<>(service.written().typed().parameters().keySet());
    service
        .written()
        .source()
        .declarations(Declaration.Const.class)
        .forEach(constant -> constants.add(constant.name()));
    return new GeneratedRules(
        constants, new LinkedHashSet<>(), new ArrayList<>(), service.component().nameSpan());
  }

  /** Returns a view of the same collection that adds statements at another position. */
  GeneratedRules at(Span position) {
    return new GeneratedRules(constants, globals, body, position);
  }

  /** Adds a statement for the top level, unless it is there already. */
  void global(Declaration statement) {
    globals.add(statement);
  }

  void typeAlias(String name, Type type) {
    global(new Declaration.TypeAlias(name, Trees.typeName(type, span), span));
  }

  /** Declares a reply that only routers receive. */
  void reply(Class<? extends ToRouter> message) {
    List<Type> types = RecordRows.types(message);
    List<Relation.Column> columns =
        IntStream.range(0, types.size())
            .mapToObj(i -> new Relation.Column("x" + (i + 1), types.get(i)))
            .toList();
    global(new Declaration.Reply(RouterProtocol.name(message), declared(columns), List.of(), span));
  }

  /** Declares a pure function. */
  void function(String name, List<Relation.Column> arguments, List<Relation.Column> results) {
    global(new Declaration.Function(name, declared(arguments), declared(results), true, span));
  }

  /** Adds a copy of an author's rule as it is. */
  void copy(Rule rule) {
    body.add(new Declaration.RuleStatement(rule));
  }

  /** Adds a statement, and renames the variables that have the name of an author's constant. */
  void add(Declaration statement) {
    body.add(
        statement instanceof Declaration.RuleStatement(Rule rule)
            ? new Declaration.RuleStatement(TermTree.map(rule, this::avoidingConstants))
            : statement);
  }

  /** Includes a file of {@code lib/raft}. */
  void include(String file) {
    add(new Declaration.Include(file, "raft", span));
  }

  void fact(BodyItem.Literal row) {
    add(new Declaration.Fact(row.relation(), row.arguments(), span));
  }

  /** Adds {@code head :- items}. */
  void derive(BodyItem.Literal head, Object... items) {
    rule(Rule.Kind.NOW, Optional.empty(), head, items);
  }

  /** Adds {@code head :+ items}. */
  void store(BodyItem.Literal head, Object... items) {
    rule(Rule.Kind.NEXT, Optional.empty(), head, items);
  }

  /** Adds {@code head@receiver :~ items}. */
  void send(Term receiver, BodyItem.Literal head, Object... items) {
    rule(Rule.Kind.SEND, Optional.of(receiver), head, items);
  }

  /** Adds a rule that never fires, if none derives the head's relation, which the library reads. */
  void declare(BodyItem.Literal head, BodyItem... items) {
    if (!derives(head.relation())) {
      derive(head, raft("watch"), not(raft("watch")), List.of(items));
    }
  }

  /** Whether a collected rule has this relation in its head. */
  boolean derives(String relation) {
    return body.stream()
        .anyMatch(statement ->
            statement instanceof Declaration.RuleStatement(Rule rule)
                && rule.head().relation().equals(relation));
  }

  List<Declaration> globals() {
    return List.copyOf(globals);
  }

  /** Returns the statements of the component. */
  List<Declaration> body() {
    return List.copyOf(body);
  }

  private void rule(
      Rule.Kind kind, Optional<Term> receiver, BodyItem.Literal head, Object... items) {
    add(
        new Declaration.RuleStatement(
            new Rule(
                kind,
                new Rule.Head(head.relation(), receiver, head.arguments(), List.of(), span),
                Trees.flatten(BodyItem.class, items).stream().map(this::positioned).toList(),
                span)));
  }

  private BodyItem positioned(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal(var negated, var fresh, var relation, var columns, var rows, _) ->
          new BodyItem.Literal(negated, fresh, relation, columns, rows, span);
      case BodyItem.Comparison(var comparator, var left, var right, _) ->
          new BodyItem.Comparison(comparator, left, right, span);
      case BodyItem.Binding(var pattern, var value, _) ->
          new BodyItem.Binding(pattern, value, span);
      case BodyItem.Range(var number, var low, var high, _) ->
          new BodyItem.Range(number, low, high, span);
      case BodyItem.Element(var pattern, var set, _) -> new BodyItem.Element(pattern, set, span);
    };
  }

  private Term avoidingConstants(Term leaf) {
    return leaf instanceof Term.Variable(var name, var position) && constants.contains(name)
        ? avoidingConstants(new Term.Variable(name + "_", position))
        : leaf;
  }

  private List<Declaration.Column> declared(List<Relation.Column> columns) {
    return columns.stream()
        .map(column ->
            new Declaration.Column(column.name(), Trees.typeName(column.type(), span), span))
        .toList();
  }
}
