package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.testing.sharding.ValueOrigins.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A literal that reads stored rows, with the origins of the values by which it finds them. A
 * register also looks up the row that a new one replaces.
 *
 * @param head the relation that its rule derives; empty for a register
 * @param joins the columns and tuple elements that the rest of the rule determines
 * @param results the origins of the variables that only this literal binds
 */
record Lookup(String head, String table, int arity, List<Join> joins, List<Shape> results) {
  /** The origins of a value in the stored row, and those of the value that it must equal. */
  record Join(Shape written, Shape sought) {}

  /** Lists the lookups in the written rules of a program, those of pending requests last. */
  static List<Lookup> in(CheckedProgram program, Set<String> counters) {
    ValueOrigins origins = new ValueOrigins(program, counters);
    List<Lookup> lookups = new ArrayList<>();
    for (Component component : program.components()) {
      Set<String> stored = stored(component);
      for (CheckedRule rule : component.rules()) {
        if (!rule.implied()
            && rule.rule().kind().isWritten()
            && !DeadRules.isDead(program, rule.rule())) {
          rule.literals().stream()
              .filter(literal -> stored.contains(GeneratedNames.shown(literal.relation())))
              .forEach(literal -> lookups.add(of(origins, component, rule.rule(), literal)));
        }
      }
      for (Relation table : component.relations().values()) {
        Shape row = origins.row(component, table.name());
        table
            .table()
            .flatMap(Relation.Table::register)
            .ifPresent(register -> {
              List<Join> joins = new ArrayList<>();
              register
                  .key()
                  .forEach(column -> addJoins(row.element(column), row.element(column), joins));
              lookups.add(new Lookup("", table.name(), table.arity(), joins, List.of()));
            });
      }
    }
    lookups.sort(Comparator.comparing(Lookup::findsRequests));
    return lookups;
  }

  /** Returns the relations that outlast a tick, and their projections and aggregates. */
  private static Set<String> stored(Component component) {
    Set<String> stored = new HashSet<>();
    int before = -1;
    while (stored.size() > before) {
      before = stored.size();
      for (CheckedRule checked : component.rules()) {
        Rule rule = checked.rule();
        boolean isView =
            rule.kind() == Rule.Kind.NOW
                && rule.body().size() == 1
                && rule.head().arguments().stream().noneMatch(TermTree::isComputed)
                && rule.body().getFirst() instanceof BodyItem.Literal source
                && stored.contains(GeneratedNames.shown(source.relation()));
        if (isView || rule.kind() == Rule.Kind.NEXT) {
          stored.add(GeneratedNames.shown(rule.head().relation()));
        }
      }
    }
    return stored;
  }

  private static Lookup of(
      ValueOrigins origins, Component component, Rule rule, BodyItem.Literal literal) {
    List<BodyItem> rest = new ArrayList<>(rule.body());
    rest.remove(literal);
    Map<String, Shape> bound = origins.variables(component, rest);
    List<Join> joins = new ArrayList<>();
    addJoins(
        origins.matched(component, literal, rule.body()),
        ValueOrigins.of(new Term.Tuple(literal.arguments(), literal.span()), bound),
        joins);
    Map<String, Shape> own = new TreeMap<>(origins.variables(component, List.of(literal)));
    own.keySet().removeAll(bound.keySet());
    return new Lookup(
        GeneratedNames.shown(rule.head().relation()),
        GeneratedNames.shown(literal.relation()),
        literal.arguments().size(),
        joins,
        List.copyOf(own.values()));
  }

  private static void addJoins(Shape written, Shape sought, List<Join> joins) {
    int width = Math.max(written.width(), sought.width());
    for (int index = 0; index < width; index++) {
      addJoins(written.element(index), sought.element(index), joins);
    }
    if (width == 0 && !written.leaves().isEmpty() && !sought.leaves().isEmpty()) {
      joins.add(new Join(written, sought));
    }
  }

  /** Whether it finds the sessions of pending requests. */
  boolean findsRequests() {
    return results.stream().anyMatch(each -> each.has(ValueOrigins.Kind.SESSION));
  }

  /** Whether only fields of requests select the rows, so that any request can name any of them. */
  boolean isByFields() {
    return !joins.isEmpty()
        && joins.stream()
            .allMatch(join -> join.written.isChosenByClients() && join.sought.isChosenByClients());
  }
}
