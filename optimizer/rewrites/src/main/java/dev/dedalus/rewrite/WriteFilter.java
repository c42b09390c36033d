package dev.dedalus.rewrite;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Drops a partition's write to a table of the coordinator if the table has retained that row, or a
 * better one, from the previous tick (docs/internals/joint-steps.md#filters). Most such writes then
 * need no joint step.
 *
 * @param kept the rows that the table retains, which the partitions get as a copy
 * @param keeping the coordinator's rule for those rows
 * @param conditions the alternatives under which a write may have an effect
 */
record WriteFilter(Relation kept, Rule keeping, List<List<BodyItem>> conditions) {
  /** Returns the filter for a rule, unless a row could be gone when the write takes effect. */
  static Optional<WriteFilter> of(Rule write, Relation table, Split split) {
    List<Rule> declared =
        split.moves().stream()
            .filter(rule -> rule.implied() && rule.rule().kind() == Rule.Kind.NEXT)
            .map(CheckedRule::rule)
            .filter(rule -> rule.head().relation().equals(table.name()))
            .toList();
    boolean forgets =
        split.part().rules().stream()
            .map(CheckedRule::rule)
            .anyMatch(rule ->
                rule.kind() == Rule.Kind.FORGET && rule.head().relation().equals(table.name()));
    if (declared.size() != 1
        || forgets
        || (write.kind() == Rule.Kind.NEXT && declared.getFirst().body().size() > 1)) {
      return Optional.empty();
    }
    Rule retention = declared.getFirst();
    Relation kept =
        new Relation(
            table.name() + GeneratedNames.KEPT + "::" + split.part().name(),
            Relation.Kind.LOCAL,
            table.columns(),
            Optional.empty());
    Rule.Head head =
        Rule.Head.of(GeneratedRules.literal(kept.name(), retention.head().arguments()));
    BodyItem.Literal row = GeneratedRules.literal(kept.name(), write.head().arguments());
    return Optional.of(
        new WriteFilter(
            kept,
            retention.with(head, retention.body()),
            table
                .table()
                .flatMap(Relation.Table::register)
                .map(register -> improving(row, register))
                .orElse(List.of(List.of(row.negation())))));
  }

  /** A write to a register may win if its key is new, its value is better, or it breaks a tie. */
  private static List<List<BodyItem>> improving(BodyItem.Literal row, Relation.Register register) {
    Term value = row.arguments().get(register.value());
    Term held = GeneratedRules.variable("held" + GeneratedNames.MARK);
    BodyItem.Comparator better =
        register.max() ? BodyItem.Comparator.GREATER : BodyItem.Comparator.LESS;
    List<List<BodyItem>> conditions = new ArrayList<>();
    conditions.add(List.of(ofKey(row, register, new Term.Wildcard(Span.NONE)).negation()));
    conditions.add(
        List.of(
            ofKey(row, register, held), new BodyItem.Comparison(better, value, held, Span.NONE)));
    if (row.arguments().size() > register.key().size() + 1) {
      conditions.add(List.of(ofKey(row, register, value), row.negation()));
    }
    return conditions;
  }

  private static BodyItem.Literal ofKey(
      BodyItem.Literal row, Relation.Register register, Term value) {
    List<Term> columns =
        new ArrayList<>(Collections.nCopies(row.arguments().size(), new Term.Wildcard(Span.NONE)));
    register.key().forEach(column -> columns.set(column, row.arguments().get(column)));
    columns.set(register.value(), value);
    return row.with(columns, List.of());
  }
}
