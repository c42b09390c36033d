package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks the inputs that one role of the unoptimized node gets in the steps of another: a periodic
 * timer that both read, and the clock, which accompanies every arrival
 * (docs/internals/rewrites.md#role-decoupling).
 */
public final class SharedInputs {
  private SharedInputs() {}

  /** Returns the first rule with which a firing of these timers alone can change the state. */
  public static Optional<Violation> checkTimers(EdbRelations edb, Set<String> timers) {
    for (String timer : timers) {
      for (CheckedRule rule : triggeredBy(timer, timers, edb)) {
        if (rule.rule().kind() == Rule.Kind.NEXT || rule.rule().kind() == Rule.Kind.AFTER) {
          return Optional.of(
              Violation.ofHead(
                  "S10",
                  rule,
                  "both roles read the timer `%s`, which can change `%s`; declare a timer for each role"
                      .formatted(timer, GeneratedNames.shown(head(rule)))));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the first rule with which the clock alone has an effect beyond its tick. */
  public static Optional<Violation> checkClock(EdbRelations edb) {
    return triggeredBy(Relation.CLOCK, Set.of(), edb).stream()
        .filter(rule -> rule.rule().kind() != Rule.Kind.NOW)
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "clock",
                rule,
                rule.id()
                    + " depends on the clock in the steps of every role; join the clock with"
                    + " a request, a message or a timer"));
  }

  /**
   * Returns the first written rule with which the clock alone has a lasting effect, directly or as
   * the condition of a table.
   */
  public static Optional<CheckedRule> ruleWithoutEvent(EdbRelations edb) {
    List<CheckedRule> triggered = triggeredBy(Relation.CLOCK, Set.of(), edb);
    List<CheckedRule> effects =
        triggered.stream().filter(rule -> rule.rule().kind() != Rule.Kind.NOW).toList();
    return triggered.stream()
        .filter(rule -> !rule.implied())
        .filter(rule ->
            effects.contains(rule)
                || effects.stream()
                    .anyMatch(effect -> effect.implied() && effect.reads(head(rule))))
        .findFirst();
  }

  /** Returns the relations that the clock can change without a request, a message or a timer. */
  public static Set<String> clockViews(EdbRelations edb) {
    return triggeredBy(Relation.CLOCK, Set.of(), edb).stream()
        .map(SharedInputs::head)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The rules that depend on an input, and can fire if only shared inputs arrive. */
  private static List<CheckedRule> triggeredBy(String input, Set<String> shared, EdbRelations edb) {
    List<CheckedRule> unguarded = unguarded(shared, edb);
    Set<String> reached = new HashSet<>(Set.of(input));
    List<CheckedRule> readers;
    do {
      readers = unguarded.stream().filter(rule -> reached.stream().anyMatch(rule::reads)).toList();
    } while (reached.addAll(
        readers.stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.NOW)
            .map(SharedInputs::head)
            .toList()));
    return readers;
  }

  private static List<CheckedRule> unguarded(Set<String> shared, EdbRelations edb) {
    List<CheckedRule> rules = edb.idbRules();
    Set<String> empty = new HashSet<>();
    rules.stream()
        .flatMap(rule -> rule.positiveRelations().stream())
        .filter(edb::isArrival)
        .forEach(empty::add);
    rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NOW)
        .forEach(rule -> empty.add(head(rule)));
    rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
        .forEach(rule -> empty.remove(head(rule)));
    empty.removeAll(shared);
    empty.removeAll(Relation.SIGNALS);
    empty.remove(Relation.CLOCK);
    List<CheckedRule> live;
    do {
      live =
          rules.stream()
              .filter(rule -> Collections.disjoint(empty, rule.positiveRelations()))
              .toList();
    } while (empty.removeAll(
        live.stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.NOW)
            .map(SharedInputs::head)
            .toList()));
    return live;
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}
