package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Warns of a rule of a service in which different rows can give the same message or the same
 * increment, which then takes effect once.
 */
final class EqualEffects {
  /**
   * The limit of the rules of events and views that are examined for one effect. Beyond it, their
   * rows count as different.
   */
  static final int DEFINITIONS_MAX = 64;

  private final Scope scope;
  private final Map<String, List<Supplier<KnownVariables>>> definitions = new HashMap<>();
  private int examined;

  private EqualEffects(Scope scope) {
    this.scope = scope;
  }

  /** Checks rules, given also as they were before their {@link StructuredValues} were lowered. */
  static void check(List<Rule> rules, List<Rule> written, Scope scope, ValueShapes shapes) {
    EqualEffects check = new EqualEffects(scope);
    List<Supplier<KnownVariables>> effects = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      Rule rule = rules.get(i);
      Rule original = written.get(i);
      if (rule.body().size() > KnownVariables.ITEMS_MAX) {
        continue;
      }
      Supplier<KnownVariables> fresh =
          () -> new KnownVariables(rule, original, Declaration.Form.SERVICE, scope, shapes);
      if (scope.declared(rule.head().relation()).isEmpty()) {
        check
            .definitions
            .computeIfAbsent(rule.head().relation(), _ -> new ArrayList<>())
            .add(fresh);
      } else if (rule.kind() == Rule.Kind.NEXT
          && !Statements.aggregates(rule)
          && (sends(rule) || CollapsedValues.increments(rule))) {
        effects.add(fresh);
      }
    }
    RivalEffects rivals = new RivalEffects(rules, scope);
    for (Supplier<KnownVariables> effect : effects) {
      KnownVariables known = effect.get();
      check.checkEffect(known);
      rivals.check(known.rule);
    }
  }

  private static boolean sends(Rule rule) {
    return rule.head().relation().startsWith(Handling.SENT);
  }

  private void checkEffect(KnownVariables known) {
    examined = 0;
    learn(known, List.of());
    // An item whose variables the request determines only tests whether some row exists.
    List<BodyItem> sources =
        known.body.stream()
            .filter(item ->
                !known.areKnown(List.copyOf(TermTree.variables(TermTree.of(item)).values())))
            .toList();
    learn(known, known.rule.head().arguments());
    sources.stream()
        .filter(item -> !isChangedRow(item, known.rule))
        // CollapsedValues decides about the elements of an increment.
        .filter(item -> sends(known.rule) || !(item instanceof BodyItem.Element))
        .filter(item -> !known.areKnown(known.key(item).values()))
        .findFirst()
        .ifPresent(item -> report(known, item));
  }

  /** Whether an item is the only read of the table that a rule writes. */
  private static boolean isChangedRow(BodyItem item, Rule rule) {
    String table = rule.head().relation();
    return item instanceof BodyItem.Literal read
        && read.relation().equals(table)
        && rule.literals().stream().filter(one -> one.relation().equals(table)).count() == 1;
  }

  /** Also learns the row of each event or view that its known columns determine. */
  private void learn(KnownVariables known, List<Term> patterns) {
    known.learn(patterns);
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (BodyItem item : known.body) {
        if (item instanceof BodyItem.Literal literal
            && !known.areKnown(known.key(item).values())
            && definitions.containsKey(literal.relation())
            && definitions.get(literal.relation()).stream()
                .allMatch(rule ->
                    ++examined <= DEFINITIONS_MAX && determineHead(rule.get(), literal, known))) {
          known.learnRow(literal);
          hasGrown = true;
        }
      }
    }
  }

  /**
   * Passes the known columns of a literal to one of its rules, and returns whether they determine
   * the whole head.
   */
  private boolean determineHead(
      KnownVariables definition, BodyItem.Literal use, KnownVariables known) {
    List<Term> head = definition.rule.head().arguments();
    learn(
        definition,
        IntStream.range(0, Math.min(head.size(), use.arguments().size()))
            .filter(i -> known.areKnown(List.of(use.arguments().get(i))))
            .mapToObj(head::get)
            .toList());
    return definition.areKnown(
        head.stream().filter(column -> !(column instanceof Term.Aggregate)).toList());
  }

  private void report(KnownVariables known, BodyItem item) {
    String source =
        item instanceof BodyItem.Literal literal
            ? "rows of `" + literal.relation() + "`"
            : "elements";
    String target = Handling.shown(known.rule.head().relation());
    String key =
        item instanceof BodyItem.Literal literal && scope.declared(literal.relation()).isPresent()
            ? known.key(item).entrySet().stream()
                .filter(column -> !known.areKnown(List.of(column.getValue())))
                .map(column -> "`" + column.getKey() + "`")
                .collect(Collectors.joining(" and "))
            : "the values that tell them apart";
    scope.report(
        DiagnosticCode.EQUAL_EFFECTS,
        item.span(),
        (sends(known.rule)
                ? "two %s with equal values send only one `%s`"
                : "two %s with equal values change the row of `%s` only once")
            .formatted(source, target),
        (sends(known.rule) ? "add " + key + " to the message, or " : "")
            + "add up the values for each key first, with `sum`;"
            + " if once is intended, derive the distinct values in a relation of their own");
  }
}
