package dev.dedalus.certificate.watermark;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Checks the condition {@code progress} for one watermark.
 *
 * @param column the index of the watermark's value
 * @param tables the tables whose {@code forget} rules read it
 */
record ProgressCheck(List<CheckedRule> rules, String watermark, int column, List<String> tables) {
  /**
   * Requires that rules connect each feed with one of the tables, other than through ignored
   * relations.
   */
  void requireJoinedFeeds(Predicate<String> isIgnored) throws WatermarkException {
    Set<String> reached = new HashSet<>(tables);
    int before;
    do {
      before = reached.size();
      for (CheckedRule rule : rules) {
        Set<String> names = new HashSet<>();
        rule.literals().forEach(literal -> names.add(literal.relation()));
        if (rule.rule().kind() != Rule.Kind.SEND) {
          names.add(rule.rule().head().relation());
        }
        names.removeIf(isIgnored);
        if (!Collections.disjoint(names, reached)) {
          reached.addAll(names);
        }
      }
    } while (reached.size() > before);
    for (CheckedRule feed : writers(watermark)) {
      WatermarkException.require(
          reached.stream().anyMatch(feed::reads),
          "progress",
          feed.id() + " is unrelated to the rows to forget");
    }
  }

  /** Requires that updates are spread by their values, or accompany all rows of the tables. */
  void requireUpdates(BiPredicate<CheckedRule, Term> keyDetermines) throws WatermarkException {
    List<CheckedRule> feeds = writers(watermark);
    if (feeds.stream().allMatch(feed -> keyDetermines.test(feed, value(feed)))) {
      return;
    }
    Set<String> covered = new HashSet<>();
    feeds.stream().filter(this::scans).forEach(feed -> covered.addAll(feed.positiveRelations()));
    List<String> next;
    do {
      Set<String> events = new HashSet<>(covered);
      rules.stream()
          .filter(rule -> rule.implied() || rule.reads(rule.rule().head().relation()))
          .map(CheckedRule::rule)
          .filter(rule -> rule.kind() == Rule.Kind.NEXT)
          .map(rule -> rule.head().relation())
          .forEach(name -> events.removeAll(Set.of(name, GeneratedNames.top(name))));
      next =
          rules.stream()
              .map(rule -> rule.rule().head().relation())
              .filter(name -> needsOneOf(name, events))
              .toList();
    } while (covered.addAll(next));
    WatermarkException.require(
        covered.stream().map(GeneratedNames::shown).toList().containsAll(tables),
        "progress",
        "a partition can get rows without an update of `" + watermark + "`");
  }

  private boolean needsOneOf(String relation, Set<String> events) {
    List<CheckedRule> writers = writers(relation);
    return !writers.isEmpty()
        && writers.stream()
            .noneMatch(rule -> Collections.disjoint(rule.positiveRelations(), events));
  }

  private boolean scans(CheckedRule feed) {
    Set<Term> variables = new HashSet<>();
    for (Term term : TermTree.all(TermTree.of(feed.rule().body()))) {
      if (term instanceof Term.Variable
          ? !variables.add(term)
          : !(term instanceof Term.Wildcard || term instanceof Term.Tuple)) {
        return false;
      }
    }
    return feed.rule().body().size() == 1
        && !Collections.disjoint(variables, TermTree.all(List.of(value(feed))));
  }

  private Term value(CheckedRule feed) {
    Term term = feed.rule().head().arguments().get(column);
    return term instanceof Term.Aggregate aggregate ? aggregate.arguments().getFirst() : term;
  }

  private List<CheckedRule> writers(String relation) {
    return rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT)
        .filter(rule ->
            rule.rule().head().relation().equals(relation)
                && !rule.id().equals("table " + relation))
        .toList();
  }
}
