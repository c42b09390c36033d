package dev.dedalus.advice.edit;

import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The relations of a component whose rows a timer can wait for: tables, relations that a {@code :+}
 * rule retains, and aggregates over these.
 */
final class RetainedRows {
  private final Set<String> constants;
  private final Map<String, Declaration.Table> tables = new HashMap<>();
  private final Set<String> retained = new HashSet<>();

  /** The columns that stay the same when a register or an aggregate replaces a row. */
  private final Map<String, List<Integer>> keys = new HashMap<>();

  RetainedRows(CandidateEdit edit, String name) {
    this.constants = Names.constants(edit.program().source());
    Component component = edit.program().component(name);
    for (Declaration statement : edit.statements(name)) {
      if (statement instanceof Declaration.Table table) {
        tables.put(table.name(), table);
        retained.add(table.name());
        edit.program()
            .relation(component, table.name())
            .flatMap(Relation::table)
            .flatMap(Relation.Table::register)
            .ifPresent(register -> keys.put(table.name(), register.key()));
      } else if (statement instanceof Declaration.RuleStatement(Rule rule) && retains(rule)) {
        retained.add(rule.head().relation());
      }
    }
    for (Declaration statement : edit.statements(name)) {
      if (statement instanceof Declaration.RuleStatement(Rule rule) && aggregatesRetained(rule)) {
        List<Term> columns = rule.head().arguments();
        keys.put(
            rule.head().relation(),
            IntStream.range(0, columns.size())
                .filter(i -> !(columns.get(i) instanceof Term.Aggregate))
                .boxed()
                .toList());
      }
    }
  }

  /** Whether a rule copies rows of its own relation to the next tick. */
  static boolean retains(Rule rule) {
    return rule.kind() == Rule.Kind.NEXT
        && Names.literals(rule.body())
            .anyMatch(read ->
                !read.negated()
                    && read.relation().equals(rule.head().relation())
                    && read.arguments().equals(rule.head().arguments()));
  }

  private boolean aggregatesRetained(Rule rule) {
    return rule.kind() == Rule.Kind.NOW
        && !retained.contains(rule.head().relation())
        && rule.head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance)
        && Names.literals(rule.body()).allMatch(read -> retained.contains(read.relation()));
  }

  /** Returns the literal of such a relation that gives the rule's head the most variables. */
  Optional<BodyItem.Literal> readBy(Rule rule) {
    Set<String> head = TermTree.variables(TermTree.of(rule.head())).keySet();
    return Names.literals(rule.body())
        .filter(read -> !read.negated() && !read.fresh() && !variables(read).isEmpty())
        .filter(read -> retained.contains(read.relation()) || keys.containsKey(read.relation()))
        .min(
            Comparator.comparingLong(read ->
                -TermTree.variables(read.arguments()).keySet().stream()
                    .filter(head::contains)
                    .count()));
  }

  /** The columns in which a literal has a variable. */
  List<Integer> variables(BodyItem.Literal literal) {
    return IntStream.range(0, literal.arguments().size())
        .filter(i ->
            literal.arguments().get(i) instanceof Term.Variable variable
                && !constants.contains(variable.name()))
        .boxed()
        .toList();
  }

  /** The variable columns that identify a row which gets replaced; empty for other relations. */
  List<Integer> keyVariables(BodyItem.Literal literal) {
    List<Integer> key = keys.getOrDefault(literal.relation(), List.of());
    return variables(literal).stream().filter(key::contains).toList();
  }

  /** Whether a relation is a register or an aggregate, whose new rows replace old ones. */
  boolean replacesRows(String relation) {
    return keys.containsKey(relation);
  }

  /** A variable for a column: its declared name, or else the variable in the literal. */
  Term name(BodyItem.Literal literal, int column) {
    Declaration.Table table = tables.get(literal.relation());
    return table == null
        ? literal.arguments().get(column)
        : new Term.Variable(table.columns().get(column).name(), table.span());
  }
}
