package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes the rules that implement {@code new}, whose rows hold only in the tick in which a row
 * of a retained relation first appears, and the rules that depend on one such row alone:
 *
 * <pre>
 * n(x)          :- r(x), !r'seen(x).
 * r'seen(x)     :+ r(x).
 * told@c(x)     :~ n(x).
 * </pre>
 */
final class NewRowRules {
  private final PartView view;
  private final CarriedRelations carried;
  private final Set<String> tables = new TreeSet<>();
  private final Set<String> found = new TreeSet<>();
  private final Set<String> momentary = new TreeSet<>();
  private final List<CheckedRule> defining = new ArrayList<>();
  private final List<CheckedRule> telling = new ArrayList<>();

  /**
   * Finds these patterns among the given rules.
   *
   * @param registers registers that only grow, so that anything written to them persists
   */
  NewRowRules(
      PartView view, List<CheckedRule> rules, CarriedRelations carried, Set<String> registers) {
    this.view = view;
    this.carried = carried;
    for (CheckedRule remembering : rules) {
      for (CheckedRule finding : rules) {
        if (find(remembering, finding)) {
          tables.add(remembering.literals().getFirst().relation());
          found.add(finding.rule().head().relation());
          defining.addAll(List.of(remembering, finding));
        }
      }
    }
    momentary.addAll(found);
    int before;
    do {
      before = momentary.size();
      for (CheckedRule rule : rules) {
        if (rule.rule().kind() == Rule.Kind.NOW
            && readsMomentary(rule)
            && !carried.contains(rule.rule().head().relation())
            && !registers.contains(rule.rule().head().relation())) {
          momentary.add(rule.rule().head().relation());
        }
      }
    } while (momentary.size() > before);
    rules.stream().filter(this::readsMomentary).forEach(telling::add);
  }

  /** Whether these two rules, and no others, define the new rows of a retained relation. */
  private boolean find(CheckedRule remembering, CheckedRule finding) {
    List<BodyItem.Literal> read = finding.literals();
    if (remembering.rule().kind() != Rule.Kind.NEXT
        || remembering.rule().body().size() != 1
        || remembering.literals().size() != 1
        || finding.rule().kind() != Rule.Kind.NOW
        || finding.rule().body().size() != 2
        || read.size() != 2) {
      return false;
    }
    String table = remembering.literals().getFirst().relation();
    String seen = remembering.rule().head().relation();
    List<Term> columns = remembering.rule().head().arguments();
    List<Term> row = finding.rule().head().arguments();
    return carried.contains(table)
        && seen.equals(table + GeneratedNames.SEEN)
        && !remembering.literals().getFirst().negated()
        && remembering.literals().getFirst().arguments().equals(columns)
        && areDistinct(columns)
        && read.getFirst().relation().equals(table)
        && !read.getFirst().negated()
        && read.getFirst().arguments().equals(row)
        && read.getLast().relation().equals(seen)
        && read.getLast().negated()
        && read.getLast().arguments().equals(row)
        && areDistinct(row)
        && heading(seen) == 1
        && heading(finding.rule().head().relation()) == 1;
  }

  private static boolean areDistinct(List<Term> columns) {
    return columns.stream().allMatch(Term.Variable.class::isInstance)
        && columns.stream().distinct().count() == columns.size();
  }

  private long heading(String relation) {
    return view.part().rules().stream()
        .filter(rule -> rule.rule().head().relation().equals(relation))
        .count();
  }

  private boolean readsMomentary(CheckedRule rule) {
    return view.changing(rule).stream().anyMatch(read -> momentary.contains(read.relation()));
  }

  /** The relations in which new rows are detected, in order. */
  Set<String> tables() {
    return tables;
  }

  /** The relations that hold the new rows. */
  Set<String> found() {
    return found;
  }

  /** The rules that read rows which hold only in the tick of a new row. */
  List<CheckedRule> telling() {
    return telling;
  }

  /** Whether a rule is one of those that define new rows. */
  boolean define(CheckedRule rule) {
    return defining.contains(rule);
  }

  /**
   * Requires that a rule only passes on one such transient row and reads nothing else that changes.
   */
  void requireAlone(CheckedRule rule) throws UnprovenException {
    if (!Set.of(Rule.Kind.NOW, Rule.Kind.SEND).contains(rule.rule().kind())) {
      throw UnprovenException.head(
          "persistence", rule, rule.id() + " retains facts that last only one tick");
    }
    if (rule.rule().head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance)) {
      throw UnprovenException.head(
          "monotone", rule, rule.id() + " aggregates the rows that are new in one tick");
    }
    for (BodyItem.Literal read : view.changing(rule)) {
      if (read.negated()) {
        throw UnprovenException.literal(
            "monotone", read, rule.id() + " negates a non-constant relation");
      }
    }
    if (view.changing(rule).size() != 1) {
      throw UnprovenException.head(
          "monotone", rule, rule.id() + " joins a `new` row with another non-constant relation");
    }
  }
}
