package dev.dedalus.testing.service;

import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rules of a service as an ordinary program, of which the reference evaluator runs single
 * ticks. Its tables have no keys, registers or deadlines, because {@link ServiceModel} applies
 * those. For one thread.
 *
 * <pre>
 * delete t(k, _) :+ body     `delete t`(k, x) :- t(k, x), body
 * now(t), revision(n)        tables
 * </pre>
 */
final class ServiceRules {

  private static final String WRITE = "write ";
  private static final String DELETE = "delete ";

  private final Placement placement;
  private final StepFunction function;
  private final List<CheckedRule> changing;

  /**
   * What the rules derive in one tick.
   *
   * @param rows those of all relations that can change, including the given ones
   * @param constants the rows of the other relations
   * @param replies with the client as the first column
   * @param fired the rules of the source that have derived a row
   */
  record Tick(
      List<Fact> rows,
      Map<String, List<Row>> constants,
      List<Fact> writes,
      List<Fact> deletions,
      List<Fact> messages,
      List<Fact> replies,
      List<Rule> fired) {}

  ServiceRules(ReplicatedService service) {
    CheckResult checked =
        Checker.checkLowered(ordinary(service.source()), service.typed().parameters());
    CheckedProgram program =
        checked
            .program()
            .orElseThrow(() -> new IllegalStateException(checked.diagnostics().toString()));
    this.placement = Placement.asWritten(program);
    Component component = program.components().getFirst();
    List<CheckedRule> rules = component.rules().stream().map(ServiceRules::separated).toList();
    Part part = new Part(component.name(), component.name(), rules, 1, new Distribution.Single());
    Placement evaluated = new Placement(program, new TreeMap<>(), List.of(part), List.of());
    this.function = StepFunction.of(evaluated, part, component.nodes().getFirst());
    Set<String> ids =
        Set.copyOf(StepFunction.changingRules(evaluated, evaluated.nodes().getFirst()));
    this.changing =
        component.rules().stream()
            .filter(rule -> !rule.implied() && rule.written().isPresent())
            .filter(rule -> ids.contains(rule.id()))
            .toList();
  }

  /** Returns the program in whose terms a trace explains the rows. */
  Placement placement() {
    return placement;
  }

  /** Returns the rules of the source, except those that derive only constant rows. */
  List<Rule> changing() {
    return changing.stream().map(CheckedRule::shown).toList();
  }

  /**
   * Evaluates the rules.
   *
   * @param given the rows of the tables, and perhaps a request with its time and revision
   * @throws dev.dedalus.evaluate.StepException if the tick exceeds a limit
   * @throws dev.dedalus.function.FunctionException if a function throws
   */
  Tick tick(Collection<Fact> given) {
    Collector rows = new Collector();
    StepCounts counts = function.tick(given, rows);
    List<Rule> fired =
        changing.stream()
            .filter(rule -> counts.fired().contains(rule.id()))
            .map(CheckedRule::shown)
            .toList();
    return new Tick(
        rows.rows, rows.constants, rows.writes, rows.deletions, rows.messages, rows.replies, fired);
  }

  private static final class Collector implements TickListener {
    private final List<Fact> rows = new ArrayList<>();
    private final Map<String, List<Row>> constants = new HashMap<>();
    private final List<Fact> writes = new ArrayList<>();
    private final List<Fact> deletions = new ArrayList<>();
    private final List<Fact> messages = new ArrayList<>();
    private final List<Fact> replies = new ArrayList<>();

    @Override
    public void constants(Map<String, List<Row>> all) {
      constants.putAll(all);
    }

    @Override
    public void changed(Catalog.Role role, String relation, Row row, int sign) {
      if (role == Catalog.Role.SEND) {
        change(replies, new Fact(relation, row), sign);
      } else if (role == Catalog.Role.NEXT && relation.startsWith(WRITE + Handling.SENT)) {
        change(messages, new Fact(relation.substring((WRITE + Handling.SENT).length()), row), sign);
      } else if (role == Catalog.Role.NEXT && relation.startsWith(WRITE)) {
        change(writes, new Fact(relation.substring(WRITE.length()), row), sign);
      } else if (role == Catalog.Role.RELATION) {
        change(rows, new Fact(relation, row), sign);
        if (relation.startsWith(DELETE)) {
          change(deletions, new Fact(relation.substring(DELETE.length()), row), sign);
        }
      }
    }

    private static void change(List<Fact> facts, Fact fact, int sign) {
      if (sign > 0) {
        facts.add(fact);
      } else {
        facts.remove(fact);
      }
    }
  }

  /** Gives a write a relation of its own, to tell it from a row that the table already has. */
  private static CheckedRule separated(CheckedRule checked) {
    Rule rule = checked.rule();
    if (checked.implied() || rule.kind() != Rule.Kind.NEXT) {
      return checked;
    }
    Rule.Head head = rule.head();
    Rule.Head write =
        new Rule.Head(
            WRITE + head.relation(), head.location(), head.arguments(), head.rows(), head.span());
    return new CheckedRule(
        checked.id(), new Rule(rule.kind(), write, rule.body(), rule.span()), false);
  }

  private static ParsedProgram ordinary(ParsedProgram source) {
    List<Declaration> declarations = new ArrayList<>();
    for (Declaration declaration : source.declarations()) {
      switch (declaration) {
        case Declaration.Component component -> declarations.add(ordinary(component));
        case Declaration.Test _ -> {}
        default -> declarations.add(declaration);
      }
    }
    return source.withDeclarations(declarations);
  }

  private static Declaration ordinary(Declaration.Component component) {
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : component.body()) {
      body.add(
          switch (statement) {
            case Declaration.Table table ->
                table(table.name(), table.columns(), table.init(), table.shardedBy());
            case Declaration.Delete deletion -> new Declaration.RuleStatement(rule(deletion));
            default -> statement;
          });
    }
    for (String name : List.of(ReplicatedService.NOW, ReplicatedService.REVISION)) {
      Declaration.Column column =
          new Declaration.Column(name, new TypeName.Simple("int", Span.NONE), Span.NONE);
      body.add(table(name, List.of(column), List.of(), Optional.empty()));
    }
    return new Declaration.Component(
        component.name(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        body,
        component.nameSpan(),
        component.span());
  }

  private static Declaration table(
      String name,
      List<Declaration.Column> columns,
      List<List<Term>> init,
      Optional<Declaration.ColumnName> shardedBy) {
    return new Declaration.Table(
        name,
        columns,
        Optional.empty(),
        init,
        Optional.empty(),
        Optional.empty(),
        shardedBy,
        Span.NONE);
  }

  private static Rule rule(Declaration.Delete deletion) {
    BodyItem.Literal rows = deletion.rows();
    List<Term> columns = named(rows.arguments(), "");
    List<BodyItem> body = new ArrayList<>();
    body.add(new BodyItem.Literal(false, false, rows.relation(), columns, List.of(), rows.span()));
    body.addAll(deletion.body());
    Rule.Head head =
        new Rule.Head(DELETE + rows.relation(), Optional.empty(), columns, List.of(), rows.span());
    return new Rule(Rule.Kind.NOW, head, body, deletion.span());
  }

  /** Replaces each {@code _} by a variable that is named after its position. */
  private static List<Term> named(List<Term> patterns, String position) {
    List<Term> terms = new ArrayList<>();
    for (Term pattern : patterns) {
      String own = position + "'" + (terms.size() + 1);
      terms.add(
          switch (pattern) {
            case Term.Wildcard(Span span) -> new Term.Variable("_" + own, span);
            case Term.Tuple tuple -> new Term.Tuple(named(tuple.elements(), own), tuple.span());
            default -> pattern;
          });
    }
    return terms;
  }
}
