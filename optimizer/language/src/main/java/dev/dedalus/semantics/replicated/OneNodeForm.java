package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A replicated component as an ordinary one with the same names and types, but not the same
 * meaning. Each rule keeps its place among the rules.
 *
 * <pre>
 * table t(k: int, v: int) key (k) expires at v     table t(k: int, v: int)
 * delete t(k, _) :+ body                           t(k, x) :+ t(k, x), body
 * now(t), revision(n)                              facts
 * </pre>
 */
public final class OneNodeForm {

  private OneNodeForm() {}

  /** Returns the form of a program that meets the {@link ServiceRestrictions}, without tests. */
  public static ParsedProgram of(ParsedProgram source) {
    List<Declaration> statements = new ArrayList<>();
    for (Declaration statement : source.declarations()) {
      if (statement instanceof Declaration.Component component) {
        statements.add(component(component));
      } else if (!(statement instanceof Declaration.Test)) {
        statements.add(statement);
      }
    }
    return source.withDeclarations(statements);
  }

  private static Declaration component(Declaration.Component component) {
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : component.body()) {
      body.add(
          switch (statement) {
            case Declaration.Table table -> table(table);
            case Declaration.Delete deletion -> new Declaration.RuleStatement(rule(deletion));
            default -> statement;
          });
    }
    for (String name : List.of(ReplicatedService.NOW, ReplicatedService.REVISION)) {
      if (reads(body, name)) {
        body.add(
            new Declaration.Fact(
                name, List.of(new Term.Constant(Value.of(0), Span.NONE)), Span.NONE));
      }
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

  private static boolean reads(List<Declaration> body, String relation) {
    return body.stream()
        .anyMatch(statement ->
            statement instanceof Declaration.RuleStatement(Rule rule)
                && rule.literals().stream().anyMatch(one -> one.relation().equals(relation)));
  }

  private static Declaration table(Declaration.Table table) {
    return new Declaration.Table(
        table.name(),
        table.columns(),
        Optional.empty(),
        table.init(),
        table.keep().isPresent() ? table.key() : Optional.empty(),
        table.keep(),
        table.shardedBy(),
        table.span());
  }

  private static Rule rule(Declaration.Delete deletion) {
    BodyItem.Literal rows = deletion.rows();
    int[] wildcards = {0};
    List<Term> columns =
        TermTree.map(
            rows.arguments(),
            leaf ->
                leaf instanceof Term.Wildcard
                    ? new Term.Variable(Names.PREFIX + "any" + ++wildcards[0], leaf.span())
                    : leaf);
    List<BodyItem> body = new ArrayList<>();
    body.add(
        new BodyItem.Literal(false, false, rows.relation(), columns, rows.rows(), rows.span()));
    body.addAll(deletion.body());
    Rule.Head head =
        new Rule.Head(rows.relation(), Optional.empty(), columns, List.of(), rows.span());
    return new Rule(Rule.Kind.NEXT, head, body, deletion.span());
  }
}
