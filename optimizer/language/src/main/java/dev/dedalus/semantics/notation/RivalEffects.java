package dev.dedalus.semantics.notation;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reports two rules of a service that can send the same message, or make the same increment, for
 * one key in one transaction. It is silent if their conditions may exclude each other.
 */
final class RivalEffects {
  /** A rule is compared with at most this many earlier rules for the same table or channel. */
  static final int RIVALS_MAX = 64;

  /** The depth to which events and views are unfolded. */
  private static final int DEPTH_MAX = 16;

  private final Scope scope;
  private final Map<String, List<Rule>> rulesByHead;
  private final Map<String, Optional<RuleReading>> events = new HashMap<>();
  private final Map<String, List<RuleReading>> effects = new HashMap<>();

  RivalEffects(List<Rule> rules, Scope scope) {
    this.scope = scope;
    this.rulesByHead = rules.stream().collect(Collectors.groupingBy(one -> one.head().relation()));
  }

  /** Compares a rule that sends or increments with the earlier ones. */
  void check(Rule rule) {
    RuleReading reading = read(rule, 0);
    List<RuleReading> earlier =
        effects.computeIfAbsent(rule.head().relation(), _ -> new ArrayList<>());
    earlier.reversed().stream()
        .limit(RIVALS_MAX)
        .filter(other -> collide(reading, other))
        .findFirst()
        .ifPresent(other -> report(rule, other.rule));
    earlier.add(reading);
  }

  private RuleReading read(Rule rule, int depth) {
    return new RuleReading(rule, scope, relation -> event(relation, depth + 1));
  }

  private Optional<RuleReading> event(String relation, int depth) {
    List<Rule> rules = rulesByHead.getOrDefault(relation, List.of());
    // The empty entry also ends a recursion.
    if (events.putIfAbsent(relation, Optional.empty()) == null
        && depth <= DEPTH_MAX
        && scope.isDerived(relation)
        && rules.size() == 1
        && rules.getFirst().body().size() <= KnownVariables.ITEMS_MAX
        && !Statements.aggregates(rules.getFirst())) {
      events.put(relation, Optional.of(read(rules.getFirst(), depth)));
    }
    return events.getOrDefault(relation, Optional.empty());
  }

  private boolean collide(RuleReading one, RuleReading other) {
    List<Term> first = one.head();
    List<Term> second = other.head();
    List<Integer> key = keyColumns(one.rule.head().relation());
    return first.size() == second.size()
        && one.present.stream()
            .anyMatch(relation ->
                other.present.contains(relation)
                    && scope.declaration(relation, Declaration.Request.class).isPresent())
        && !one.mayExclude(other)
        && IntStream.range(0, first.size())
            .allMatch(i ->
                key.contains(i)
                    ? areSame(first.get(i), second.get(i))
                    : canBeEqual(first.get(i), second.get(i), one));
  }

  private List<Integer> keyColumns(String relation) {
    Optional<Declaration.Table> table = scope.declaration(relation, Declaration.Table.class);
    List<String> names = table.map(one -> NamedColumns.names(one.columns())).orElse(List.of());
    return scope
        .declaration(Handling.shown(relation), Declaration.Request.class)
        .flatMap(Declaration.Request::shardedBy)
        .map(column -> List.of(column.name()))
        .or(() -> table.flatMap(Declaration.Table::key))
        .orElse(List.of())
        .stream()
        .map(names::indexOf)
        .toList();
  }

  private static boolean areSame(Term one, Term other) {
    return Printer.print(one).equals(Printer.print(other));
  }

  /** Whether two terms compute the same from operands that can be equal. */
  private static boolean canBeEqual(Term one, Term other, RuleReading reading) {
    if (one instanceof Term.Arithmetic first && other instanceof Term.Arithmetic second) {
      return first.operator() == second.operator()
          && canBeEqual(first.left(), second.left(), reading)
          && canBeEqual(first.right(), second.right(), reading);
    }
    List<Term> both = List.of(one, other);
    return areSame(one, other)
        || (both.stream()
                .allMatch(term -> term instanceof Term.Variable || reading.isConstant(term))
            && !both.stream().allMatch(reading::isConstant));
  }

  private void report(Rule rule, Rule earlier) {
    String relation = rule.head().relation();
    boolean sends = relation.startsWith(Handling.SENT);
    scope.report(
        DiagnosticCode.EQUAL_EFFECTS,
        rule.head().span(),
        (sends
                ? "with equal values, this rule and the one in line %d send only one `%s`"
                : "with equal values, this rule and the one in line %d change the row of `%s` only once")
            .formatted(earlier.span().line(), Handling.shown(relation)),
        (sends ? "add a column with the reason to the message, or " : "")
            + "derive each amount with its reason, and add them up with `sum`;"
            + " if once is intended, derive the distinct values in a relation of their own");
  }
}
